--------------------------- MODULE SwimMembership ---------------------------
(***************************************************************************)
(* SWIM: the members of a group find out which of them have crashed, and   *)
(* tell each other.  This is what they know about one of them, the         *)
(* subject.                                                                *)
(*                                                                         *)
(* An observer pings the subject from time to time.  If no answer arrives, *)
(* it asks others to ping the subject for it, because the fault may lie    *)
(* between the two.  Without an answer it suspects the subject, and later  *)
(* declares it dead.  Members pass this on as rumours.  A subject that     *)
(* receives one about itself starts a new incarnation, whose rumours       *)
(* replace all earlier ones.                                               *)
(*                                                                         *)
(* Solves:  Membership.                                                    *)
(* Sources: A. Das, I. Gupta, A. Motivala, "SWIM: Scalable                 *)
(*          Weakly-consistent Infection-style Process Group Membership     *)
(*          Protocol", DSN 2002; "Think Distributed Systems", chapter 3.   *)
(*                                                                         *)
(* Differs: in the paper, dead is final.  Here a new incarnation replaces  *)
(*          it, so that the subject can return under its name.  And an     *)
(*          answer does not end a suspicion: only a new incarnation does.  *)
(*                                                                         *)
(* Time:    a timeout may fire at any moment, so a live subject can be     *)
(*          suspected.  If Synchronous is TRUE, messages arrive, and       *)
(*          timeouts are longer than this takes.                           *)
(*                                                                         *)
(* Left out: the other members as subjects, because what is known about    *)
(* one has no influence on what is known about another.                    *)
(***************************************************************************)
EXTENDS Naturals, Bags

CONSTANTS
  Observer,                 \* the members other than the subject
  Synchronous,              \* whether all answers come in time
  Cut,                      \* the observers whose pings never reach the subject, and
                            \* to which its answers can be lost
  Leap                      \* how many incarnations a restart can go forward: 1 if
                            \* the subject counts, more if it looks at a clock

ASSUME SynchronousIsBoolean == Synchronous \in BOOLEAN
ASSUME CutIsOfObservers == Cut \subseteq Observer
ASSUME LeapIsPositive == Leap \in Nat \ {0}

\* What can be said of the subject.
Rumour == [status : {"alive", "suspect", "dead"}, incarnation : Nat]

\* A probe is made of messages for the observer who wants to know, the asker.
Message ==
       [type : {"Ping"}, from : Observer, asker : Observer]    \* to the subject
  \cup [type : {"Ack"}, to : Observer, asker : Observer]       \* and its answer
  \cup {m \in [type : {"PingReq"}, to : Observer, asker : Observer] : m.to # m.asker}
  \cup {m \in [type : {"Relay"}, from : Observer, asker : Observer] : m.from # m.asker}
  \cup [type : {"Gossip"}, rumour : Rumour]                    \* to anybody

-----------------------------------------------------------------------------
VARIABLES
  up,                       \* whether the subject runs
  incarnation,              \* its incarnation, which survives a crash
  view,                     \* view[o]: the newest rumour that observer o knows
  probe,                    \* probe[o]: whether o waits for an answer to its own
                            \* ping, "direct", to those of others, "indirect",
                            \* or to none, "none"
  msgs                      \* the messages in flight

subjectVars == <<up, incarnation>>
vars        == <<subjectVars, view, probe, msgs>>

(***************************************************************************)
(* The network is a bag.  A message of a probe arrives as often as it was  *)
(* sent: the answer to an earlier ping may still be under way when the     *)
(* next one is sent, and looks the same.  A rumour is in the bag once, and *)
(* stays, for members repeat what they know: each can hear it at any later *)
(* time, or never.                                                         *)
(***************************************************************************)

-----------------------------------------------------------------------------
(* Helpers. *)

Others(o) == Observer \ {o}

\* What all know from the start.
First == [status |-> "alive", incarnation |-> 0]

Level == [alive |-> 1, suspect |-> 2, dead |-> 3]

\* Whether r takes the place of s.
Newer(r, s) ==
  \/ r.incarnation > s.incarnation
  \/ r.incarnation = s.incarnation /\ Level[r.status] > Level[s.status]

Ping(o, asker)    == [type |-> "Ping", from |-> o, asker |-> asker]
Ack(o, asker)     == [type |-> "Ack", to |-> o, asker |-> asker]
PingReq(o, asker) == [type |-> "PingReq", to |-> o, asker |-> asker]
Relay(o, asker)   == [type |-> "Relay", from |-> o, asker |-> asker]
Gossip(r)         == [type |-> "Gossip", rumour |-> r]

\* Sends messages of a probe; receives one, and sends others; tells a rumour.
Send(ms)     == msgs' = msgs (+) SetToBag(ms)
Reply(m, ms) == msgs' = (msgs (-) SetToBag({m})) (+) SetToBag(ms)
Tell(r)      == msgs' = msgs (+) SetToBag({Gossip(r)} \ BagToSet(msgs))

\* The messages of o's probes.
OfProbe(o) == {m \in BagToSet(msgs) : m.type # "Gossip" /\ m.asker = o}

\* Whether a timeout of o's probe can run out.
TimeIsUp(o) == Synchronous => OfProbe(o) = {}

\* Whether m is sure to find its receiver.
GetsThrough(m) ==
  /\ m.type = "Ping" => up /\ m.from \notin Cut
  /\ m.type = "Ack" => m.to \notin Cut

\* Whether r leaves o's probe without a purpose: a probe is about one incarnation,
\* and about a subject that may be alive.  A suspicion is no reason to end it.
IsMoot(o, r) == r.incarnation # view[o].incarnation \/ r.status = "dead"

EndProbe(o) == probe' = [probe EXCEPT ![o] = "none"]

\* o takes r for true from now on.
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

\* Whether it is time for a probe: how often is up to the observer.
IsTime(o) == TRUE

\* A suspected subject is probed like any other one.  Its answer does not end the
\* suspicion, and silence adds nothing to it.  A probe without an answer goes on: if
\* another one took its place each time, it would never come to a suspicion.
Probe(o) ==
  /\ probe[o] = "none"
  /\ view[o].status # "dead"
  /\ IsTime(o)
  /\ probe' = [probe EXCEPT ![o] = "direct"]
  /\ Send({Ping(o, o)})
  /\ UNCHANGED <<subjectVars, view>>

\* No answer: others shall try.
AskOthers(o) ==
  /\ probe[o] = "direct"
  /\ TimeIsUp(o)
  /\ probe' = [probe EXCEPT ![o] = "indirect"]
  /\ Send({PingReq(p, o) : p \in Others(o)})
  /\ UNCHANGED <<subjectVars, view>>

\* Somebody has answered.
RcvAck(o, m) ==
  /\ BagIn(m, msgs)
  /\ \/ m.type = "Ack" /\ m.to = o /\ m.asker = o
     \/ m.type = "Relay" /\ m.asker = o
  /\ EndProbe(o)
  /\ Reply(m, {})
  /\ UNCHANGED <<subjectVars, view>>

\* o pings for somebody else.
Help(o, m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "PingReq" /\ m.to = o
  /\ Reply(m, {Ping(o, m.asker)})
  /\ UNCHANGED <<subjectVars, view, probe>>

\* And passes the answer on.
PassOn(o, m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Ack" /\ m.to = o /\ m.asker # o
  /\ Reply(m, {Relay(o, m.asker)})
  /\ UNCHANGED <<subjectVars, view, probe>>

-----------------------------------------------------------------------------
(* An observer changes its mind. *)

\* Whether o can be wrong: any time, unless a model says otherwise.
CanErr(o) == TRUE

\* Nobody has got an answer.
Suspect(o) ==
  /\ probe[o] = "indirect"
  /\ TimeIsUp(o)
  /\ up => CanErr(o)
  /\ view' = [view EXCEPT ![o].status = "suspect"]
  /\ EndProbe(o)
  /\ UNCHANGED <<subjectVars, msgs>>

\* Nobody has refuted the suspicion in time.
Expire(o) ==
  /\ view[o].status = "suspect"
  /\ Believe(o, [view[o] EXCEPT !.status = "dead"])
  /\ UNCHANGED <<subjectVars, msgs>>

\* o passes on what it knows.
Spread(o) ==
  /\ view[o] # First
  /\ Tell(view[o])
  /\ UNCHANGED <<subjectVars, view, probe>>

\* o hears what is new to it.
Hear(o, m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Gossip"
  /\ Newer(m.rumour, view[o])
  /\ Believe(o, m.rumour)
  /\ UNCHANGED <<subjectVars, msgs>>

-----------------------------------------------------------------------------
(* The subject. *)

Answer(m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Ping"
  /\ GetsThrough(m)
  /\ Reply(m, {Ack(m.from, m.asker)})
  /\ UNCHANGED <<subjectVars, view, probe>>

\* What the subject says of itself.
Own == [status |-> "alive", incarnation |-> incarnation]

\* It hears that it is suspect or dead, and knows better.
Refute(m) ==
  /\ BagIn(m, msgs)
  /\ m.type = "Gossip"
  /\ up
  /\ Newer(m.rumour, Own)
  /\ incarnation' = m.rumour.incarnation + 1
  /\ UNCHANGED <<up, view, probe, msgs>>

Announce ==
  /\ up
  /\ incarnation > 0
  /\ Tell(Own)
  /\ UNCHANGED <<subjectVars, view, probe>>

Crash ==
  /\ up
  /\ up' = FALSE
  /\ UNCHANGED <<incarnation, view, probe, msgs>>

\* Whether the subject comes back in incarnation i: as often as it likes, unless a
\* model says otherwise.
ComesBack(i) == TRUE

Restart(i) ==
  /\ ~ up
  /\ ComesBack(i)
  /\ up' = TRUE
  /\ incarnation' = i
  /\ UNCHANGED <<view, probe, msgs>>

-----------------------------------------------------------------------------
(* The network. *)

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

\* Somebody still says so.
IsRepeated(m) ==
  \/ \E o \in Observer : m = Gossip(view[o])
  \/ up /\ m = Gossip(Own)

HearOf(o) == \E m \in BagToSet(msgs) : IsRepeated(m) /\ Hear(o, m)
RefuteAny == \E m \in BagToSet(msgs) : IsRepeated(m) /\ Refute(m)

(***************************************************************************)
(* Observers go on probing.  While messages of an observer's probes are    *)
(* under way, one of them arrives or is lost some day; a single one may    *)
(* stay behind for as long as others move.  What is repeated again and     *)
(* again is heard, and what nobody repeats any more may be lost.           *)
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
(* Refinement: the variables of the problem are there by name. *)

M == INSTANCE Membership

MembershipSpec == M!Spec

-----------------------------------------------------------------------------
(* Safety. *)

\* Whatever an observer hears, and in whatever order, what it believes only
\* moves up.
OnlyUp == [][\A o \in Observer : view'[o] = view[o] \/ M!Newer(view'[o], view[o])]_vars

\* Nobody but the subject begins an incarnation.
NobodyAhead == \A o \in Observer : view[o].incarnation <= incarnation

\* Whoever declares the subject dead has suspected it in this incarnation, or
\* has heard it from somebody else.  And a rumour of a death begins with an
\* observer that believes it.
SuspectedFirst ==
  [][/\ \A o \in Observer :
          view'[o] # view[o] /\ view'[o].status = "dead"
            => \/ view[o] = [view'[o] EXCEPT !.status = "suspect"]
               \/ BagIn(Gossip(view'[o]), msgs)
     /\ \A m \in BagToSet(msgs') \ BagToSet(msgs) :
          m.type = "Gossip" /\ m.rumour.status = "dead"
            => \E o \in Observer : view'[o] = m.rumour]_vars

\* Where answers come in time, no live subject is suspected in its present
\* incarnation, not even by an observer whose pings do not reach it: others ping
\* for it.  Of an earlier incarnation that has crashed the worst may be thought.
NoFalseSuspicion ==
  Synchronous /\ Cut # Observer /\ up =>
    \A o \in Observer : view[o].incarnation = incarnation => view[o].status = "alive"

-----------------------------------------------------------------------------
(* Liveness. *)

\* After a crash for good, all know it some day, and agree.
Completeness ==
  <>[](~ up) => <>[](\A o, p \in Observer : view[o].status = "dead" /\ view[o] = view[p])

\* Each suspicion of a live subject costs it an incarnation.  Once there are no
\* more of them, all know that it is alive.
Accuracy ==
  <>[]up /\ <>[][FALSE]_incarnation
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
