------------------------- MODULE MCRaftPreVoteFree --------------------------
(***************************************************************************)
(* Free models of RaftPreVote: all of its steps, from the initial state,   *)
(* within the bounds of MCRaftFree.                                        *)
(***************************************************************************)
EXTENDS MCRaftPreVote, MCRaftFree

-----------------------------------------------------------------------------
FreePreVoteNext ==
  \/ Unforced /\ PreVoteNext
  \/ Forced /\ UNCHANGED touchVars

FreePreVoteSpec ==
  PreVoteInit /\ [][FreePreVoteNext]_preVoteVars

\* Messages are lost, so MaxAsked counts the servers that ask at a time.
WithinAskers == WithinSizes /\ Cardinality({i \in Server : preVotes[i] # {}}) <= MaxAsked

SteadySpec ==
  PreVoteInit /\ [][PreVoteNext /\ Steady]_preVoteVars

\* For the walk with the code, which sends one batch at a time.
SteadyPreVoteCodeSpec ==
  PreVoteInit /\ [][MCPreVoteNext /\ Steady]_preVoteVars

\* Where messages are lost, terms are counted too, as in MCTimeout.
PreVoteTimeoutInTerms(i) ==
  /\ currentTerm[i] < MaxElections
  /\ Cardinality(Elections) < MaxElections
  /\ PreVoteTimeout(i)
=============================================================================
