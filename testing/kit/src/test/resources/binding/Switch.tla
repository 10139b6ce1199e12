---- MODULE Switch ----
VARIABLE on
Init == on = FALSE
Turn(to) == on' = to
Next == \E to \in BOOLEAN : Turn(to)
====
