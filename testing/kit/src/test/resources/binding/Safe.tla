---- MODULE Safe ----
EXTENDS Naturals
VARIABLE open
Init == open = FALSE
Dial(code) == code = 7 /\ open' = TRUE
Next == \E code \in 1..20000 : Dial(code)
====
