---------------------- MODULE MCCapRegisterFreeHistory ----------------------
(***************************************************************************)
(* The free models with the history that the refinement needs.             *)
(***************************************************************************)
EXTENDS MCCapRegisterFree, CapRegisterHistory

\* The step that leaves the bounds is checked too.
ValuesInReach == 1..((MaxOperations + 1) * Cardinality(Node))
=============================================================================
