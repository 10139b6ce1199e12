------------------------------ MODULE SwimGroup -----------------------------
(***************************************************************************)
(* SWIM for a whole group: each member keeps a list of the members, and of *)
(* what it believes about each of them.                                    *)
(*                                                                         *)
(* A member probes one other member at a time: with a ping, and then with  *)
(* the help of others.  Without an answer it suspects the target, and      *)
(* later declares it dead.  Every message carries gossip, a part of its    *)
(* sender's list.  So the group learns who has joined, has left or is      *)
(* suspected, and a suspected member learns that it has to begin a new     *)
(* incarnation.                                                            *)
(*                                                                         *)
(* Solves: Membership, for each founder, as long as the other members are  *)
(* founders that neither stop nor forget.                                  *)
(*                                                                         *)
(* Sources: A. Das, I. Gupta, A. Motivala, "SWIM: Scalable Weakly-         *)
(* consistent Infection-style Process Group Membership Protocol", DSN      *)
(* 2002; "Think Distributed Systems", chapter 3.                           *)
(*                                                                         *)
(* Differs: as in SwimMembership, a new incarnation replaces a death, and  *)
(* an answer alone does not end a suspicion.  A timeout may fire at any    *)
(* moment, and any part of a list may be left out of a message.            *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Member,                   \* all that are in the group at some time
  Founder,                  \* those that know each other from the start
  Helpers,                  \* how many members are asked before a suspicion
  Numbers,                  \* after how many probes their numbers repeat
  Leap                      \* how many incarnations a restart can go forward

ASSUME FoundersAreMembers == Founder \subseteq Member
ASSUME CountsArePositive == {Helpers, Numbers, Leap} \subseteq Nat \ {0}

Number == 0 .. Numbers - 1

Rumour == [status : {"alive", "suspect", "dead"}, incarnation : Nat]

IsList(l) == DOMAIN l \subseteq Member /\ \A s \in DOMAIN l : l[s] \in Rumour

\* All messages of a probe have its id, so a helper has nothing to remember.
IsMessage(m) ==
  /\ m.type \in {"Ping", "PingReq", "Ack", "Goodbye"}
  /\ m.from \in Member /\ m.to \in Member \ {m.from}
  /\ IsList(m.gossip)
  /\ m.type # "Goodbye" => m.id \in [asker : Member, target : Member, number : Number]

-----------------------------------------------------------------------------
VARIABLES
  up,                       \* up[n]: whether n runs
  list,                     \* list[n][s]: what n believes of s, if it knows s.
                            \* Its own entry survives a crash
  omitted,                  \* omitted[n]: of whom n does not gossip at present
  number,                   \* number[n]: that of n's last probe or join.  It
                            \* survives a crash
  probe,                    \* probe[n]: the probe that n has open, as a set of
                            \* at most one
  msgs                      \* the messages in flight.  Each arrives at most once,
                            \* in any order

vars == <<up, list, omitted, number, probe, msgs>>

TypeOK ==
  /\ up \in [Member -> BOOLEAN]
  /\ \A n \in Member : IsList(list[n])
  /\ omitted \in [Member -> SUBSET Member]
  /\ number \in [Member -> Number]
  /\ \A n \in Member : \A p \in probe[n] :
       /\ probe[n] = {p}
       /\ p \in [target : Member, incarnation : Nat, helpers : SUBSET Member]
  /\ \A m \in msgs : IsMessage(m)

Alive(i) == [status |-> "alive", incarnation |-> i]

Init ==
  /\ up = [n \in Member |-> TRUE]
  /\ list = [n \in Member |-> [s \in (IF n \in Founder THEN Founder ELSE {n}) |-> Alive(0)]]
  /\ omitted = [n \in Member |-> {}]
  /\ number = [n \in Member |-> 0]
  /\ probe = [n \in Member |-> {}]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Lists and gossip. *)

Known(n)       == DOMAIN list[n]
Incarnation(n) == list[n][n].incarnation

\* The others that are in the group, as n sees it.
Peers(n) == {s \in Known(n) \ {n} : list[n][s].status # "dead"}

Only(l, some) == [s \in some |-> l[s]]

Level == [alive |-> 1, suspect |-> 2, dead |-> 3]

\* Whether r takes the place of q.
Newer(r, q) ==
  \/ r.incarnation > q.incarnation
  \/ r.incarnation = q.incarnation /\ Level[r.status] > Level[q.status]

Refutation(r) == Alive(r.incarnation + 1)

\* What n believes of s when it has heard r.
Believed(n, s, r) ==
  IF s \notin Known(n) THEN r
  ELSE IF ~ Newer(r, list[n][s]) THEN list[n][s]
  ELSE IF s = n THEN Refutation(r)
  ELSE r

Merged(n, gossip) ==
  [s \in Known(n) \cup DOMAIN gossip |->
     IF s \in DOMAIN gossip THEN Believed(n, s, gossip[s]) ELSE list[n][s]]

\* A message of n, whose list is l.
Msg(type, n, to, id, l) ==
  [type |-> type, from |-> n, to |-> to, id |-> id,
   gossip |-> Only(l, DOMAIN l \ omitted[n])]

\* An answer has the merged list, and so the refutation of what its request said.
Reply(type, n, to, m) == Msg(type, n, to, m.id, Merged(n, m.gossip))

Arrives(type, n, m) == m \in msgs /\ m.type = type /\ m.to = n /\ up[n]

Receive(n, m, replies) ==
  /\ list' = [list EXCEPT ![n] = Merged(n, m.gossip)]
  /\ msgs' = (msgs \ {m}) \cup replies

-----------------------------------------------------------------------------
(* Probes. *)

Id(n, t, k) == [asker |-> n, target |-> t, number |-> k]

OfAsker(n) == {m \in msgs : m.type # "Goodbye" /\ m.id.asker = n}

NextNumber(n) == (number[n] + 1) % Numbers

SendPing(n, t) ==
  /\ number' = [number EXCEPT ![n] = NextNumber(n)]
  /\ msgs' = msgs \cup {Msg("Ping", n, t, Id(n, t, NextNumber(n)), list[n])}

\* Whom n can still ask for help with p.
Candidates(n, p) ==
  IF Cardinality(p.helpers) < Helpers THEN Peers(n) \ (p.helpers \cup {p.target}) ELSE {}

\* Silence says nothing about an incarnation that began after the ping.
Accuses(n, p) == p.target \in Known(n) /\ list[n][p.target] = Alive(p.incarnation)

IsAwaited(n, m) == m.id.number = number[n]

Probe(n, t) ==
  /\ probe[n] = {}
  /\ t \in Peers(n)
  /\ SendPing(n, t)
  /\ probe' = [probe EXCEPT ![n] =
                 {[target |-> t, incarnation |-> list[n][t].incarnation, helpers |-> {}]}]
  /\ UNCHANGED <<up, list, omitted>>

\* No answer so far: h shall try.
AskOther(n, h) ==
  /\ \E p \in probe[n] :
       /\ h \in Candidates(n, p)
       /\ probe' = [probe EXCEPT ![n] = {[p EXCEPT !.helpers = @ \cup {h}]}]
       /\ msgs' = msgs \cup {Msg("PingReq", n, h, Id(n, p.target, number[n]), list[n])}
  /\ UNCHANGED <<up, list, omitted, number>>

\* n helps whatever it believes of the asker and of the target.
Help(n, m) ==
  /\ Arrives("PingReq", n, m)
  /\ Receive(n, m, {Reply("Ping", n, m.id.target, m)})
  /\ UNCHANGED <<up, omitted, number, probe>>

Answer(n, m) ==
  /\ Arrives("Ping", n, m)
  /\ Receive(n, m, {Reply("Ack", n, m.from, m)})
  /\ UNCHANGED <<up, omitted, number, probe>>

PassOn(n, m) ==
  /\ Arrives("Ack", n, m)
  /\ m.id.asker # n
  /\ Receive(n, m, {Reply("Ack", n, m.id.asker, m)})
  /\ UNCHANGED <<up, omitted, number, probe>>

\* Of an answer to an earlier probe, only the gossip counts.
RcvAck(n, m) ==
  /\ Arrives("Ack", n, m)
  /\ m.id.asker = n
  /\ Receive(n, m, {})
  /\ probe' = [probe EXCEPT ![n] = IF IsAwaited(n, m) THEN {} ELSE @]
  /\ UNCHANGED <<up, omitted, number>>

\* Nobody has got an answer in time.
Suspect(n) ==
  /\ \E p \in probe[n] :
       /\ Candidates(n, p) = {}
       /\ list' = IF Accuses(n, p) THEN [list EXCEPT ![n][p.target].status = "suspect"] ELSE list
  /\ probe' = [probe EXCEPT ![n] = {}]
  /\ UNCHANGED <<up, omitted, number, msgs>>

-----------------------------------------------------------------------------
(* A member keeps its list. *)

Believes(n, s, status) == s \in Known(n) /\ list[n][s].status = status

\* No refutation has come in time.
Expire(n, s) ==
  /\ Believes(n, s, "suspect")
  /\ list' = [list EXCEPT ![n][s].status = "dead"]
  /\ UNCHANGED <<up, omitted, number, probe, msgs>>

Forget(n, s) ==
  /\ Believes(n, s, "dead")
  /\ list' = [list EXCEPT ![n] = Only(@, Known(n) \ {s})]
  /\ UNCHANGED <<up, omitted, number, probe, msgs>>

\* A message has room for few rumours.  These two actions allow every way to
\* choose them, such as those that were told least often.
Omit(n, s) ==
  /\ up[n]
  /\ s \notin omitted[n]
  /\ omitted' = [omitted EXCEPT ![n] = @ \cup {s}]
  /\ UNCHANGED <<up, list, number, probe, msgs>>

Include(n, s) ==
  /\ s \in omitted[n]
  /\ omitted' = [omitted EXCEPT ![n] = @ \ {s}]
  /\ UNCHANGED <<up, list, number, probe, msgs>>

-----------------------------------------------------------------------------
(* Members come and go. *)

\* n pings a contact that is not in its group, and the gossip introduces them to
\* each other.  The contact may be one that n believes dead: that is how the parts
\* of a group find together again.
Join(n, t) ==
  /\ up[n]
  /\ probe[n] = {}
  /\ t \notin Peers(n) \cup {n}
  /\ SendPing(n, t)
  /\ UNCHANGED <<up, list, omitted, probe>>

Stop(n) ==
  /\ up' = [up EXCEPT ![n] = FALSE]
  /\ list' = [list EXCEPT ![n] = Only(@, {n})]
  /\ omitted' = [omitted EXCEPT ![n] = {}]
  /\ probe' = [probe EXCEPT ![n] = {}]

Goodbye(n, t) ==
  [type |-> "Goodbye", from |-> n, to |-> t,
   gossip |-> [s \in {n} |-> [status |-> "dead", incarnation |-> Incarnation(n)]]]

\* n tells one member of its own death, and gossip tells the others.
Leave(n, t) ==
  /\ t \in Peers(n)
  /\ Stop(n)
  /\ msgs' = msgs \cup {Goodbye(n, t)}
  /\ UNCHANGED number

RcvGoodbye(n, m) ==
  /\ Arrives("Goodbye", n, m)
  /\ Receive(n, m, {})
  /\ UNCHANGED <<up, omitted, number, probe>>

Crash(n) ==
  /\ up[n]
  /\ Stop(n)
  /\ UNCHANGED <<number, msgs>>

Later(n) == Incarnation(n) + 1 .. Incarnation(n) + Leap

Restart(n, i) ==
  /\ ~ up[n]
  /\ up' = [up EXCEPT ![n] = TRUE]
  /\ list' = [list EXCEPT ![n][n] = Alive(i)]
  /\ UNCHANGED <<omitted, number, probe, msgs>>

-----------------------------------------------------------------------------
(* The network. *)

LoseMessage(m) ==
  /\ m \in msgs
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<up, list, omitted, number, probe>>

-----------------------------------------------------------------------------
Next ==
  \/ \E n, s \in Member :
       \/ Probe(n, s) \/ AskOther(n, s) \/ Expire(n, s) \/ Forget(n, s)
       \/ Omit(n, s) \/ Include(n, s) \/ Join(n, s) \/ Leave(n, s)
  \/ \E n \in Member :
       \/ Suspect(n) \/ Crash(n)
       \/ \E i \in Later(n) : Restart(n, i)
       \/ \E m \in msgs :
            Help(n, m) \/ Answer(n, m) \/ PassOn(n, m) \/ RcvAck(n, m) \/ RcvGoodbye(n, m)
  \/ \E m \in msgs : LoseMessage(m)

\* Whether n has to ping t from time to time: also a stranger, and also the dead.
HasTurn(n, t) == up[n]

Pings(n, t) == \E m \in msgs' \ msgs : m.type = "Ping" /\ m.id.asker = n /\ m.from = n /\ m.to = t

\* A ping of n reaches t, with what n knows of s.
Tells(n, t, s) ==
  \E m \in msgs \ msgs' :
    /\ m.from = n
    /\ s \in Known(n) => s \in DOMAIN m.gossip
    /\ Answer(t, m)

(***************************************************************************)
(* Suspicions run out, and members do not forget without end.  While any   *)
(* member runs, each one that does pings each other one again and again,   *)
(* and each of its rumours gets through now and then.  Strong fairness of  *)
(* each such step would be too many conditions for TLC.                    *)
(***************************************************************************)
Fairness ==
  /\ \A n, s \in Member : WF_vars(Expire(n, s))
  /\ <>[][\A n \in Member : up'[n] => Known(n) \subseteq Known(n)']_vars
  /\ \/ <>[](\A n \in Member : ~ up[n])
     \/ \A n \in Member : \A t \in Member \ {n} :
          /\ []<><<HasTurn(n, t) => Pings(n, t)>>_vars
          /\ \A s \in Member : []<><<HasTurn(n, t) /\ up[t] => Tells(n, t, s)>>_vars

Spec == Init /\ [][Next]_vars /\ Fairness

\* An assumption about the network, which no member can check: a message does not
\* stay in flight until its number is used again.
NumberIsFree(n) == \A m \in OfAsker(n) : m.id.number # NextNumber(n)

NumbersSuffice == [][\A n, t \in Member : Probe(n, t) \/ Join(n, t) => NumberIsFree(n)]_vars

-----------------------------------------------------------------------------
(* Safety. *)

\* Nobody but a member itself begins one of its incarnations.
NobodyAhead ==
  \A l \in {list[n] : n \in Member} \cup {m.gossip : m \in msgs} :
    \A s \in DOMAIN l : l[s].incarnation <= Incarnation(s)

\* The order of rumours once more, so that a mistake in Newer does not hide itself.
Height(r) ==
  3 * r.incarnation + (CASE r.status = "alive" -> 0 [] r.status = "suspect" -> 1 [] OTHER -> 2)

\* An entry only moves up, and a running member drops none but the dead.
OnlyUp ==
  [][\A n \in Member : \A s \in Known(n) :
       IF s \in Known(n)' THEN Height(list'[n][s]) >= Height(list[n][s])
       ELSE up'[n] => list[n][s].status = "dead"]_vars

\* The messages for n that this step takes from the network.
Taken(n) == {m \in msgs \ msgs' : m.to = n}

\* Whether n gives up a probe of s in incarnation i, and has asked enough others.
ProbeFails(n, s, i) ==
  \E p \in probe[n] :
    /\ p.target = s /\ p.incarnation = i /\ probe'[n] = {}
    /\ Cardinality(p.helpers) < Helpers => Peers(n) \subseteq p.helpers \cup {s}

\* What a member believes of another one it has heard, unless it is a suspicion
\* after a failed probe, or a death after a suspicion, in the same incarnation.
BelievedForReason ==
  [][\A n \in Member : \A s \in Known(n)' \ {n} :
       LET r == list'[n][s]
       IN  \/ s \in Known(n) /\ list[n][s] = r
           \/ \E m \in Taken(n) : s \in DOMAIN m.gossip /\ m.gossip[s] = r
           \/ r.status = "suspect" /\ ProbeFails(n, s, r.incarnation)
           \/ /\ r.status = "dead" /\ s \in Known(n)
              /\ list[n][s] = [r EXCEPT !.status = "suspect"]]_vars

\* A target passes a probe only by an answer to this very probe.
PassedByAnswer ==
  [][\A n \in Member : \A p \in probe[n] :
       probe'[n] = {} /\ p.target \in Known(n)' /\ list'[n][p.target] = Alive(p.incarnation)
         => \E m \in Taken(n) : m.type = "Ack" /\ m.id = Id(n, p.target, number[n])]_vars

-----------------------------------------------------------------------------
(* Liveness. *)

\* Fairness demands pings and answers whether or not they are enabled.  So a run in
\* which a member is stuck is not fair, and the two properties below miss it.
NobodyStuck ==
  \A n \in {s \in Member : up[s]} :
    /\ IF probe[n] = {} THEN \A t \in Member \ {n} : ENABLED (Probe(n, t) \/ Join(n, t))
       ELSE ENABLED ((Suspect(n) /\ probe'[n] = {}) \/ \E h \in Member : AskOther(n, h))
    /\ \A s \in omitted[n] : ENABLED (Include(n, s) /\ s \notin omitted'[n])
    /\ \A m \in msgs : m.to = n =>
         ENABLED (Help(n, m) \/ Answer(n, m) \/ PassOn(n, m) \/ RcvAck(n, m) \/ RcvGoodbye(n, m))

StoppedAreOut == \A n \in Member : \A s \in Peers(n) : up[s]

RunningAreIn ==
  \A n, s \in Member : up[n] /\ up[s] => s \in Known(n) /\ list[n][s] = Alive(Incarnation(s))

\* Once nobody comes or goes, those that are gone drop out of every group.
Completeness == <>[][up' = up]_vars => <>[]StoppedAreOut

\* Once no running member is suspected any more either, every list is right.
Convergence ==
  <>[][up' = up /\ \A n \in Member : Incarnation(n)' = Incarnation(n)]_vars
    => <>[](StoppedAreOut /\ RunningAreIn)

THEOREM Spec /\ NumbersSuffice =>
                /\ []TypeOK
                /\ []NobodyAhead
                /\ OnlyUp
                /\ BelievedForReason
                /\ PassedByAnswer
                /\ []NobodyStuck
                /\ Completeness
                /\ Convergence
=============================================================================
