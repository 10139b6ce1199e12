------------------------------ MODULE SwimGroup -----------------------------
(***************************************************************************)
(* SWIM for a whole group. Each member keeps a list of the members that it *)
(* knows, with the status that it believes each of them to have.           *)
(*                                                                         *)
(* A member probes one other member at a time, first with a direct ping    *)
(* and then through helpers. If no acknowledgement arrives, it suspects    *)
(* the target and later declares it dead. Every message carries some       *)
(* entries of its sender's list, which are called gossip. In this way the  *)
(* group learns which members have joined, have left or are suspected, and *)
(* a suspected member learns that it must start a new incarnation.         *)
(*                                                                         *)
(* Solves:  Membership, which describes what a group knows about one       *)
(*          member.  That member may be any founder (initial member). The  *)
(*          refinement requires that all other members are founders, never *)
(*          stop, and never forget a dead member.                          *)
(*                                                                         *)
(* Sources: A. Das, I. Gupta, A. Motivala, "SWIM: Scalable                 *)
(*          Weakly-consistent Infection-style Process Group Membership     *)
(*          Protocol", DSN 2002.                                           *)
(*                                                                         *)
(* Differs: as in SwimMembership, a member that was declared dead can      *)
(*          return with a new incarnation, and an acknowledgement alone    *)
(*          does not end a suspicion.  A timeout may fire at any moment,   *)
(*          and any part of a list may be omitted from a message.          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Member,                   \* all nodes that are ever in the group
  Founder,                  \* the members that know each other from the start
  Helpers,                  \* the number of helpers that a member asks to ping a target before it
                            \* suspects the target
  Numbers,                  \* probe numbers wrap around after this many probes
  Leap                      \* the largest amount by which a restart increases a member's
                            \* incarnation

ASSUME FoundersAreMembers == Founder \subseteq Member
ASSUME CountsArePositive == {Helpers, Numbers, Leap} \subseteq Nat \ {0}

Number == 0 .. Numbers - 1

Rumour == [status : {"alive", "suspect", "dead"}, incarnation : Nat]

IsList(l) == DOMAIN l \subseteq Member /\ \A s \in DOMAIN l : l[s] \in Rumour

\* Every message of a probe carries the probe's id, which names the member that
\* started the probe (the asker) and its target.  A member that helps with a
\* probe therefore needs to keep no state.
IsMessage(m) ==
  /\ m.type \in {"Ping", "PingReq", "Ack", "Goodbye"}
  /\ m.from \in Member /\ m.to \in Member \ {m.from}
  /\ IsList(m.gossip)
  /\ m.type # "Goodbye" => m.id \in [asker : Member, target : Member, number : Number]

-----------------------------------------------------------------------------
VARIABLES
  up,                       \* up[n]: whether n is running
  list,                     \* list[n][s]: the rumour that n believes about s, if n knows s.  The
                            \* entry list[n][n] survives a crash
  omitted,                  \* omitted[n]: the members that n leaves out of its gossip
  number,                   \* number[n]: the sequence number of n's last probe or join.  It
                            \* survives a crash
  probe,                    \* probe[n]: n's open probe, as a set with at most one element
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

\* The other members that n knows and does not believe to be dead.
Peers(n) == {s \in Known(n) \ {n} : list[n][s].status # "dead"}

Only(l, some) == [s \in some |-> l[s]]

Level == [alive |-> 1, suspect |-> 2, dead |-> 3]

\* Whether rumour r overrides rumour q.
Newer(r, q) ==
  \/ r.incarnation > q.incarnation
  \/ r.incarnation = q.incarnation /\ Level[r.status] > Level[q.status]

Refutation(r) == Alive(r.incarnation + 1)

\* The entry for s in n's list after n has received rumour r about s.
Believed(n, s, r) ==
  IF s \notin Known(n) THEN r
  ELSE IF ~ Newer(r, list[n][s]) THEN list[n][s]
  ELSE IF s = n THEN Refutation(r)
  ELSE r

Merged(n, gossip) ==
  [s \in Known(n) \cup DOMAIN gossip |->
     IF s \in DOMAIN gossip THEN Believed(n, s, gossip[s]) ELSE list[n][s]]

\* A message from member n. Its gossip is the membership list l, without the
\* members in omitted[n].
Msg(type, n, to, id, l) ==
  [type |-> type, from |-> n, to |-> to, id |-> id,
   gossip |-> Only(l, DOMAIN l \ omitted[n])]

\* A reply from n to message m.  Its gossip is n's list after n has merged the
\* gossip of m.  If m claims that n is suspect or dead, the reply therefore
\* already carries the refutation.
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

\* The members that n can still ask to help with probe p.
Candidates(n, p) ==
  IF Cardinality(p.helpers) < Helpers THEN Peers(n) \ (p.helpers \cup {p.target}) ELSE {}

\* Whether n must suspect the target when probe p fails.  Member n suspects the
\* target only if n still believes it to be alive in the incarnation that n
\* pinged.  A failed probe says nothing about an incarnation that started after
\* the ping.
Accuses(n, p) == p.target \in Known(n) /\ list[n][p.target] = Alive(p.incarnation)

IsAwaited(n, m) == m.id.number = number[n]

\* Member n starts a probe by pinging its peer t.
Probe(n, t) ==
  /\ probe[n] = {}
  /\ t \in Peers(n)
  /\ SendPing(n, t)
  /\ probe' = [probe EXCEPT ![n] =
                 {[target |-> t, incarnation |-> list[n][t].incarnation, helpers |-> {}]}]
  /\ UNCHANGED <<up, list, omitted>>

\* The probe has not been acknowledged yet, so n asks h to ping the target.
AskOther(n, h) ==
  /\ \E p \in probe[n] :
       /\ h \in Candidates(n, p)
       /\ probe' = [probe EXCEPT ![n] = {[p EXCEPT !.helpers = @ \cup {h}]}]
       /\ msgs' = msgs \cup {Msg("PingReq", n, h, Id(n, p.target, number[n]), list[n])}
  /\ UNCHANGED <<up, list, omitted, number>>

\* Member n pings the target on behalf of the member that asked for help.
\* Member n helps even if it believes the target or the asking member to be
\* suspect or dead.
Help(n, m) ==
  /\ Arrives("PingReq", n, m)
  /\ Receive(n, m, {Reply("Ping", n, m.id.target, m)})
  /\ UNCHANGED <<up, omitted, number, probe>>

\* Member n merges the gossip of a ping into its list, and acknowledges the
\* ping.
Answer(n, m) ==
  /\ Arrives("Ping", n, m)
  /\ Receive(n, m, {Reply("Ack", n, m.from, m)})
  /\ UNCHANGED <<up, omitted, number, probe>>

\* Member n relays an acknowledgement to the member that asked it for help.
PassOn(n, m) ==
  /\ Arrives("Ack", n, m)
  /\ m.id.asker # n
  /\ Receive(n, m, {Reply("Ack", n, m.id.asker, m)})
  /\ UNCHANGED <<up, omitted, number, probe>>

\* An acknowledgement ends the probe that it belongs to.  If it belongs to an
\* earlier probe, only its gossip is used.
\* If nothing changes: the probe is over, and the gossip has no news for n.
RcvAck(n, m) ==
  /\ Arrives("Ack", n, m)
  /\ m.id.asker = n
  /\ Receive(n, m, {})
  \* THEN: The acknowledgement ends the latest probe of n, unless that has already ended.
  \* ELSE: The acknowledgement belongs to an earlier probe, so n uses only its gossip.
  /\ probe' = [probe EXCEPT ![n] = IF IsAwaited(n, m) THEN {} ELSE @]
  /\ UNCHANGED <<up, omitted, number>>

\* The probe times out with no helper left to ask, so n suspects the target.
Suspect(n) ==
  /\ \E p \in probe[n] :
       /\ Candidates(n, p) = {}
       \* THEN: The probe times out with no helper left to ask, so n suspects the target.
       \* ELSE: The probe times out, but n does not change what it believes about the target.
       /\ list' = IF Accuses(n, p) THEN [list EXCEPT ![n][p.target].status = "suspect"] ELSE list
  /\ probe' = [probe EXCEPT ![n] = {}]
  /\ UNCHANGED <<up, omitted, number, msgs>>

-----------------------------------------------------------------------------
(* A member maintains its list. *)

Believes(n, s, status) == s \in Known(n) /\ list[n][s].status = status

\* The suspicion of s was not refuted in time, so n declares s dead.
Expire(n, s) ==
  /\ Believes(n, s, "suspect")
  /\ list' = [list EXCEPT ![n][s].status = "dead"]
  /\ UNCHANGED <<up, omitted, number, probe, msgs>>

\* Member n removes the dead member s from its list.
Forget(n, s) ==
  /\ Believes(n, s, "dead")
  /\ list' = [list EXCEPT ![n] = Only(@, Known(n) \ {s})]
  /\ UNCHANGED <<up, omitted, number, probe, msgs>>

\* Member n stops mentioning s in its gossip.
\* A real message has space for only a few rumours.  The actions Omit and
\* Include change which rumours a member sends.  They allow any policy, such as
\* preferring the rumours that were sent least often.
Omit(n, s) ==
  /\ up[n]
  /\ s \notin omitted[n]
  /\ omitted' = [omitted EXCEPT ![n] = @ \cup {s}]
  /\ UNCHANGED <<up, list, number, probe, msgs>>

\* Member n mentions s in its gossip again.
Include(n, s) ==
  /\ s \in omitted[n]
  /\ omitted' = [omitted EXCEPT ![n] = @ \ {s}]
  /\ UNCHANGED <<up, list, number, probe, msgs>>

-----------------------------------------------------------------------------
(* Members join, leave, crash and restart. *)

\* Member n joins by pinging a member t. Either n does not know t, or n believes
\* t to be dead. The ping and its acknowledgement carry gossip, from which the
\* two members learn about each other. A partitioned group reunites through such
\* pings to members that are believed dead.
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

\* Member n leaves the group.  It tells one peer t to treat it as dead, and
\* stops.  The other members learn of this through gossip.
Leave(n, t) ==
  /\ t \in Peers(n)
  /\ Stop(n)
  /\ msgs' = msgs \cup {Goodbye(n, t)}
  /\ UNCHANGED number

\* Member n learns that the sender has left the group.
\* If nothing changes: the message has no news for n.
RcvGoodbye(n, m) ==
  /\ Arrives("Goodbye", n, m)
  /\ Receive(n, m, {})
  /\ UNCHANGED <<up, omitted, number, probe>>

\* Member n crashes, and forgets all other members.
Crash(n) ==
  /\ up[n]
  /\ Stop(n)
  /\ UNCHANGED <<number, msgs>>

Later(n) == Incarnation(n) + 1 .. Incarnation(n) + Leap

\* Member n restarts in a later incarnation.
Restart(n, i) ==
  /\ ~ up[n]
  /\ up' = [up EXCEPT ![n] = TRUE]
  /\ list' = [list EXCEPT ![n][n] = Alive(i)]
  /\ UNCHANGED <<omitted, number, probe, msgs>>

-----------------------------------------------------------------------------
(* The network. *)

\* The network loses the message.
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

\* Whether n must ping t from time to time.  A running member must ping all
\* others, including unknown members and those that it believes to be dead.
HasTurn(n, t) == up[n]

Pings(n, t) == \E m \in msgs' \ msgs : m.type = "Ping" /\ m.id.asker = n /\ m.from = n /\ m.to = t

\* In this step, member t receives a ping from member n. If n has an entry for
\* member s, the ping carries that entry.
Tells(n, t, s) ==
  \E m \in msgs \ msgs' :
    /\ m.from = n
    /\ s \in Known(n) => s \in DOMAIN m.gossip
    /\ Answer(t, m)

(***************************************************************************)
(* Every suspicion eventually expires unless it is refuted.  From some     *)
(* point on, no running member removes a dead member from its list.        *)
(*                                                                         *)
(* There are two more conditions.  First, every running member pings every *)
(* other member infinitely often.  Second, each entry of a running         *)
(* member's list reaches every running member infinitely often.  These two *)
(* conditions are written as []<> formulas, because strong fairness for    *)
(* each such step would give TLC too many conditions to check.             *)
(***************************************************************************)
Fairness ==
  /\ \A n, s \in Member : WF_vars(Expire(n, s))
  /\ <>[][\A n \in Member : up'[n] => Known(n) \subseteq Known(n)']_vars
  /\ \/ <>[](\A n \in Member : ~ up[n])
     \/ \A n \in Member : \A t \in Member \ {n} :
          /\ []<><<HasTurn(n, t) => Pings(n, t)>>_vars
          /\ \A s \in Member : []<><<HasTurn(n, t) /\ up[t] => Tells(n, t, s)>>_vars

Spec == Init /\ [][Next]_vars /\ Fairness

\* An assumption about the network that no member can check: when a member
\* reuses a probe number, no message of its earlier probe with that number is
\* still in flight.
NumberIsFree(n) == \A m \in OfAsker(n) : m.id.number # NextNumber(n)

NumbersSuffice == [][\A n, t \in Member : Probe(n, t) \/ Join(n, t) => NumberIsFree(n)]_vars

-----------------------------------------------------------------------------
(* Safety. *)

\* No list or message says that a member is in a higher incarnation than that
\* member has actually reached.
NobodyAhead ==
  \A l \in {list[n] : n \in Member} \cup {m.gossip : m \in msgs} :
    \A s \in DOMAIN l : l[s].incarnation <= Incarnation(s)

\* A second, independent definition of the order of rumours, so that the
\* properties can detect a mistake in Newer.
Height(r) ==
  3 * r.incarnation + (CASE r.status = "alive" -> 0 [] r.status = "suspect" -> 1 [] OTHER -> 2)

\* An entry in a member's list is only ever replaced by a newer rumour.  A
\* running member removes only dead members from its list.
OnlyUp ==
  [][\A n \in Member : \A s \in Known(n) :
       IF s \in Known(n)' THEN Height(list'[n][s]) >= Height(list[n][s])
       ELSE up'[n] => list[n][s].status = "dead"]_vars

\* The messages for n that this step removes from the network.
Taken(n) == {m \in msgs \ msgs' : m.to = n}

\* Whether member n, in this step, gives up probing incarnation i of member s.
\* Before it gives up, n must have asked the required number of helpers, or all
\* available helpers if there are fewer.
ProbeFails(n, s, i) ==
  \E p \in probe[n] :
    /\ p.target = s /\ p.incarnation = i /\ probe'[n] = {}
    /\ Cardinality(p.helpers) < Helpers => Peers(n) \subseteq p.helpers \cup {s}

\* A member n changes its entry for another member s for only three reasons.
\* First, n may adopt a rumour that it has received.  Second, n may mark s as
\* suspect because a probe has failed.  Third, n may mark an incarnation of s as
\* dead because a suspicion of that incarnation has expired.
BelievedForReason ==
  [][\A n \in Member : \A s \in Known(n)' \ {n} :
       LET r == list'[n][s]
       IN  \/ s \in Known(n) /\ list[n][s] = r
           \/ \E m \in Taken(n) : s \in DOMAIN m.gossip /\ m.gossip[s] = r
           \/ r.status = "suspect" /\ ProbeFails(n, s, r.incarnation)
           \/ /\ r.status = "dead" /\ s \in Known(n)
              /\ list[n][s] = [r EXCEPT !.status = "suspect"]]_vars

\* If a probe ends and its target is still believed alive in the same
\* incarnation, then an acknowledgement of that very probe has arrived.
PassedByAnswer ==
  [][\A n \in Member : \A p \in probe[n] :
       probe'[n] = {} /\ p.target \in Known(n)' /\ list'[n][p.target] = Alive(p.incarnation)
         => \E m \in Taken(n) : m.type = "Ack" /\ m.id = Id(n, p.target, number[n])]_vars

-----------------------------------------------------------------------------
(* Liveness. *)

\* Every running member can always make progress. This invariant is needed
\* because the liveness properties Completeness and Convergence cannot detect a
\* stuck member. The formula Fairness requires pings and acknowledgements to
\* happen even when their actions are not enabled. A run with a stuck member
\* therefore counts as unfair, and TLC ignores that run when it checks liveness.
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

\* Suppose that from some point on, no member stops or restarts. Then eventually
\* every other member either lists each stopped member as dead or does not list
\* it at all.
Completeness == <>[][up' = up]_vars => <>[]StoppedAreOut

\* Suppose that from some point on, no member stops, restarts or changes its
\* incarnation. Then every member's list eventually becomes correct and stays
\* correct. Incarnations stop changing when running members are no longer
\* suspected.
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
