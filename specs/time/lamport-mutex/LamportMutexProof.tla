-------------------------- MODULE LamportMutexProof -------------------------
(***************************************************************************)
(* Any number of processes use the resource one at a time, and in the      *)
(* order of their requests.                                                *)
(*                                                                         *)
(* Suppose that q has acknowledged p's request.  A request that q made     *)
(* before was ahead of the acknowledgement in the channel, so p knows it.  *)
(* One that q makes afterwards has a greater number.  So if p has all      *)
(* acknowledgements, and is first in its own list, it is first of all.     *)
(***************************************************************************)
EXTENDS LamportMutex

ASSUME Rank \in [Process -> Nat]

VARIABLE place              \* place[p][q]: where p's request is in the
                            \* channel to q, or 0

Number(p) == requests[p][p]

HistoryInit == place = [p \in Process |-> [q \in Process |-> 0]]

HistoryNext ==
  place' = [p \in Process |-> [q \in Process |->
    IF Number(p)' > Number(p) THEN Len(msgs'[p][q])
    ELSE IF Len(msgs'[p][q]) < Len(msgs[p][q]) THEN Max(place[p][q] - 1, 0)
    ELSE place[p][q]]]

History == HistoryInit /\ [][HistoryNext]_<<vars, place>>

HistoryTypeOK == place \in [Process -> [Process -> Nat]]

\* Where the channel from p to q has messages of this type.
Places(type, p, q) == {i \in DOMAIN msgs[p][q] : msgs[p][q][i].type = type}

HasArrived(p, q) == Number(p) > 0 /\ place[p][q] = 0

-----------------------------------------------------------------------------
\* Requests and acknowledgements take turns.

\* A process sends only to the others, and answers only them.
NothingToSelf == \A p \in Process : Len(msgs[p][p]) = 0

\* A process enters with all acknowledgements, and keeps them while inside.
UserHasHeardAll ==
  \A p \in Process : inside[p] => Number(p) > 0 /\ Others(p) \subseteq acks[p]

\* So it leaves only when its request has arrived: no old one is in flight.
OneRequest ==
  \A p, q \in Process :
    /\ \A i \in Places("Request", p, q) : i = place[p][q]
    /\ place[p][q] > 0 => /\ place[p][q] \in Places("Request", p, q)
                          /\ msgs[p][q][place[p][q]].clock = Number(p)
                          /\ Number(p) > 0

\* That request arrives once, and is acknowledged once.
OneAck == \A p, q \in Process : \A i, j \in Places("Ack", q, p) : i = j

\* A process waits for each acknowledgement, so none is for an old request.
AckMeansArrived ==
  \A p, q \in Process :
    /\ \A i \in Places("Ack", q, p) : HasArrived(p, q) /\ q \notin acks[p]
    /\ q \in acks[p] => place[p][q] = 0

-----------------------------------------------------------------------------
\* A process knows every request that comes before its own.

\* A process releases before it requests again, and channels keep the order.
ReleaseIsAhead ==
  \A p, q \in Process : \A i \in Places("Release", p, q) :
    Number(p) > 0 => i < place[p][q]

\* So a request stays in the list of its receiver, whose clock has passed it.
ArrivedIsKnown ==
  \A p, q \in Process : p # q /\ HasArrived(p, q) =>
    requests[q][p] = Number(p) /\ clock[q] > Number(p)

\* A request behind an acknowledgement took its number from such a clock.
UnknownIsLater ==
  \A p, q \in Process : place[q][p] > 0 =>
    /\ \A i \in Places("Ack", q, p) : i < place[q][p] => Number(p) < Number(q)
    /\ q \in acks[p] => Number(p) < Number(q)

\* Who enters is before the requests in its list, and all others are later.
UserIsFirst ==
  \A p, q \in Process : inside[p] /\ p # q /\ Number(q) > 0 => M!Before(p, q)

\* Of two users, each would be before the other.
LEMMA UserHasHeardAll /\ UserIsFirst => MutualExclusion
LEMMA UserIsFirst => InOrder

Inv ==
  /\ TypeOK /\ HistoryTypeOK
  /\ NothingToSelf /\ UserHasHeardAll /\ OneRequest /\ OneAck
  /\ AckMeansArrived /\ ReleaseIsAhead /\ ArrivedIsKnown
  /\ UnknownIsLater /\ UserIsFirst

THEOREM Spec /\ History =>
  [](Inv /\ MutualExclusion /\ InOrder) /\ ClockCondition /\ MutexSpec

\* The processes of the runs in which TLC checks these invariants.
ThreeProcesses == [p1 |-> 1, p2 |-> 2, p3 |-> 3]
=============================================================================
