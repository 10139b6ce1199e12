---------------------- MODULE LamportMutexLivenessProof ---------------------
(***************************************************************************)
(* Proof that every request is granted, for any finite number of           *)
(* processes.  The process with the earliest request gets all              *)
(* acknowledgements and all outstanding releases, because the channels are *)
(* first in, first out.  It then enters and leaves.  Only finitely many    *)
(* requests can come before a given one, because each step of a process    *)
(* advances its clock.                                                     *)
(***************************************************************************)
EXTENDS LamportMutexProof, FiniteSets

ASSUME IsFiniteSet(Process)

IsEarliest(p) ==
  /\ Number(p) > 0
  /\ \A q \in Others(p) : Number(q) > 0 => M!Before(p, q)

\* In p's list, a request of q comes before p's own.
Blocks(q, p) ==
  /\ q # p /\ requests[p][q] > 0
  /\ \/ requests[p][q] < Number(p)
     \/ requests[p][q] = Number(p) /\ Rank[q] < Rank[p]

AwaitsAck(p, q) == p # q /\ HasArrived(p, q) /\ q \notin acks[p]

FirstPlace(type, p, q) ==
  CHOOSE i \in Places(type, p, q) : \A j \in Places(type, p, q) : i <= j

-----------------------------------------------------------------------------
AckIsOnItsWay ==
  /\ \A p \in Process : p \notin acks[p]
  /\ \A p, q \in Process : AwaitsAck(p, q) => Places("Ack", q, p) # {}

\* A request in p's list is current, or its release is on the way.
ReleaseIsOnItsWay ==
  \A p, q \in Process :
    p # q /\ requests[p][q] > 0 /\ ~ HasArrived(q, p) =>
      Places("Release", q, p) # {}

Waiting == {p \in Process : Number(p) > 0}
Least   == CHOOSE p \in Waiting : \A q \in Waiting : Number(p) <= Number(q)
Tied    == {p \in Waiting : Number(p) = Number(Least)}
Winner  == CHOOSE p \in Tied : \A q \in Tied : Rank[p] <= Rank[q]

WinnerIsEarliest == Waiting # {} => Winner \in Process /\ IsEarliest(Winner)

LEMMA TypeOK => WinnerIsEarliest

THEOREM Spec /\ History =>
          [](Inv /\ AckIsOnItsWay /\ ReleaseIsOnItsWay /\ WinnerIsEarliest)

-----------------------------------------------------------------------------
Receiving(p, q) == <<ReceiveRequest(p, q), ReceiveAck(p, q), ReceiveRelease(p, q)>>

\* A message moves up in its channel until it is received.
RequestArrives == \A p, q \in Process : []<>(place[p][q] = 0)
RequestArrivesRank(p, q) == place[p][q]
RequestArrivesActions(p, q) == Receiving(q, p)

AckArrives == \A p, q \in Process : []<>(~ AwaitsAck(p, q))
AckArrivesRank(p, q) == FirstPlace("Ack", q, p)
AckArrivesActions(p, q) == Receiving(p, q)

ReleaseArrives == \A p, q \in Process : []<>(~ (IsEarliest(p) /\ Blocks(q, p)))
ReleaseArrivesRank(p, q) == FirstPlace("Release", q, p)
ReleaseArrivesActions(p, q) == Receiving(p, q)

\* The earliest process leaves, unless a still earlier request overtakes it.
TurnEnds == \A p \in Process : []<>(~ IsEarliest(p))
TurnEndsRank(p) ==
  <<{q \in Process : place[p][q] > 0},
    Process \ acks[p],
    {q \in Process : Blocks(q, p)},
    IF inside[p] THEN 0 ELSE 1>>
TurnEndsActions(p) == <<Enter(p), Exit(p)>>

GrantedRank(p) ==
  <<[q \in Process |-> IF clock[q] < Number(p) THEN Number(p) - clock[q] ELSE 0],
    {q \in Waiting : Number(q) <= Number(p)}>>
GrantedActions == <<>>

THEOREM Spec /\ History =>
          RequestArrives /\ AckArrives /\ ReleaseArrives /\ TurnEnds /\ Granted

TwoProcesses == [p1 |-> 1, p2 |-> 2]
IsSmall == \A p \in Process : clock[p] <= 8
=============================================================================
