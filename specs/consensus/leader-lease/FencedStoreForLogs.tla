------------------------- MODULE FencedStoreForLogs -------------------------
(***************************************************************************)
(* FencedStore for the validation of logs: a step has the token as an      *)
(* argument.                                                               *)
(***************************************************************************)
EXTENDS FencedStore

NextForLogs == \E token \in Nat, v \in Value : Accept(token, v)
=============================================================================
