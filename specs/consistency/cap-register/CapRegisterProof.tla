-------------------------- MODULE CapRegisterProof --------------------------
(***************************************************************************)
(* A consistent register respects real time, for any number of nodes and   *)
(* operations: an operation ends with a version at least as new as that of *)
(* each operation that ended before it began, and a write with a newer     *)
(* one.  No version is ahead of the latest write.                          *)
(*                                                                         *)
(* An operation ends when a majority has its version, or a newer one.  A   *)
(* later read hears from a majority, and the two share a node.             *)
(*                                                                         *)
(* That is why the register is linearizable: order the operations by their *)
(* versions, each write before its reads.  This last step is not proved    *)
(* here.  Models check it, as LinearObjectSpec of CapRegisterHistory.      *)
(***************************************************************************)
EXTENDS CapRegisterInvariants

ASSUME Rank \in [Node -> Nat] /\ IsFiniteSet(Node) /\ Node # {}

VARIABLES
  finished,                 \* the highest number of any answer so far
  holders,                  \* who had confirmed it
  earlier,                  \* earlier[n]: finished, when n's operation began
  witnesses                 \* witnesses[n]: holders, at that time

historyVars == <<vars, finished, holders, earlier, witnesses>>

Begins(n) == asked[n] = "nothing" /\ asked'[n] # "nothing"
Ends(n)   == asked[n] # "nothing" /\ asked'[n] = "nothing"
Raises(n) == Ends(n) /\ Returned(n).number > finished

HistoryInit ==
  /\ finished = 0
  /\ holders = Node
  /\ earlier = [n \in Node |-> 0]
  /\ witnesses = [n \in Node |-> Node]

HistoryNext ==
  LET rises == \E n \in Node : Raises(n)
      last  == CHOOSE n \in Node : Raises(n)
  IN  /\ finished' = IF rises THEN Returned(last).number ELSE finished
      /\ holders' = IF rises THEN heard[last] ELSE holders
      /\ earlier' = [n \in Node |-> IF Begins(n) THEN finished ELSE earlier[n]]
      /\ witnesses' =
           [n \in Node |-> IF Begins(n) THEN holders ELSE witnesses[n]]

History == HistoryInit /\ [][HistoryNext]_historyVars

HistoryTypeOK ==
  /\ finished \in Nat /\ earlier \in [Node -> Nat]
  /\ holders \subseteq Node /\ witnesses \in [Node -> SUBSET Node]

-----------------------------------------------------------------------------
\* What holds of an available register too.

\* Who has confirmed a version never goes back behind it.
FinishedIsKept ==
  /\ \A m \in holders : Has(m, finished)
  /\ \A n \in Node : \A m \in witnesses[n] : Has(m, earlier[n])

\* A reply of the present round was sent after the operation began.
WitnessesTell ==
  \A n \in Node : \A m \in witnesses[n] : \A i \in DOMAIN msgs[m][n] :
    LET sent == msgs[m][n][i]
    IN  sent.type = "Reply" /\ sent.round = round[n] =>
          sent.copy.number >= earlier[n]

\* Its receiver keeps the newer copy, so one witness is enough.
OneWitnessIsEnough ==
  \A n \in Node : \A m \in heard[n] \cap witnesses[n] : Has(n, earlier[n])

THEOREM Spec /\ History =>
  /\ [](/\ TypeOK /\ HistoryTypeOK
        /\ SenderHasCopy /\ HeardHaveOffer /\ RoundsHaveBegun
        /\ FinishedIsKept /\ WitnessesTell /\ OneWitnessIsEnough)
  /\ OnlyGrows

-----------------------------------------------------------------------------
\* What a consistent register adds: majorities, and a single writer.

Consistent == ~ Available

IsWritten(version) == version.writer = Home /\ Has(Home, version.number)

\* Only the home node makes versions, each with the next number.
VersionsAreWritten ==
  /\ \A n \in Node : IsWritten(copy[n]) /\ IsWritten(offered[n])
  /\ \A n, m \in Node : \A i \in DOMAIN msgs[n][m] :
       IsWritten(msgs[n][m][i].copy)
  /\ Has(Home, finished)

\* No operation ends without a majority.
WitnessesAreMajority ==
  /\ IsMajority(holders)
  /\ \A n \in Node : earlier[n] > 0 => IsMajority(witnesses[n])

\* So each majority that a node hears from has a witness.
MajorityIsEnough == \A n \in Node : IsMajority(heard[n]) => Has(n, earlier[n])

LEMMA WitnessesAreMajority /\ OneWitnessIsEnough => MajorityIsEnough

\* A write is above all versions; a read confirms what a majority told it.
OffersAreRecent ==
  \A n \in Node :
    /\ asked[n] = "write" => offered[n].number > earlier[n]
    /\ asked[n] = "confirmation" => offered[n].number >= earlier[n]

\* A read ends without a confirmation only if it was told of nothing newer.
RealTimeOrder ==
  [][\A n \in Node : Ends(n) =>
       /\ Returned(n).number >= earlier[n]
       /\ asked[n] = "write" => Returned(n).number > earlier[n]]_vars

THEOREM Spec /\ History /\ Consistent =>
  /\ [](VersionsAreWritten /\ WitnessesAreMajority /\ OffersAreRecent)
  /\ RealTimeOrder

\* The nodes of the runs in which TLC checks these invariants.
ThreeNodes == [n1 |-> 1, n2 |-> 2, n3 |-> 3]
=============================================================================
