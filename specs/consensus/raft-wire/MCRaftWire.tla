----------------------------- MODULE MCRaftWire -----------------------------
(* Servers that send whatever RaftWire allows, within bounds. *)
EXTENDS RaftWireRefinement

CONSTANTS MaxTerm, MaxIndex, Value

MCTerm     == 1..MaxTerm
MCIndex    == 0..MaxIndex
MCPageSize == 2

\* An ambiguous candidate allows no further step: it only changes why one is refused.
MCStandsAnew(i, term, claim) == FALSE

\* Next without the steps that never change a variable, without messages to oneself,
\* and without SnapshotChunk, which is InstallSnapshot with one more guard.
MCNext ==
  \E i \in Node :
    \/ Restart(i)
    \/ \E j \in Node \ {i}, term \in Term :
         \/ Vote(i, j, term, TRUE)
         \/ \E n \in Index :
              \/ Appended(i, j, term, n)
              \/ Heartbeat(i, j, term, n)
              \/ \E t \in 0..term - 1 : RequestVote(i, j, term, n, t)
         \/ \E t \in IF Stands(i, term) THEN 0..term ELSE {}, n \in Index :
              \/ InstallSnapshot(i, j, term, n, t)
              \/ \E commit \in Index :
                   \/ \E count \in 0..MaxIndex - n : AppendCount(i, j, term, n, t, count, commit)
                   \/ \E entry \in IF n < MaxIndex THEN [term : 1..term, value : Value] ELSE {} :
                        AppendEntries(i, j, term, n, t, <<entry>>, commit)

MCSpec == Init /\ [][MCNext]_vars

NoRestart == \A i \in Node : restarted[i] = 0

Symmetry == Permutations(Server)

-----------------------------------------------------------------------------
(* Most states differ in what was sent to whom.  The models with more terms *)
(* count everything as sent to everybody, which only allows more.           *)

AllSent == [after |-> start, upTo |-> MaxIndex, refusable |-> MaxIndex, confirmed |-> start]

\* Two of three servers stand in turn and ask the third, as in figure 8 of the paper.
Odd   == CHOOSE i \in Server : TRUE
Even  == CHOOSE i \in Server \ {Odd} : TRUE
Third == CHOOSE i \in Server \ {Odd, Even} : TRUE
Rival(term) == IF term % 2 = 1 THEN Odd ELSE Even

RivalsNext ==
  \E term \in Term :
    \/ Vote(Third, Rival(term), term, TRUE)
    \/ \E n \in IF term = LatestTerm + 1 THEN 0..Min(term - 1, MaxIndex) ELSE {}, t \in 0..term - 1 :
         RequestVote(Rival(term), Third, term, n, t)
    \/ \E n \in Index :
         \/ AppendCount(Rival(term), Third, term, 0, 0, 0, n)
         \/ \E i \in Server \ {Rival(term)} : Appended(i, Rival(term), term, n)

RivalsSpec == Init /\ [][RivalsNext]_vars

\* For random search: anybody stands, but only once the latest term has a leader.
WalkNext ==
  \/ \E i \in IF LatestTerm < MaxTerm /\ Keys(ballots) = Keys(leaders) THEN Server ELSE {} :
       \E t \in 0..LatestTerm, n \in 0..Min(LatestTerm, MaxIndex) : RequestVote(i, i, LatestTerm + 1, n, t)
  \/ \E term \in Keys(ballots) : \E c \in Ballot(term).claims :
       \/ \E i \in Node \ Granters(c.server, term) : Vote(i, c.server, term, TRUE)
       \/ \E n \in Index : Heartbeat(c.server, c.server, term, n)
  \/ \E term \in Keys(leaders), i \in Node :
       \E n \in Follower(leaders, term, i).confirmed + 1 .. MaxIndex :
         Appended(i, At(leaders, term).server, term, n)

WalkSpec == Init /\ [][WalkNext]_vars

-----------------------------------------------------------------------------
(* Probes. *)

NeverUnanimous == unanimous = {}

NeverLateConfirmation ==
  [][\A t \in Keys(leaders), i \in Server :
       Follower(leaders', t, i).confirmed > Follower(leaders, t, i).confirmed =>
         Granted(i, t + 1) = {}]_vars
=============================================================================
