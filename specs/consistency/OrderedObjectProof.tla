------------------------- MODULE OrderedObjectProof -------------------------
(***************************************************************************)
(* Proof that every behaviour of OrderedObject is linearizable, for any    *)
(* object and any finite number of clients. This module runs OrderedObject *)
(* together with the variable `possible` of LinearObject, and shows that   *)
(* this set never becomes empty. LinearObject requires nothing else of an  *)
(* answer.                                                                 *)
(*                                                                         *)
(* One configuration is always possible: that in which the settled updates *)
(* have taken effect in their order, and each other operation at the point *)
(* from which it will be answered. That point may be decided later, so the *)
(* constant Prophecy predicts it. Each finite run agrees with some value   *)
(* of this constant, and the theorem holds for all values.                 *)
(*                                                                         *)
(* The operator Close of LinearObject is a loop of Cardinality(Client)     *)
(* rounds. The solver needs an induction for it, so each round is a step   *)
(* here.                                                                   *)
(***************************************************************************)
\* As in all proofs of the catalog, the lemmas are about reachable states. If
\* `lockstep prove` is given this file by its path, it warns about that.
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
  Client, Operation, Reply, State, Initial,
  Table,                    \* Table[op][s]: the outcome of op in state s, which defines the object
  Rank,                     \* Rank[c]: a number from 1 to Size that no other client has
  Size,
  Limit,                    \* a bound on all positions, which TLC needs. Each finite run has one
  Prophecy                  \* Prophecy[c][n]: the point of the nth operation of c. It is -1 if
                            \* that operation gets a settled place, or no answer

ASSUME IsFiniteSet(Client) /\ Initial \in State
ASSUME Table \in [Operation -> [State -> [state : State, answer : Reply]]]
ASSUME Size \in Nat /\ Limit \in Nat /\ Rank \in [Client -> 1..Size]
ASSUME \A c, d \in Client : Rank[c] = Rank[d] => c = d
ASSUME Prophecy \in [Client -> Seq(Int)]

Apply(op, s) == Table[op][s]

VARIABLES
  asked, told, states, settled, place, since, point,
  possible,                 \* the possible configurations, as in LinearObject
  rounds,                   \* the number of rounds of Close since the last operation began
  answers,                  \* answers[c]: the number of answers that c has had
  witness                   \* the configuration that is always possible

O == INSTANCE OrderedObject
L == INSTANCE LinearObject

vars == <<O!vars, possible, rounds, answers, witness>>

IsReady  == rounds = Cardinality(Client)
Point(c) == IF answers[c] < Len(Prophecy[c]) THEN Prophecy[c][answers[c] + 1] ELSE -1

\* Whether the operation op of c, which has no place, has taken effect after n
\* updates. Of the clients whose point is n, only those up to rank r count.
HasSeen(c, op, n, r) ==
  /\ since[c] <= Point(c)
  /\ Point(c) < n \/ (Point(c) = n /\ Rank[c] <= r)
  /\ O!Outcome(op, Point(c)).state = O!StateAt(Point(c))

\* The answer of c in the configuration after these operations, if it has one.
AnswersOf(c, n, r) ==
  IF place[c] \in 1..n THEN {O!Outcome(op, place[c] - 1).answer : op \in asked[c]}
  ELSE {O!Outcome(op, Point(c)).answer : op \in {o \in asked[c] : HasSeen(c, o, n, r)}}

-----------------------------------------------------------------------------
Init ==
  /\ O!Init
  /\ possible = L!Untouched
  /\ rounds = Cardinality(Client)
  /\ answers = [c \in Client |-> 0]
  /\ witness \in L!Untouched

Step ==
  /\ IsReady
  /\ states' \in {some \in Seq(State) : Len(some) <= Limit}
  /\ place' \in [Client -> 0..Limit] /\ point' \in [Client -> 0..Limit]
  /\ O!Next /\ O!IsOrdered'

\* The three cases of O!Next. The conjuncts before Step spare TLC most of its search.
Ask(c, op) ==
  /\ asked[c] = {} /\ asked' = [asked EXCEPT ![c] = {op}] /\ UNCHANGED <<told, settled>>
  /\ Step
  /\ possible' = possible \cup L!More(possible, asked')
  /\ rounds' = 1
  /\ witness' = IF Point(c) = settled /\ Apply(op, witness.state).state = witness.state
                THEN L!After(witness, c, op) ELSE witness
  /\ UNCHANGED answers

Answer(c) ==
  /\ asked[c] # {} /\ asked' = [asked EXCEPT ![c] = {}]
  /\ Step
  /\ possible' = L!Keep(possible, c, told'[c])
  /\ answers' = [answers EXCEPT ![c] = @ + 1]
  /\ witness' = [state   |-> O!StateAt(settled'),
                 answers |-> [d \in Client |-> IF d = c THEN {} ELSE AnswersOf(d, settled', Size)]]
  /\ UNCHANGED rounds

Wait ==
  /\ UNCHANGED <<asked, told, settled>>
  /\ Step
  /\ UNCHANGED <<possible, rounds, answers, witness>>

Round ==
  /\ ~ IsReady
  /\ possible' = possible \cup L!More(possible, asked)
  /\ rounds' = rounds + 1
  /\ UNCHANGED <<asked, told, states, settled, place, since, point, answers, witness>>

Next == Round \/ Wait \/ \E c \in Client : Answer(c) \/ \E op \in Operation : Ask(c, op)

Spec == Init /\ [][Next]_vars

ProphecyIsRight ==
  [][\A c \in Client :
       /\ place[c] \in 1..settled' => Point(c) = -1
       /\ O!Ends(c) /\ place[c] = 0 => Point(c) = point'[c]]_answers

TypeOK ==
  /\ asked \in [Client -> SUBSET Operation]
  /\ \A c \in Client : \A op, other \in asked[c] : op = other
  /\ told \in [Client -> Reply] /\ point \in [Client -> Nat]
  /\ states \in Seq(State) /\ settled \in 0..Len(states)
  /\ place \in [Client -> 0..Len(states)] /\ since \in [Client -> 0..settled]
  /\ answers \in [Client -> Nat] /\ rounds \in 0..Cardinality(Client)
  /\ \A k \in possible : k.state \in State /\ DOMAIN k.answers = Client
  /\ witness.state \in State /\ DOMAIN witness.answers = Client

UpdatesAreOrdered == O!IsOrdered

-----------------------------------------------------------------------------
(* After the last round, any pending operation may take effect next. *)

Answered(k) == {c \in Client : k.answers[c] # {}}

\* A configuration lacks a successor only if the last round has added it, and each
\* round lets one more operation take effect.
OnlyNewestAreOpen ==
  \A k \in possible, c \in Client : \A op \in asked[c] :
    k.answers[c] = {} /\ Cardinality(Answered(k)) < rounds => L!After(k, c, op) \in possible

IsClosed ==
  IsReady => \A k \in possible, c \in Client : \A op \in asked[c] :
               k.answers[c] = {} => L!After(k, c, op) \in possible

LEMMA OnlyNewestAreOpen => IsClosed

OnlyNewestAreOpenUses == <<IsClosed>>

THEOREM Spec => [](TypeOK /\ UpdatesAreOrdered /\ OnlyNewestAreOpen /\ IsClosed)

-----------------------------------------------------------------------------
(* The configuration that is always possible. *)

IsPossible(n, r) ==
  \E k \in possible :
    k.state = O!StateAt(n) /\ \A c \in Client : k.answers[c] = AnswersOf(c, n, r)

Reached ==
  {pair \in (0..Len(states)) \X (0..Size) : IsReady /\ IsPossible(pair[1], pair[2])}

MaySettle(n) == \A c \in Client : place[c] \in 1..n => Point(c) = -1

\* The operations that see the same state take effect one after the other, and
\* then the next update does.
QueryFollows ==
  \A <<n, r>> \in Reached : r < Size => <<n, r + 1>> \in Reached

UpdateFollows ==
  \A <<n, r>> \in Reached :
    r = Size /\ settled <= n /\ n < Len(states) /\ MaySettle(n + 1) => <<n + 1, 0>> \in Reached

LEMMA IsClosed => QueryFollows
LEMMA UpdatesAreOrdered /\ IsClosed => UpdateFollows

\* Both inductions name the last number that is reached.
Greatest(numbers) == CHOOSE n \in numbers : \A m \in numbers : m <= n

QueriesFollow ==
  \A <<n, r>> \in Reached :
    LET last == Greatest({q \in 0..Size : <<n, q>> \in Reached})
    IN  last = Size /\ <<n, last>> \in Reached

UpdatesFollow ==
  <<settled, Size>> \in Reached =>
    \A n \in settled..Len(states) : MaySettle(n) =>
      LET last == Greatest({m \in settled..n : <<m, Size>> \in Reached})
      IN  last = n /\ <<last, Size>> \in Reached

LEMMA QueryFollows => QueriesFollow
LEMMA UpdateFollows /\ QueriesFollow => UpdatesFollow

AllAreReached ==
  <<settled, Size>> \in Reached =>
    \A n \in settled..Len(states) : MaySettle(n) => <<n, Size>> \in Reached

ReachedArePossible ==
  IsReady => \A n \in 0..Len(states) : <<n, Size>> \in Reached <=> IsPossible(n, Size)

LEMMA UpdatesFollow => AllAreReached
LEMMA TypeOK => ReachedArePossible

\* No step changes the settled updates, or the answers that depend on them.
WitnessIsSettled ==
  /\ witness.state = O!StateAt(settled)
  /\ \A c \in Client : witness.answers[c] = AnswersOf(c, settled, Size)

WitnessIsPossible == witness \in possible

\* So the next answer may settle any number of updates.
SettledIsReached == IsReady => <<settled, Size>> \in Reached

AnyMaySettle ==
  IsReady => \A n \in settled..Len(states) : MaySettle(n) => IsPossible(n, Size)

NeverEmpty == possible # {}

LEMMA WitnessIsSettled /\ WitnessIsPossible => SettledIsReached
LEMMA SettledIsReached /\ AllAreReached /\ ReachedArePossible => AnyMaySettle
LEMMA WitnessIsPossible => NeverEmpty

WitnessIsPossibleUses == <<WitnessIsSettled, AnyMaySettle>>

THEOREM Spec /\ ProphecyIsRight =>
  [](/\ QueryFollows /\ UpdateFollows /\ QueriesFollow /\ UpdatesFollow
     /\ AllAreReached /\ ReachedArePossible /\ WitnessIsSettled /\ WitnessIsPossible
     /\ SettledIsReached /\ AnyMaySettle /\ NeverEmpty)

-----------------------------------------------------------------------------
\* The model in which TLC checks these invariants.

Flag ==
  [op \in Operation |-> [s \in State |-> [state |-> IF op = "put" THEN "yes" ELSE s, answer |-> s]]]

OneRank == [c1 |-> 1]
Guesses == [c1 |-> <<0, -1, 1>>]
=============================================================================
