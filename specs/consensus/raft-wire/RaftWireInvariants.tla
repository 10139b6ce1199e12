------------------------- MODULE RaftWireInvariants -------------------------
(* What fails some steps before two leaders commit different entries. *)
EXTENDS RaftWire

\* Nobody could take the place of a term's leader.
ElectionSafety ==
  \A t \in Keys(leaders), i \in Server :
    Stands(i, t) /\ IsQuorum(Voters(i, t)) => Leads(leaders, i, t)

LeaderCompleteness ==
  \A t \in Keys(leaders) :
    t > committed.term /\ committed.index > start =>
      TermAt(leaders, t, committed.index) = TermAt(leaders, committed.term, committed.index)
=============================================================================
