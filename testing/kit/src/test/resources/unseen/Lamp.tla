---- MODULE Lamp ----
\* The view hides whether the lamp is lit.
VARIABLES lit, uses
Init == lit = FALSE /\ uses = 0
Flip == lit' = ~lit /\ UNCHANGED uses
Use == uses = 0 /\ uses' = 1 /\ UNCHANGED lit
Next == Flip \/ Use
Uses == uses
====
