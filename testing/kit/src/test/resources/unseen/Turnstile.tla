---- MODULE Turnstile ----
\* People wait until three have come, and then all pass.
EXTENDS Naturals
VARIABLE queue
Init == queue = {}
Come(p) == p \notin queue /\ queue' = queue \cup {p}
Pass == queue = 1..3 /\ queue' = {}
Next == Pass \/ \E p \in 1..3 : Come(p)
====
