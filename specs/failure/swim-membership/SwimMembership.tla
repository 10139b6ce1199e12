--------------------------- MODULE SwimMembership ---------------------------
(***************************************************************************)
(* SWIM, a protocol with which the members of a group detect crashed       *)
(* members and tell each other about them.  This module describes what the *)
(* members know about a single member, the subject.                        *)
(*                                                                         *)
(* An observer pings the subject periodically.  If no acknowledgement      *)
(* arrives, it asks other observers to ping the subject on its behalf,     *)
(* because the fault may be in the link between itself and the subject.    *)
(* If their pings also fail, the observer suspects the subject and later   *)
(* declares it dead.  Members gossip these beliefs as rumours.  A subject  *)
(* that receives such a rumour about itself starts a new incarnation.      *)
(* Rumours about the new incarnation override all earlier rumours.         *)
(*                                                                         *)
(* Solves:  Membership.                                                    *)
(* Sources: A. Das, I. Gupta, A. Motivala, "SWIM: Scalable                 *)
(*          Weakly-consistent Infection-style Process Group Membership     *)
(*          Protocol", DSN 2002.                                           *)
(*                                                                         *)
(* Differs: in the paper, death is final.  Here a new incarnation          *)
(*          overrides it, so that the subject can return under the same    *)
(*          name.  Also, an acknowledgement does not end a suspicion; only *)
(*          a new incarnation does.                                        *)
(*                                                                         *)
(* Time:    a timeout may fire at any moment, so a live subject can be     *)
(*          suspected.  If Synchronous is TRUE, messages are delivered     *)
(*          before any timeout that waits for them.                        *)
(*                                                                         *)
(* Left out: the other members as subjects, because knowledge about one    *)
(*           member does not affect knowledge about another.               *)
(***************************************************************************)
EXTENDS Naturals, Bags

CONSTANTS
  Observer,                 \* the members other than the subject
  Synchronous,              \* whether all acknowledgements arrive in time
  Cut,                      \* the observers whose link to the subject is cut.  Their pings never
                            \* arrive, and acknowledgements to them can be lost
  Leap                      \* the largest increase of the incarnation by a restart: 1 if the
                            \* subject uses a counter, more if it uses a clock

ASSUME SynchronousIsBoolean == Synchronous \in BOOLEAN
ASSUME CutIsOfObservers == Cut \subseteq Observer
ASSUME LeapIsPositive == Leap \in Nat \ {0}

\* A rumour claims a status for one incarnation of the subject.
Rumour == [status : {"alive", "suspect", "dead"}, incarnation : Nat]

\* Each message of a probe names the asker: the observer that started the probe.
Message ==
       [type : {"Ping"}, from : Observer, asker : Observer]    \* to the subject
  \cup [type : {"Ack"}, to : Observer, asker : Observer]       \* from the subject
  \cup {m \in [type : {"PingReq"}, to : Observer, asker : Observer] : m.to # m.asker}
  \cup {m \in [type : {"Relay"}, from : Observer, asker : Observer] : m.from # m.asker}
  \cup [type : {"Gossip"}, rumour : Rumour]                    \* to any member

-----------------------------------------------------------------------------
VARIABLES
  up,                       \* whether the subject is running
  incarnation,              \* the subject's incarnation, which survives a crash
  view,                     \* view[o]: the newest rumour that observer o knows
  probe,                    \* probe[o]: "direct" while o waits for the Ack of its own ping,
                            \* "indirect" while it waits for helpers, and otherwise "none"
  msgs                      \* the messages in flight

subjectVars == <<up, incarnation>>
vars        == <<subjectVars, view, probe, msgs>>

(***************************************************************************)
(* The network is a bag.  A probe message arrives at most as often as it   *)
(* was sent.  The acknowledgement of an earlier ping may still be in       *)
(* flight when the next ping is sent, and the two acknowledgements look    *)
(* the same.                                                               *)
(*                                                                         *)
(* A rumour is added to the bag only once and is never removed.  This      *)
(* models members that keep repeating what they know.  Any member can      *)
(* receive the rumour at any later time, or never.                         *)
(***************************************************************************)

-----------------------------------------------------------------------------
(* Helpers. *)

Others(o) == Observer \ {o}

\* The rumour that all members believe initially.
First == [status |-> "alive", incarnation |-> 0]

Level == [alive |-> 1, suspect |-> 2, dead |-> 3]

\* Whether rumour r overrides rumour s.
Newer(r, s) ==
  \/ r.incarnation > s.incarnation
  \/ r.incarnation = s.incarnation /\ Level[r.status] > Level[s.status]

Ping(o, asker)    == [type |-> "Ping", from |-> o, asker |-> asker]
Ack(o, asker)     == [type |-> "Ack", to |-> o, asker |-> asker]
PingReq(o, asker) == [type |-> "PingReq", to |-> o, asker |-> asker]
Relay(o, asker)   == [type |-> "Relay", from |-> o, asker |-> asker]
Gossip(r)         == [type |-> "Gossip", rumour |-> r]

\* Send(ms) sends the probe messages ms. Reply(m, ms) consumes message m and
\* sends the messages ms. Tell(r) gossips the rumour r.
Send(ms)     == msgs' = msgs (+) SetToBag(ms)
Reply(m, ms) == msgs' = (msgs (-) SetToBag({m})) (+) SetToBag(ms)
Tell(r)      == msgs' = msgs (+) SetToBag({Gossip(r)} \ BagToSet(msgs))

\* The messages of o's probes that are in flight.
OfProbe(o) == {m \in BagToSet(msgs) : m.type # "Gossip" /\ m.asker = o}

\* Whether a timeout of o's probe can fire.
TimeIsUp(o) == Synchronous => OfProbe(o) = {}

\* Whether m can reach its receiver: no crash or cut link is in the way.
GetsThrough(m) ==
  /\ m.type = "Ping" => up /\ m.from \notin Cut
  /\ m.type = "Ack" => m.to \notin Cut

\* Whether adopting rumour r makes o's open probe pointless.  A probe tests
\* whether one particular incarnation of the subject is alive.  The probe
\* becomes pointless if r is about another incarnation or says that the subject
\* is dead, but not if r is only a suspicion.
IsMoot(o, r) == r.incarnation # view[o].incarnation \/ r.status = "dead"

EndProbe(o) == probe' = [probe EXCEPT ![o] = "none"]

\* Observer o adopts rumour r as its view.
Believe(o, r) ==
  /\ view' = [view EXCEPT ![o] = r]
  /\ IF IsMoot(o, r) THEN EndProbe(o) ELSE UNCHANGED probe

-----------------------------------------------------------------------------
TypeOK ==
  /\ up \in BOOLEAN
  /\ incarnation \in Nat
  /\ view \in [Observer -> Rumour]
  /\ probe \in [Observer -> {"none", "direct", "indirect"}]
  /\ IsABag(msgs) /\ BagToSet(msgs) \subseteq Message

Init ==
  /\ up = TRUE
  /\ incarnation = 0
  /\ view = [o \in Observer |-> First]
  /\ probe = [o \in Observer |-> "none"]
  /\ msgs = EmptyBag

-----------------------------------------------------------------------------
(* An observer probes the subject. *)

\* Whether it is time for a probe.  The observer decides how often it probes.
IsTime(o) == TRUE

\* Observer o starts a probe.  It may do so even if it already suspects the
\* subject.  In that case, the outcome of the probe does not change the
\* suspicion.
\*
\* A new probe never replaces an open one.  Otherwise the observer could keep
\* starting again, and might never suspect the subject.
Probe(o) ==
  /\ probe[o] = "none"
  /\ view[o].status # "dead"
  /\ IsTime(o)
  /\ probe' = [probe EXCEPT ![o] = "direct"]
  /\ Send({Ping(o, o)})
  /\ UNCHANGED <<subjectVars, view>>

\* The direct ping has timed out, so o asks the other observers to ping the
\* subject.
AskOthers(o) ==
  /\ probe[o] = "direct"
  /\ TimeIsUp(o)
  /\ probe' = [probe EXCEPT ![o] = "indirect"]
  /\ Send({PingReq(p, o) : p \in Others(o)})
  /\ UNCHANGED <<subjectVars, view>>

\* An acknowledgement, direct or relayed, ends o's probe.
\* If nothing changes: the probe of o is already over.
RcvAck(o, m) ==
  /\ BagIn(m, msgs)
  /\ \/ m.type = "Ack" /\ m.to = o /\ m.asker = o
     \/ m.type = "Relay" /\ m.asker = o
  /\ EndProbe(o)
  /\ Reply(m, {})
  /\ UNCHANGED <<subjectVars, view>>

\* Observer o pings the subject on behalf of another observer.
Help(o, m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "PingReq" /\ m.to = o
  /\ Reply(m, {Ping(o, m.asker)})
  /\ UNCHANGED <<subjectVars, view, probe>>

\* Observer o relays the subject's acknowledgement to the observer that asked o
\* for help.
PassOn(o, m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Ack" /\ m.to = o /\ m.asker # o
  /\ Reply(m, {Relay(o, m.asker)})
  /\ UNCHANGED <<subjectVars, view, probe>>

-----------------------------------------------------------------------------
(* An observer changes its view. *)

\* Whether o may suspect a live subject.  It always may, unless a model
\* overrides this.
CanErr(o) == TRUE

\* The indirect pings have also timed out, so o suspects the subject.
Suspect(o) ==
  /\ probe[o] = "indirect"
  /\ TimeIsUp(o)
  /\ up => CanErr(o)
  /\ view' = [view EXCEPT ![o].status = "suspect"]
  /\ EndProbe(o)
  /\ UNCHANGED <<subjectVars, msgs>>

\* The suspicion was not refuted in time, so o declares the subject dead.
Expire(o) ==
  /\ view[o].status = "suspect"
  /\ Believe(o, [view[o] EXCEPT !.status = "dead"])
  /\ UNCHANGED <<subjectVars, msgs>>

\* Observer o gossips its view.
Spread(o) ==
  /\ view[o] # First
  /\ Tell(view[o])
  /\ UNCHANGED <<subjectVars, view, probe>>

\* Observer o receives a rumour that is newer than its view, and adopts it.
Hear(o, m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Gossip"
  /\ Newer(m.rumour, view[o])
  /\ Believe(o, m.rumour)
  /\ UNCHANGED <<subjectVars, msgs>>

-----------------------------------------------------------------------------
(* The subject. *)

\* The subject acknowledges a ping.
Answer(m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Ping"
  /\ GetsThrough(m)
  /\ Reply(m, {Ack(m.from, m.asker)})
  /\ UNCHANGED <<subjectVars, view, probe>>

\* The subject's own rumour about itself.
Own == [status |-> "alive", incarnation |-> incarnation]

\* The subject receives a rumour that it is suspect or dead, and refutes it by
\* moving to a higher incarnation.
Refute(m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Gossip"
  /\ up
  /\ Newer(m.rumour, Own)
  /\ incarnation' = m.rumour.incarnation + 1
  /\ UNCHANGED <<up, view, probe, msgs>>

\* The subject gossips that it is alive in its new incarnation.
Announce ==
  /\ up
  /\ incarnation > 0
  /\ Tell(Own)
  /\ UNCHANGED <<subjectVars, view, probe>>

\* The subject crashes. Its incarnation survives.
Crash ==
  /\ up
  /\ up' = FALSE
  /\ UNCHANGED <<incarnation, view, probe, msgs>>

\* Whether the subject may restart in incarnation i.  It always may, unless a
\* model overrides this.
ComesBack(i) == TRUE

\* The subject restarts in a later incarnation.
Restart(i) ==
  /\ ~ up
  /\ ComesBack(i)
  /\ up' = TRUE
  /\ incarnation' = i
  /\ UNCHANGED <<view, probe, msgs>>

-----------------------------------------------------------------------------
(* The network. *)

\* The network loses a message of a probe.
LoseMessage(m) ==
  /\ BagIn(m, msgs)
  /\ m.type # "Gossip"
  /\ Synchronous => ~ GetsThrough(m)
  /\ msgs' = msgs (-) SetToBag({m})
  /\ UNCHANGED <<subjectVars, view, probe>>

-----------------------------------------------------------------------------
Next ==
  \/ \E o \in Observer :
       \/ Probe(o)
       \/ AskOthers(o)
       \/ Suspect(o)
       \/ Expire(o)
       \/ Spread(o)
       \/ \E m \in BagToSet(msgs) : RcvAck(o, m) \/ Help(o, m) \/ PassOn(o, m) \/ Hear(o, m)
  \/ \E m \in BagToSet(msgs) : Answer(m) \/ Refute(m) \/ LoseMessage(m)
  \/ Announce
  \/ Crash
  \/ \E i \in incarnation + 1 .. incarnation + Leap : Restart(i)

\* A message of o's probe arrives, or is lost.
Travel(o) ==
  \E m \in OfProbe(o) :
    \/ Answer(m)
    \/ LoseMessage(m)
    \/ \E p \in Observer : RcvAck(p, m) \/ Help(p, m) \/ PassOn(p, m)

\* Whether some member still believes the rumour in m, and so keeps repeating
\* it.
IsRepeated(m) ==
  \/ \E o \in Observer : m = Gossip(view[o])
  \/ up /\ m = Gossip(Own)

HearOf(o) == \E m \in BagToSet(msgs) : IsRepeated(m) /\ Hear(o, m)
RefuteAny == \E m \in BagToSet(msgs) : IsRepeated(m) /\ Refute(m)

(***************************************************************************)
(* Observers keep probing.  While messages of an observer's probes are in  *)
(* flight, one of these messages eventually arrives or is lost.  A         *)
(* particular message may still be delayed for as long as other messages   *)
(* keep arriving or being lost.  A rumour that some member keeps repeating *)
(* is eventually received.  A rumour that is no longer repeated may never  *)
(* be received.                                                            *)
(***************************************************************************)
Fairness ==
  /\ \A o \in Observer :
       /\ WF_vars(Probe(o))
       /\ WF_vars(Travel(o))
       /\ WF_vars(AskOthers(o))
       /\ WF_vars(Suspect(o))
       /\ WF_vars(Expire(o))
       /\ WF_vars(Spread(o))
       /\ WF_vars(HearOf(o))
  /\ WF_vars(Announce)
  /\ WF_vars(RefuteAny)

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Refinement.  The variables of Membership map to those of the same name. *)

M == INSTANCE Membership

\* Every step is allowed by Membership, the spec of the problem.
MembershipSpec == M!Spec

-----------------------------------------------------------------------------
(* Safety. *)

\* An observer's view is only ever replaced by a newer rumour, no matter which
\* rumours the observer receives or in which order.
OnlyUp == [][\A o \in Observer : view'[o] = view[o] \/ M!Newer(view'[o], view[o])]_vars

\* No observer knows a higher incarnation than the subject has reached.
NobodyAhead == \A o \in Observer : view[o].incarnation <= incarnation

\* An observer believes that the subject is dead only if the observer suspected
\* the same incarnation before, or has received a rumour of the death. Such a
\* rumour can only come from an observer that itself believes that the subject
\* is dead.
SuspectedFirst ==
  [][/\ \A o \in Observer :
          view'[o] # view[o] /\ view'[o].status = "dead"
            => \/ view[o] = [view'[o] EXCEPT !.status = "suspect"]
               \/ BagIn(Gossip(view'[o]), msgs)
     /\ \A m \in BagToSet(msgs') \ BagToSet(msgs) :
          m.type = "Gossip" /\ m.rumour.status = "dead"
            => \E o \in Observer : view'[o] = m.rumour]_vars

\* If acknowledgements arrive in time, a live subject is never suspected in its
\* current incarnation.  This holds even for an observer whose pings do not
\* reach the subject, because other observers ping on that observer's behalf.
\* An earlier incarnation that crashed may still be suspected or believed dead.
NoFalseSuspicion ==
  Synchronous /\ Cut # Observer /\ up =>
    \A o \in Observer : view[o].incarnation = incarnation => view[o].status = "alive"

-----------------------------------------------------------------------------
(* Liveness. *)

\* After a permanent crash, all observers eventually agree that the subject is
\* dead.
Completeness ==
  <>[](~ up) => <>[](\A o, p \in Observer : view[o].status = "dead" /\ view[o] = view[p])

\* If the subject eventually stays up and no more probes fail, all observers
\* eventually know that the subject is alive, in its latest incarnation. The
\* same holds if probes keep failing, but the incarnation stops changing.
Accuracy ==
  <>[]up /\ (<>[][\A o \in Observer : ~ Suspect(o)]_view \/ <>[][FALSE]_incarnation)
    => <>[](\A o \in Observer : view[o] = Own)

THEOREM Spec => /\ []TypeOK
                /\ []NobodyAhead
                /\ []NoFalseSuspicion
                /\ OnlyUp
                /\ SuspectedFirst
                /\ Completeness
                /\ Accuracy
                /\ MembershipSpec
=============================================================================
