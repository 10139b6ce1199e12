-------------------------- MODULE RaftPromisesTwins -------------------------
(* A wrong version of RaftPromises, on which the proof must fail. *)
EXTENDS RaftPromises

AnyLog(l, t, n) == TRUE
=============================================================================
