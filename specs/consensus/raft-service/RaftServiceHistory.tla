------------------------- MODULE RaftServiceHistory -------------------------
(***************************************************************************)
(* RaftService with the history of RaftReadIndexHistory: what clients may  *)
(* have known when a read began.  It appears in no guard.                  *)
(***************************************************************************)
EXTENDS RaftService

VARIABLES
  known,                    \* the highest index that any client may know of
  floor                     \* floor[i][read]: that, when a read that waits at i began

historyVars == <<serviceVars, known, floor>>

H == INSTANCE RaftReadIndexHistory WITH lastApplied <- commitIndex

HistoryInit == ServiceInit /\ H!HistoryStart

HistorySpec == HistoryInit /\ [][ServiceNext /\ H!Watch]_historyVars

\* A read sees all that was done before it began.
LinearizableReads ==
  [][\A i \in Server, read \in Read :
       H!Answered(i, read) => commitIndex[i] >= floor[i][read]]_historyVars

THEOREM HistorySpec => LinearizableReads
=============================================================================
