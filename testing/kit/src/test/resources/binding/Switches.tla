---- MODULE Switches ----
VARIABLES hall, porch
Hall == INSTANCE Switch WITH on <- hall
Porch == INSTANCE Switch WITH on <- porch
Init == Hall!Init /\ Porch!Init
Next == (Hall!Next /\ UNCHANGED porch) \/ (Porch!Next /\ UNCHANGED hall)
====
