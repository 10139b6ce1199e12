------------------- MODULE MCSessionGuaranteesFreeHistory -------------------
(***************************************************************************)
(* The free models with the history that the refinement needs.             *)
(***************************************************************************)
EXTENDS MCSessionGuaranteesFree, SessionGuaranteesHistory

EntriesInReach ==
  [client : Client, request : 1..MaxOperations,
   replica : Replica, number : 1..MaxOperations]
=============================================================================
