---- MODULE Oven ----
\* An oven gets hot by itself. Only a hot oven bakes, and only one whose door did not stick opens.
EXTENDS Naturals
VARIABLES hot, loaves, stuck
Init == hot = FALSE /\ loaves = 0 /\ stuck = FALSE
Heat == ~hot /\ hot' = TRUE /\ UNCHANGED <<loaves, stuck>>
Bake == hot /\ loaves = 0 /\ loaves' = 1 /\ stuck' \in BOOLEAN /\ UNCHANGED hot
Open == loaves = 1 /\ ~stuck /\ loaves' = 0 /\ UNCHANGED <<hot, stuck>>
Cool == hot' = FALSE /\ UNCHANGED <<loaves, stuck>>
Next == Heat \/ Bake \/ Open \/ Cool
====
