-------------------------- MODULE VectorClockProof --------------------------
(***************************************************************************)
(* Vector clocks tell exactly what happened before what, for any number of *)
(* processes.  Entry q of a clock counts the events of q in its past.  The *)
(* past of a new event is the union of two pasts and the event itself, and *)
(* the merge counts just that.                                             *)
(***************************************************************************)
EXTENDS VectorClockHistory

\* Each event raises the own entry by one, and nobody else raises it.
OwnEntryCounts ==
  \A p \in Process :
    /\ clock[p][p] = Len(stamps[p])
    /\ \A i \in DOMAIN stamps[p] : stamps[p][i][p] = i

\* A clock changes only at an event, which is stamped with it.
ClockIsLatestStamp ==
  \A p, q \in Process :
    clock[p][q] = IF Len(stamps[p]) = 0 THEN 0 ELSE stamps[p][Len(stamps[p])][q]

\* No entry ever goes back, so NothingFromFuture holds of old stamps too.
StampsArePast == \A e \in Event, q \in Process : ClockOf(e)[q] <= clock[q][q]

\* A message carries the stamp of the event that sent it.
SentAt(m) == <<m.from, m.clock[m.from]>>
MessagesAreStamped ==
  /\ \A s \in sending : s[2] = SentAt(s[1])
  /\ \A m \in msgs :
       /\ <<m, SentAt(m)>> \in sending
       /\ \A q \in Process : m.clock[q] = ClockOf(SentAt(m))[q]

\* The greater of two entries counts the events that are in either past.
EntriesCountPast ==
  \A d, e \in Event :
    <<d, e>> \in before <=> d # e /\ ClockOf(d)[d[1]] <= ClockOf(e)[d[1]]

\* So it is for the two clocks that a receipt merges.
Counts(c, e) ==
  \A d \in Event : ClockOf(d)[d[1]] <= c[d[1]] => d = e \/ <<d, e>> \in before
ClocksCountPast ==
  /\ \A p \in Process : Counts(clock[p], <<p, Len(stamps[p])>>)
  /\ \A m \in msgs : \E e \in Sending(m) : Counts(m.clock, e)

LEMMA /\ OwnEntryCounts /\ ClockIsLatestStamp
      /\ MessagesAreStamped /\ EntriesCountPast
      => ClocksCountPast

\* Clocks are merged whole, and no event knows of one that comes after it.
PastIsIncluded ==
  \A <<d, e>> \in before :
    /\ \A q \in Process : ClockOf(d)[q] <= ClockOf(e)[q]
    /\ ClockOf(d)[e[1]] < e[2]

Inv ==
  /\ TypeOK /\ HistoryTypeOK /\ NothingFromFuture /\ OwnEntryCounts
  /\ ClockIsLatestStamp /\ StampsArePast /\ MessagesAreStamped
  /\ EntriesCountPast /\ PastIsIncluded

ClocksTellOrder ==
  ClockCondition /\ ClockImpliesBefore /\ ClockIsUnique /\ OneCountTells

LEMMA OwnEntryCounts /\ EntriesCountPast /\ PastIsIncluded => ClocksTellOrder

THEOREM HistorySpec => /\ [](Inv /\ ClocksTellOrder)
                       /\ ClockAdvances /\ LaterThanSent
                       /\ Spec
=============================================================================
