---- MODULE Buffer ----
\* A queue of limited capacity. Offer and Poll refuse where they are disabled, and Take waits.
EXTENDS Integers, Sequences
CONSTANTS Item, Capacity
VARIABLE items
Init == items = <<>>
Offer(x) == Len(items) < Capacity /\ items' = Append(items, x)
Poll(x) == items # <<>> /\ x = Head(items) /\ items' = Tail(items)
Take(x) == items # <<>> /\ x = Head(items) /\ items' = Tail(items)
Size(n) == n = Len(items) /\ UNCHANGED items
Next == (\E x \in Item : Offer(x) \/ Poll(x) \/ Take(x)) \/ \E n \in 0..Capacity : Size(n)
====
