-------------------------- MODULE LockServerProof ---------------------------
\* The lock is in one place: at the server, in a grant, or at a client.
EXTENDS LockServer

\* The server grants once, and then waits until the lock comes back.
OneGrant == \A c \in grants : grants = {c} /\ holders = {}

\* Only the one holder gives it back.
FreeIsUnused == free => grants = {} /\ holders = {}

THEOREM Spec => [](TypeOK /\ Mutex /\ OneGrant /\ FreeIsUnused)
=============================================================================
