----------------------------- MODULE MCSwimGroup ----------------------------
(***************************************************************************)
(* Models of SwimGroup, and the probes.  The bounds keep a member from     *)
(* beginning something; all that has begun can end.  So liveness can be    *)
(* checked where Numbers is so small that MaxEvents is never reached.      *)
(***************************************************************************)
EXTENDS SwimGroup, TLC

CONSTANTS
  MaxIncarnation,           \* the last incarnation of a member
  MaxOpen,                  \* how many probes and joins are under way at a time
  MaxOmitted,               \* how many rumours are omitted at a time
  MaxEvents,                \* the bound of Events
  Fragile,                  \* the members that may crash or leave
  Lossy,                    \* the members between which messages get lost
  Late,                     \* whether a timeout can overtake a message
  Forgetful                 \* whether members forget the dead

RECURSIVE EventsOf(_)
EventsOf(some) ==
  IF some = {} THEN 0
  ELSE LET n == CHOOSE s \in some : TRUE
       IN  number[n] + Incarnation(n) + (IF up[n] THEN 0 ELSE 1) + Cardinality(omitted[n])
             + EventsOf(some \ {n})

\* The probes, joins, stops and refutations so far, and the present omissions.
Events == EventsOf(Member)

OpenIds(n) == {Id(n, p.target, number[n]) : p \in probe[n]}

UnderWay == UNION {OpenIds(n) \cup {m.id : m \in OfAsker(n)} : n \in Member}

\* All models keep the assumption NumbersSuffice.
MayPing(n) == Cardinality(UnderWay) < MaxOpen /\ Events < MaxEvents /\ NumberIsFree(n)

MayStop(n) == n \in Fragile /\ Events < MaxEvents

TimeIsUp(n) == ~ Late => \A m \in OfAsker(n) : m.id \notin OpenIds(n)

\* A running member in its last incarnation could not refute a suspicion.
MustPass(n) == \E p \in probe[n] : up[p.target] /\ p.incarnation >= MaxIncarnation

MayLose(m) ==
  up[m.to] => /\ {m.from, m.to} \subseteq Lossy
              /\ m.type # "Goodbye" => ~ (MustPass(m.id.asker) /\ m.id \in OpenIds(m.id.asker))

MayOmit ==
  /\ Cardinality(UNION {{n} \X omitted[n] : n \in Member}) < MaxOmitted
  /\ Events < MaxEvents

MCProbe(n, t)    == MayPing(n) /\ Probe(n, t)
MCJoin(n, t)     == MayPing(n) /\ Join(n, t)
MCAskOther(n, h) == TimeIsUp(n) /\ AskOther(n, h)
MCSuspect(n)     == TimeIsUp(n) /\ ~ MustPass(n) /\ Suspect(n)
MCForget(n, s)   == Forgetful /\ Forget(n, s)
MCOmit(n, s)     == MayOmit /\ Omit(n, s)
MCLeave(n, t)    == MayStop(n) /\ Leave(n, t)
MCCrash(n)       == MayStop(n) /\ Crash(n)
MCRestart(n, i)  == i <= MaxIncarnation /\ Restart(n, i)
MCLoseMessage(m) == MayLose(m) /\ LoseMessage(m)

MCNext ==
  \/ \E n, s \in Member :
       \/ MCProbe(n, s) \/ MCAskOther(n, s) \/ Expire(n, s) \/ MCForget(n, s)
       \/ MCOmit(n, s) \/ Include(n, s) \/ MCJoin(n, s) \/ MCLeave(n, s)
  \/ \E n \in Member :
       \/ MCSuspect(n) \/ MCCrash(n)
       \/ \E i \in Later(n) : MCRestart(n, i)
       \/ \E m \in msgs :
            Help(n, m) \/ Answer(n, m) \/ PassOn(n, m) \/ RcvAck(n, m) \/ RcvGoodbye(n, m)
  \/ \E m \in msgs : MCLoseMessage(m)

MCSpec == Init /\ [][MCNext]_vars /\ Fairness

FewInFlight == Cardinality(msgs) <= 2

Symmetry == Permutations(Founder)

-----------------------------------------------------------------------------
\* What helpers are for: if answers come in time, one bad link causes no suspicion.
NoFalseSuspicion == \A n \in Member : \A s \in Known(n) : list[n][s].status = "alive"

\* The problem has one subject, and observers that never lose what they know.
Subject == CHOOSE s \in Fragile : TRUE

M == INSTANCE Membership WITH
       Observer <- Member \ {Subject}, up <- up[Subject], incarnation <- Incarnation(Subject),
       view <- [o \in Member \ {Subject} |-> list[o][Subject]]

MembershipSpec == M!Spec

-----------------------------------------------------------------------------
(* Probes: each must be violated, by the shortest run in which this happens. *)

\* An answer comes through a helper.
NeverHelped == \A m \in msgs : m.type = "Ack" => m.from = m.id.target

\* The answer to an earlier probe is in flight during the next one.
NeverOldAck ==
  \A n \in Member : \A m \in OfAsker(n) : m.type = "Ack" /\ probe[n] # {} => IsAwaited(n, m)

\* A founder learns of a new member from somebody else.
NeverIntroduced ==
  [][\A n \in Founder : \A m \in Taken(n) : Known(n)' \subseteq Known(n) \cup {m.from}]_vars

\* Two running members believe each other dead.
NeverSplit == ~ \E n, s \in Member : Believes(n, s, "dead") /\ Believes(s, n, "dead")

\* Old gossip brings back a member that has stopped and was forgotten.
NeverRevived ==
  [][\A n, s \in Founder :
       Incarnation(n) = 0 /\ ~ up[s] /\ s \notin Known(n) => s \notin Peers(n)']_vars
=============================================================================
