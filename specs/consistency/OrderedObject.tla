--------------------------- MODULE OrderedObject ----------------------------
(***************************************************************************)
(* A sufficient condition for linearizability, which proofs can use. The   *)
(* updates of the object are put into one sequence, and each takes effect  *)
(* at its place in that sequence. An operation that changes nothing needs  *)
(* no place: it may see any state that was current while it was pending.   *)
(*                                                                         *)
(* The beginning of the sequence is settled, and never changes. An answer  *)
(* settles the sequence at least up to the operation that it ends. The     *)
(* rest consists of pending updates, and may still be changed or lost. A   *)
(* new operation comes after the settled part, so the sequence respects    *)
(* real time.                                                              *)
(*                                                                         *)
(* OrderedObjectProof shows that every behaviour of this spec is           *)
(* linearizable in the sense of LinearObject.                              *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Client,                   \* the clients that use the object
  Operation,                \* the operations that a client can invoke
  Reply,                    \* the possible responses
  State,                    \* the states of the object
  Initial,                  \* the initial state of the object
  Apply(_, _)               \* the object, as in LinearObject

VARIABLES
  asked,                    \* asked[c]: a set that contains the pending operation of c, or {}
  told,                     \* told[c]: the response to c's last operation
  states,                   \* states[n]: the state of the object after the first n updates
  settled,                  \* the length of the settled part of the sequence
  place,                    \* place[c]: the position of c's pending operation in the sequence, or 0
  since,                    \* since[c]: the value of `settled` when c's operation began
  point                     \* point[c]: the number of updates that c's last operation saw, if it
                            \* had no place

vars == <<asked, told, states, settled, place, since, point>>

-----------------------------------------------------------------------------
StateAt(n) == IF n = 0 THEN Initial ELSE states[n]

\* The outcome of an operation after the first n updates.
Outcome(op, n) == Apply(op, StateAt(n))

\* An operation comes after the updates that were settled when it began, and
\* produces the state at its position.
PlacesFit ==
  \A c \in Client : place[c] > 0 =>
    /\ asked[c] # {} /\ since[c] < place[c] /\ place[c] <= Len(states)
    /\ \A op \in asked[c] : states[place[c]] = Outcome(op, place[c] - 1).state
    /\ \A d \in Client : place[d] = place[c] => d = c

\* In addition, each unsettled position belongs to a pending operation.
IsOrdered ==
  /\ settled <= Len(states)
  /\ \A n \in DOMAIN states : n > settled => \E c \in Client : place[c] = n
  /\ PlacesFit

-----------------------------------------------------------------------------
\* A step is described by conditions that hold for every client, and not by a
\* choice among actions, so that a solver can prove them one by one.

Init ==
  /\ asked = [c \in Client |-> {}]
  /\ told \in [Client -> Reply]
  /\ states = <<>>
  /\ settled = 0
  /\ place = [c \in Client |-> 0]
  /\ since = [c \in Client |-> 0]
  /\ point = [c \in Client |-> 0]

Begins(c) == asked[c] = {} /\ asked'[c] # {}
Ends(c)   == asked[c] # {} /\ asked'[c] = {}

\* At most one client begins or ends an operation.
Call ==
  /\ asked' \in [Client -> SUBSET Operation]
  /\ \A c \in Client : \A op \in asked'[c], other \in asked[c] \cup asked'[c] : op = other
  /\ \A c, d \in Client : (Begins(c) \/ Ends(c)) /\ (Begins(d) \/ Ends(d)) => c = d
  /\ since' = [c \in Client |-> IF Begins(c) THEN settled ELSE since[c]]

\* Whether the answer to the operation op of client c is right.
IsRight(c, op) ==
  IF place[c] > 0
    THEN place[c] <= settled' /\ told'[c] = Outcome(op, place[c] - 1).answer
    ELSE /\ since[c] <= point'[c] /\ point'[c] <= settled'
         /\ Outcome(op, point'[c]).state = StateAt(point'[c])
         /\ told'[c] = Outcome(op, point'[c]).answer

\* Only an answer settles more of the sequence.
Answer ==
  /\ settled' \in settled..Len(states)
  /\ (\A c \in Client : ~ Ends(c)) => settled' = settled
  /\ told' \in [Client -> Reply]
  /\ point' \in [Client -> Nat]
  /\ \A c \in Client : ~ Ends(c) => told'[c] = told[c]
  /\ \A c \in Client : Ends(c) => \A op \in asked[c] : IsRight(c, op)

\* Any step may change the part of the sequence that it leaves unsettled.
Reorder ==
  /\ states' \in Seq(State)
  /\ settled' <= Len(states') /\ \A n \in 1..settled' : states'[n] = states[n]
  /\ place' \in [Client -> Nat]
  /\ \A c \in Client :
       asked'[c] # {} /\ (place[c] \in 1..settled' \/ place'[c] \in 1..settled') =>
         place'[c] = place[c]

Next == Call /\ Answer /\ Reorder

Spec == Init /\ [][Next]_vars /\ []IsOrdered
=============================================================================
