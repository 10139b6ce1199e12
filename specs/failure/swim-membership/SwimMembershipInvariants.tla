---------------------- MODULE SwimMembershipInvariants ----------------------
(***************************************************************************)
(* What the views, probes and messages of SwimMembership stand for.  A     *)
(* wrong step breaks one of these at once, before anybody is wrongly       *)
(* declared dead.                                                          *)
(***************************************************************************)
EXTENDS SwimMembership

RumoursIn(bag) == {m.rumour : m \in {g \in BagToSet(bag) : g.type = "Gossip"}}

\* Whoever talks of an incarnation has it from the subject.
IncarnationsWereAnnounced ==
  \A r \in RumoursIn(msgs) \cup {view[o] : o \in Observer} :
    /\ r.incarnation <= incarnation
    /\ r.incarnation > 0 => [r EXCEPT !.status = "alive"] \in RumoursIn(msgs)

\* A doubt begins with an observer, whose view can only have moved up since.
DoubtsHaveSource ==
  \A r \in RumoursIn(msgs) : r.status # "alive" => \E o \in Observer : ~ M!Newer(r, view[o])

\* The failure of such a probe would turn a death back into a suspicion.
DeadAreNotProbed == \A o \in Observer : view[o].status = "dead" => probe[o] = "none"

Inv == IncarnationsWereAnnounced /\ DoubtsHaveSource /\ DeadAreNotProbed

-----------------------------------------------------------------------------
IsAdded(m)   == CopiesIn(m, msgs') > CopiesIn(m, msgs)
IsRemoved(m) == CopiesIn(m, msgs') < CopiesIn(m, msgs)

\* Each answer goes back to one ping that the running subject has got for this
\* asker, and each rumour to somebody who believes it.
MessagesHaveCauses ==
  \A m \in BagToSet(msgs') : IsAdded(m) =>
    CASE m.type = "Ping" ->
           IF m.from = m.asker THEN probe[m.asker] = "none" /\ probe'[m.asker] = "direct"
           ELSE IsRemoved(PingReq(m.from, m.asker))
      [] m.type = "PingReq" -> probe[m.asker] = "direct" /\ probe'[m.asker] = "indirect"
      [] m.type = "Ack" -> up /\ m.to \notin Cut /\ IsRemoved(Ping(m.to, m.asker))
      [] m.type = "Relay" -> IsRemoved(Ack(m.from, m.asker))
      [] OTHER -> \/ \E o \in Observer : m.rumour = view[o]
                  \/ up /\ m.rumour = [status |-> "alive", incarnation |-> incarnation]

\* A probe is about one incarnation, asks all whom it waits for, and ends with an
\* answer to its asker, with a suspicion or with news.
ProbesHaveCauses ==
  \A o \in Observer :
    /\ view'[o].incarnation # view[o].incarnation => probe'[o] = "none"
    /\ probe'[o] # probe[o] =>
         CASE probe'[o] = "direct" -> IsAdded(Ping(o, o))
           [] probe'[o] = "indirect" -> \A p \in Observer \ {o} : IsAdded(PingReq(p, o))
           [] OTHER -> \/ IsRemoved(Ack(o, o)) \/ \E p \in Observer : IsRemoved(Relay(p, o))
                       \/ probe[o] = "indirect" /\ view'[o].status = "suspect"
                       \/ view'[o].status = "dead"
                       \/ view'[o].incarnation # view[o].incarnation

\* A suspicion is hearsay, or the end of a probe in which the others were asked.
SuspicionsHaveCauses ==
  \A o \in Observer :
    view'[o] # view[o] /\ view'[o].status = "suspect" /\ view'[o] \notin RumoursIn(msgs)
      => probe[o] = "indirect" /\ probe'[o] = "none"

\* The last part is the safety of the problem, for the models without liveness.
StepsHaveCauses ==
  [][/\ MessagesHaveCauses /\ ProbesHaveCauses /\ SuspicionsHaveCauses
     /\ [M!Next]_<<up, incarnation, view>>]_vars
=============================================================================
