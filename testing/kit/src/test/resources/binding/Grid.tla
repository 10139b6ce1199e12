---- MODULE Grid ----
(* A position on a square, with more states than a drive keeps at first. *)
EXTENDS Naturals
VARIABLE at
Axis == {"x", "y"}
Init == at = [axis \in Axis |-> 0]
Up(axis) == at[axis] < 69 /\ at' = [at EXCEPT ![axis] = @ + 1]
Down(axis) == at[axis] > 0 /\ at' = [at EXCEPT ![axis] = @ - 1]
Next == \E axis \in Axis : Up(axis) \/ Down(axis)
Spec == Init /\ [][Next]_at
AvoidsFarCorner == at["x"] + at["y"] < 138
====
