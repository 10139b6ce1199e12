------------------------- MODULE SwimMembershipProof ------------------------
(***************************************************************************)
(* Proof of the safety properties of SWIM, for any number of observers and *)
(* incarnations. Only the subject creates incarnations, so no rumour is    *)
(* ahead of it. In a synchronous network, a probe of a running subject     *)
(* always has a message in flight that leads to an acknowledgement. Such a *)
(* probe cannot time out, so nobody suspects the subject.                  *)
(***************************************************************************)
EXTENDS SwimMembershipInvariants

\* A rumour in flight is a copy of a view or of the subject's own state.
NoRumourAhead ==
  \A m \in BagToSet(msgs) : m.type = "Gossip" => m.rumour.incarnation <= incarnation

\* The condition of NoFalseSuspicion. It can become true only by a restart,
\* which begins a new incarnation.
IsReachable == Synchronous /\ Cut # Observer /\ up

\* An observer spreads only its own view, so NoFalseSuspicion extends to the
\* rumours in flight.
NoFalseRumour ==
  IsReachable =>
    \A m \in BagToSet(msgs) :
      m.type = "Gossip" /\ m.rumour.incarnation = incarnation => m.rumour.status = "alive"

\* Whether the probe of o is on its way through p, which can reach the subject.
GoesThrough(p, o) ==
  \/ BagIn(Ping(p, o), msgs) \/ BagIn(Ack(p, o), msgs)
  \/ BagIn(PingReq(p, o), msgs) \/ BagIn(Relay(p, o), msgs)

\* A probe of the current incarnation is on its way through every observer that
\* was asked and can reach the subject. Each of these messages is replaced by
\* the next, and the last one ends the probe.
ProbesGoOn ==
  IsReachable =>
    \A o \in Observer, p \in Observer \ Cut :
      /\ view[o].incarnation = incarnation
      /\ probe[o] = "indirect" \/ (probe[o] = "direct" /\ p = o)
      => GoesThrough(p, o)

THEOREM Spec => /\ [](TypeOK /\ NobodyAhead /\ NoRumourAhead /\ DeadAreNotProbed)
                /\ [](ProbesGoOn /\ NoFalseRumour /\ NoFalseSuspicion)
                /\ OnlyUp /\ SuspectedFirst

\* The safety part of MembershipSpec. The subject refutes only a rumour that an
\* observer has spread, and that observer still doubts the subject.
MembershipSafety == M!Init /\ [][M!Next]_(M!vars)

THEOREM Spec => []DoubtsHaveSource /\ MembershipSafety
=============================================================================
