-------------------------- MODULE MCRaftServiceFree -------------------------
(***************************************************************************)
(* Free models and walks of RaftService, with the history of reads: all    *)
(* steps from the initial state, within the bounds of MCRaftFree.          *)
(***************************************************************************)
EXTENDS MCRaftService, RaftServiceHistory

\* Having heard a leader or a quorum only forbids steps.  So here a server forgets it
\* in the next step, and the other variables can still do all that they could.
Remembering ==
  {i \in Server : heard[i] \/ (contacts[i] # {} /\ IsQuorum(i, contacts[i] \cup {i}))}

FreeServiceNext ==
  \/ Unforced /\ Remembering = {} /\ ServiceNext
  \/ /\ Unforced
     /\ \E i \in Remembering : LosePatience(i) \/ CheckQuorum(i)
     /\ UNCHANGED <<readVars, transferTo>>
  \/ Forced /\ UNCHANGED <<touchVars, readVars, transferTo>>

FreeServiceSpec == HistoryInit /\ [][FreeServiceNext /\ H!Watch]_historyVars
=============================================================================
