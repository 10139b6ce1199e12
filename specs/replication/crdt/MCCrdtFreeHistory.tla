-------------------------- MODULE MCCrdtFreeHistory -------------------------
(***************************************************************************)
(* The free models with the history that the refinement needs.             *)
(***************************************************************************)
EXTENDS MCCrdtFree, CrdtHistory

\* What the refinement says of each state.  The refinement itself lists all
\* possible updates in every step, and here they are too many.
ShowsWhatIsMeant ==
  \A r \in Replica :
    Meant(done[r]) = [count |-> Value(counter[r]), items |-> Shown(items[r])]
=============================================================================
