---- MODULE Holder ----
(* A resource that only the client who has acquired it can release. *)
CONSTANT Client
VARIABLE holder
Init == holder = "none"
Acquire(request) == holder = "none" /\ holder' = request.client
Release(request) == holder = request.client /\ holder' = "none"
Next == \E c \in Client : Acquire([client |-> c]) \/ Release([client |-> c])
====
