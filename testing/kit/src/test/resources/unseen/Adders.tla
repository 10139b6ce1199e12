---- MODULE Adders ----
\* Each process adds one under a lock, in three labels, as PlusCal would translate it.
EXTENDS Naturals
VARIABLES pc, owner, total
Init == pc = [p \in 1..2 |-> "add"] /\ owner = 0 /\ total = 0
Goto(p, label) == pc' = [pc EXCEPT ![p] = label]
Add(p) == pc[p] = "add" /\ total < 3 /\ owner = 0 /\ owner' = p /\ Goto(p, "write") /\ UNCHANGED total
Write(p) == pc[p] = "write" /\ total' = total + 1 /\ Goto(p, "unlock") /\ UNCHANGED owner
Unlock(p) == pc[p] = "unlock" /\ owner' = 0 /\ Goto(p, "add") /\ UNCHANGED total
Rest(p) == Write(p) \/ Unlock(p)
Next == \E p \in 1..2 : Add(p) \/ Rest(p)
Exclusive == pc[1] = "add" \/ pc[2] = "add"
NeverTwoWhileLocked == ~(total = 2 /\ owner # 0)
====
