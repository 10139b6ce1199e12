---- MODULE Greetings ----
CONSTANT Server
VARIABLE last
Init == last = {}
Greet(i) == last' = {i}
Next == \E i \in Server : Greet(i)
Spec == Init /\ [][Next]_last
====
