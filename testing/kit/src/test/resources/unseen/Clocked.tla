---- MODULE Clocked ----
\* Time passes without end, and the bell may ring once it is late.
EXTENDS Naturals
VARIABLES time, rings
Init == time = 0 /\ rings = 0
Tick == time' = time + 1 /\ UNCHANGED rings
Ring == rings = 0 /\ rings' = (IF time < 50 THEN 1 ELSE 2) /\ UNCHANGED time
Next == Tick \/ Ring
Early == time < 3
====
