---- MODULE Stock ----
\* Next offers steps that no state allows: to the same shelf, or of no items.
EXTENDS Integers
VARIABLE items
Shelves == {"top", "low"}
Init == items = [s \in Shelves |-> 1]
Move(from, to, n) == /\ from # to /\ n > 0 /\ items[from] >= n
                     /\ items' = [items EXCEPT ![from] = @ - n, ![to] = @ + n]
Next == \E from, to \in Shelves, n \in 0..2 : Move(from, to, n)
====
