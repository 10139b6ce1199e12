---- MODULE Rack ----
\* A list of up to two keys, which is one field of a record.
EXTENDS Integers, Sequences
CONSTANT Key
VARIABLE rack
Init == rack = [items |-> <<>>, colour |-> "red"]
Put(k) == Len(rack.items) < 2 /\ rack' = [rack EXCEPT !.items = Append(@, k)]
Clear == rack' = [rack EXCEPT !.items = <<>>]
Count(n) == n = Len(rack.items) /\ UNCHANGED rack
Next == Clear \/ (\E k \in Key : Put(k)) \/ \E n \in 0..2 : Count(n)
====
