---- MODULE Slots ----
CONSTANTS Key, Value, Nil
VARIABLE slots
Init == slots = [k \in Key |-> Nil]
Put(k, v) == slots' = [slots EXCEPT ![k] = v]
Get(k, v) == v = slots[k] /\ UNCHANGED slots
Next == \E k \in Key : Get(k, slots[k]) \/ \E v \in Value : Put(k, v)
====
