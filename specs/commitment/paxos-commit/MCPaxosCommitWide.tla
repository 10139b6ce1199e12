------------------------- MODULE MCPaxosCommitWide --------------------------
(***************************************************************************)
(* Sizes and bounds for the walk that checks liveness.                     *)
(***************************************************************************)
EXTENDS MCPaxosCommit

Three == [tm1 |-> 1, tm2 |-> 2, tm3 |-> 3]

\* Liveness requires that the elected leader can outbid the others, so the
\* bound does not apply to a ballot that it needs.
MayBeginIfNeeded(b) ==
  \/ b \in Ballots
  \/ \E l \in Leader : b = NextBallot(l) /\ IsElected(l) /\ NeedsBallot(l)
=============================================================================
