-------------------------- MODULE CapRegisterProof --------------------------
(***************************************************************************)
(* Proof that the consistent register is linearizable, for any number of   *)
(* nodes and operations. Each operation ends with a version, which it has  *)
(* read or written. If operation A ended before operation B began, then    *)
(* B's version is at least as new as A's. If B is a write, its version is  *)
(* strictly newer. No version is newer than that of the latest write.      *)
(*                                                                         *)
(* The reason is that A ends only when a majority of the nodes has A's     *)
(* version or a newer one. A later read also hears from a majority, and    *)
(* the two majorities share a node.                                        *)
(*                                                                         *)
(* So the writes take effect in the order of their versions, and each read *)
(* after the write that it returns. This is a behaviour of OrderedObject,  *)
(* which OrderedObjectProof shows to be linearizable.                      *)
(***************************************************************************)
EXTENDS CapRegisterInvariants

ASSUME Rank \in [Node -> Nat] /\ IsFiniteSet(Node) /\ Node # {}

VARIABLES
  finished,                 \* the highest version number of any answer so far
  holders,                  \* the nodes that had confirmed version number `finished`
  earlier,                  \* earlier[n]: the value of finished when n's operation began
  witnesses,                \* witnesses[n]: the value of holders when n's operation began
  told,                     \* told[n]: the answer to n's last operation
  point                     \* point[n]: the version number with which that operation ended

historyVars == <<vars, finished, holders, earlier, witnesses, told, point>>

\* The operations and answers that clients see. The proof needs neither variable
\* of that module.
Seen == INSTANCE CapRegisterHistory WITH pending <- {}, possible <- {}

Begins(n) == asked[n] = "nothing" /\ asked'[n] # "nothing"
Ends(n)   == asked[n] # "nothing" /\ asked'[n] = "nothing"
Raises(n) == Ends(n) /\ Returned(n).number > finished

HistoryInit ==
  /\ finished = 0
  /\ holders = Node
  /\ earlier = [n \in Node |-> 0]
  /\ witnesses = [n \in Node |-> Node]
  /\ told = [n \in Node |-> 0]
  /\ point = [n \in Node |-> 0]

HistoryNext ==
  LET rises == \E n \in Node : Raises(n)
      last  == CHOOSE n \in Node : Raises(n)
  IN  /\ finished' = IF rises THEN Returned(last).number ELSE finished
      /\ holders' = IF rises THEN heard[last] ELSE holders
      /\ earlier' = [n \in Node |-> IF Begins(n) THEN finished ELSE earlier[n]]
      /\ witnesses' =
           [n \in Node |-> IF Begins(n) THEN holders ELSE witnesses[n]]
      /\ told' = [n \in Node |-> IF Ends(n) THEN Seen!Told(n) ELSE told[n]]
      /\ point' = [n \in Node |-> IF Ends(n) THEN Returned(n).number ELSE point[n]]

History == HistoryInit /\ [][HistoryNext]_historyVars

HistoryTypeOK ==
  /\ finished \in Nat /\ earlier \in [Node -> Nat]
  /\ holders \subseteq Node /\ witnesses \in [Node -> SUBSET Node]
  /\ told \in [Node -> Nat] /\ point \in [Node -> Nat]

-----------------------------------------------------------------------------
\* Invariants that hold for the available variant of the register as well as for
\* the consistent one.

\* A node that has confirmed a version never goes back to an older one.
FinishedIsKept ==
  /\ \A m \in holders : Has(m, finished)
  /\ \A n \in Node : \A m \in witnesses[n] : Has(m, earlier[n])

\* If a node in witnesses[n] replies in n's current round, the version number in
\* the reply is at least earlier[n].  The reason is that the reply was sent
\* after n's operation began.
WitnessesTell ==
  \A n \in Node : \A m \in witnesses[n] : \A i \in DOMAIN msgs[m][n] :
    LET sent == msgs[m][n][i]
    IN  sent.type = "Reply" /\ sent.round = round[n] =>
          sent.copy.number >= earlier[n]

\* Once node n has heard from a node in witnesses[n], the version number of n's
\* own copy is at least earlier[n].  The reason is that a node that receives a
\* reply keeps the newer of its own copy and the copy in the reply.
OneWitnessIsEnough ==
  \A n \in Node : \A m \in heard[n] \cap witnesses[n] : Has(n, earlier[n])

THEOREM Spec /\ History =>
  /\ [](/\ TypeOK /\ HistoryTypeOK
        /\ SenderHasCopy /\ HeardHaveOffer /\ RoundsHaveBegun
        /\ FinishedIsKept /\ WitnessesTell /\ OneWitnessIsEnough)
  /\ OnlyGrows

-----------------------------------------------------------------------------
\* Invariants of the consistent variant of the register. They rest on its use of
\* majorities and of a single writer.

Consistent == ~ Available

IsWritten(version) == version.writer = Home /\ Has(Home, version.number)

\* Only the home node creates versions, and it numbers them consecutively.
VersionsAreWritten ==
  /\ \A n \in Node : IsWritten(copy[n]) /\ IsWritten(offered[n])
  /\ \A n, m \in Node : \A i \in DOMAIN msgs[n][m] :
       IsWritten(msgs[n][m][i].copy)
  /\ Has(Home, finished)

\* The sets holders and witnesses[n] are majorities, because no operation ends
\* until a majority has confirmed its version.
WitnessesAreMajority ==
  /\ IsMajority(holders)
  /\ \A n \in Node : earlier[n] > 0 => IsMajority(witnesses[n])

\* If node n has heard from a majority, its copy has at least version
\* earlier[n]. The reason is that any two majorities overlap, so n has heard
\* from a node in witnesses[n].
MajorityIsEnough == \A n \in Node : IsMajority(heard[n]) => Has(n, earlier[n])

LEMMA WitnessesAreMajority /\ OneWitnessIsEnough => MajorityIsEnough

\* A write offers the other nodes a version that is newer than all existing
\* versions. A read, in its second exchange of messages, offers the newest
\* version that a majority reported in the first exchange.
OffersAreRecent ==
  \A n \in Node :
    /\ asked[n] = "write" => offered[n].number > earlier[n]
    /\ asked[n] = "confirmation" => offered[n].number >= earlier[n]

\* An operation of node n ends with a version number of at least earlier[n].
\* This also holds for a read that skips the second exchange of messages,
\* because a read skips that exchange only if no reply had a newer version than
\* n's own.
EndsInOrder ==
  \A n \in Node : Ends(n) =>
    /\ Returned(n).number >= earlier[n]
    /\ asked[n] = "write" => Returned(n).number > earlier[n]

RealTimeOrder == [][EndsInOrder]_vars

THEOREM Spec /\ History /\ Consistent =>
  /\ [](VersionsAreWritten /\ WitnessesAreMajority /\ OffersAreRecent)
  /\ RealTimeOrder

-----------------------------------------------------------------------------
\* The consistent register is linearizable.

\* The updates are the writes of the home node, in the order of their numbers.
Ordered == INSTANCE OrderedObject WITH
  Client <- Node, Operation <- Seen!Operation, Reply <- Seen!Reply,
  State <- Seq(Nat), Initial <- <<>>, Apply <- Seen!Register,
  asked <- Seen!Asked, settled <- finished, since <- earlier,
  states <- [i \in 1..copy[Home].number |-> <<Seen!ValueOf([number |-> i, writer |-> Home])>>],
  place <- [n \in Node |-> IF asked[n] = "write" THEN offered[n].number ELSE 0]

\* The home node has one write at a time, so every other write has finished.
OneOpenWrite ==
  /\ \A n \in Node : asked[n] = "write" => n = Home /\ offered[n].number = copy[n].number
  /\ copy[Home].number <= IF asked[Home] = "write" THEN finished + 1 ELSE finished
  /\ \A n \in Node : earlier[n] <= finished

\* No write has the value Nil.
ValuesArePositive ==
  \A n \in Node : Seen!ValueOf(offered[n]) >= IF offered[n].number > 0 THEN 1 ELSE 0

LEMMA TypeOK => ValuesArePositive

WritesAreOrdered == Ordered!IsOrdered

LEMMA VersionsAreWritten /\ OffersAreRecent /\ OneOpenWrite => WritesAreOrdered

OrderedObjectSpec == Ordered!Spec

OrderedObjectSpecUses ==
  <<EndsInOrder, VersionsAreWritten, OffersAreRecent, OneOpenWrite, ValuesArePositive,
    ValuesArePositive'>>

THEOREM Spec /\ History /\ Consistent =>
  [](OneOpenWrite /\ ValuesArePositive /\ WritesAreOrdered) /\ OrderedObjectSpec

\* The value of Rank in the runs in which TLC checks these invariants.
ThreeNodes == [n1 |-> 1, n2 |-> 2, n3 |-> 3]
=============================================================================
