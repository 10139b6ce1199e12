---- MODULE Lock ----
EXTENDS Integers
CONSTANT Client
VARIABLES holders, token

Init == holders = {} /\ token = 0
Acquire(c, t) == holders = {} /\ t = token + 1 /\ holders' = {c} /\ token' = t
Release(c) == c \in holders /\ holders' = {} /\ UNCHANGED token
Newest(t) == t = token /\ UNCHANGED <<holders, token>>
Next == Newest(token) \/ \E c \in Client : Acquire(c, token + 1) \/ Release(c)
Bound == token <= 200
====
