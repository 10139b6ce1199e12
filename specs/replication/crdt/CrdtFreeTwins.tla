---------------------------- MODULE CrdtFreeTwins ---------------------------
(***************************************************************************)
(* The wrong versions within the bounds of the free models.                *)
(***************************************************************************)
EXTENDS MCCrdtFreeHistory

\* Only the additions count, so a removed item comes back.
HasRemovedNever(set, e) == FALSE
=============================================================================
