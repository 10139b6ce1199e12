----------------------- MODULE HybridLogicalClockProof ----------------------
(***************************************************************************)
(* Stamps respect causality and stay near the physical time, for any       *)
(* number of processes.  An event is stamped after its direct causes, and  *)
(* so after all.  The time in a stamp was read from some clock or floor,   *)
(* unless a full count has carried over into it.                           *)
(***************************************************************************)
EXTENDS HybridLogicalClockHistory

HistoryTypeOK ==
  /\ shown \in Nat
  /\ events \subseteq [process : Process, stamp : Stamp]
  /\ before \subseteq events \X events
  /\ sending \subseteq msgs \X events

EventOf(p, s) == [process |-> p, stamp |-> s]

\* Each step raises shown to the greatest reading of a right clock.
ShownIsGreatest == \A p \in Right : pt[p] <= shown

\* The stamp of a process never goes back, not even at a crash.
EventsArePast == \A e \in events : ~ Less(stamp[e.process], e.stamp)

\* A message carries the stamp of the event that sent it.
MessagesAreStamped ==
  /\ \A <<m, e>> \in sending : e = EventOf(m.from, m.stamp)
  /\ \A m \in msgs : <<m, EventOf(m.from, m.stamp)>> \in sending

\* A new event gets the causes of its causes, and is itself the cause of none.
BeforeIsTransitive ==
  \A a, b \in before : a[2] = b[1] => <<a[1], b[2]>> \in before

\* That stamp fits, since a full count carries over into the time.
SentCountFits == \A m \in msgs : m.stamp.c <= MaxCount

Inv ==
  /\ TypeOK /\ HistoryTypeOK /\ BelowFloor /\ ShownIsGreatest /\ InTouch
  /\ EventsArePast /\ MessagesAreStamped /\ BeforeIsTransitive
  /\ CountFits /\ SentCountFits

\* All processes may be Wrong, so this holds whatever the clocks do.
THEOREM HistorySpec => /\ [](Inv /\ ClockCondition)
                       /\ StampAdvances /\ LaterThanSent
                       /\ NobodyFollows /\ TimeIsKnown

-----------------------------------------------------------------------------
\* The bounds on time need that no count gets to MaxCount.
HasRoom ==
  /\ \A p \in Process : stamp[p].c + Batch <= MaxCount
  /\ \A m \in msgs : m.stamp.c < MaxCount
NoCarry == [][HasRoom /\ HasRoom']_historyVars

\* A right process takes a time from its clock, or from a stamp that it trusts.
FloorsAreContained ==
  \A p \in Right : floor[p].l <= shown + Max(Ahead, MaxOffset)

LEMMA BelowFloor /\ InTouch /\ FloorsAreContained => Contained

THEOREM HistorySpec /\ NoCarry => [](FloorsAreContained /\ Contained)

\* If all clocks are right, every time goes back to a reading of one of them.
FloorsAreNear == \A p \in Process : floor[p].l <= shown + Ahead

LEMMA BelowFloor /\ InTouch /\ FloorsAreNear => BoundedDrift

AllAreRight == Wrong = {}

THEOREM HistorySpec /\ NoCarry /\ AllAreRight =>
          [](FloorsAreNear /\ BoundedDrift) /\ NearTime /\ StampedEventsSpec

THEOREM HistorySpec /\ NoCarry /\ AllAreRight /\ MaxOffset >= Epsilon + Ahead =>
          NobodyRefused

-----------------------------------------------------------------------------
NoCrash == [][\A p \in Process : up'[p]]_historyVars

\* Without crashes only an event changes a stamp.
StampsAreEvents ==
  \A p \in Process :
    stamp[p] = [l |-> 0, c |-> 0] \/ EventOf(p, stamp[p]) \in events

THEOREM HistorySpec /\ NoCrash => [](StampsAreEvents /\ CountsEvents)
=============================================================================
