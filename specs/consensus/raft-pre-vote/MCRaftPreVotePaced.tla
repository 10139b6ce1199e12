------------------------- MODULE MCRaftPreVotePaced -------------------------
(***************************************************************************)
(* A walk (a random search) of RaftPreVote in which faults are rare.       *)
(***************************************************************************)
EXTENDS MCRaftPreVoteFree, MCRaftPaced

pacedVars == <<preVoteVars, untilFault>>

PacedSpec ==
  /\ PreVoteInit /\ BeginPace
  /\ [][PreVoteNext /\ Paced(preVoteVars, FALSE)]_pacedVars
=============================================================================
