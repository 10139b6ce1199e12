---- MODULE Latch ----
\* A lock that any thread may release for its holder.
CONSTANT Client
VARIABLE holder
Init == holder = "none"
Acquire(c) == holder = "none" /\ holder' = c
Release(c) == holder = c /\ holder' = "none"
Next == \E c \in Client : Acquire(c) \/ Release(c)
====
