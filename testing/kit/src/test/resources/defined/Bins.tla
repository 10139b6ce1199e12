---- MODULE Bins ----
EXTENDS Naturals
VARIABLE bins
Init == bins = [b \in {"left", "right"} |-> 0]
Drop(b) == bins[b] < 2 /\ bins' = [bins EXCEPT ![b] = @ + 1]
Empty == bins' = [b \in DOMAIN bins |-> 0]
Next == Empty \/ \E b \in DOMAIN bins : Drop(b)
Total == bins["left"] + bins["right"]
IsFull(b) == bins[b] = 2
Fullest == CHOOSE b \in DOMAIN bins : \A c \in DOMAIN bins \ {b} : bins[b] > bins[c]
====
