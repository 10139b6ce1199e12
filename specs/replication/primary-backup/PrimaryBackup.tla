--------------------------- MODULE PrimaryBackup ----------------------------
(***************************************************************************)
(* Primary-backup replication: one node, the primary, appends client       *)
(* requests to its log, and the other nodes copy that log.  A synchronous  *)
(* primary answers a request when all its backups have it.  An             *)
(* asynchronous primary answers immediately.                               *)
(*                                                                         *)
(* An external authority decides which node is the primary and which nodes *)
(* are its backups.  Each such decision starts a new epoch.  The authority *)
(* may replace a primary that is still running.  Once the new primary has  *)
(* adopted the new epoch, it confirms no entries of older epochs.  So if   *)
(* the old primary is synchronous, it cannot get a new request confirmed.  *)
(* Later the old primary truncates its log, catches up, and becomes a      *)
(* backup.                                                                 *)
(*                                                                         *)
(* Source:  W. Lin, M. Yang, L. Zhang and L. Zhou, "PacificA: Replication  *)
(*          in Log-Based Distributed Storage Systems", MSR-TR-2008-25.     *)
(*          PacificA protects reads with a lease.  In this spec, reads go  *)
(*          through the log.                                               *)
(*                                                                         *)
(* Time:    the authority may remove any node at any moment, so no         *)
(*          property depends on timing.                                    *)
(*                                                                         *)
(* Left out: the consensus protocol that keeps the authority available,    *)
(*           how a client finds the primary, and sending only part of the  *)
(*           log.                                                          *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
  Node,                     \* the nodes
  First,                    \* the initial primary; all other nodes are its backups
  Value,                    \* the values that clients can write
  Synchronous               \* whether the primary waits for its backups before it answers

\* The value of the register before the first write, and the answer to a write.
Nil == 0

\* The value of acked[n][b] while n has no confirmation from b in this epoch.
Unknown == -1

ASSUME First \in Node /\ Value \subseteq Nat \ {Nil} /\ Synchronous \in BOOLEAN

IsView(v) ==
  /\ v \in [epoch : Nat, primary : Node, backups : SUBSET Node]
  /\ v.primary \notin v.backups

\* A log entry is a request together with the epoch in which it arrived.  A read
\* has the value Nil.
Entry == [epoch : Nat, value : Value \cup {Nil}]

IsMessage(m) ==
  CASE m.type = "NewView" -> m.to \in Node /\ IsView(m.view)
    [] m.type = "Entries" -> {m.from, m.to} \subseteq Node /\ IsView(m.view) /\ m.log \in Seq(Entry)
    [] OTHER -> m \in      [type : {"Ack"}, from : Node, to : Node, epoch : Nat, length : Nat]
                      \cup [type : {"Join"}, from : Node, node : Node, epoch : Nat]

-----------------------------------------------------------------------------
VARIABLES
  view,                     \* the view (epoch, primary and backups) that the authority has issued
                            \* last
  known,                    \* known[n]: the newest view that n has received
  log,                      \* log[n]: the log of n
  commit,                   \* commit[n]: the index of the last entry that n has answered
  joining,                  \* joining[n]: the nodes that n has proposed as backups in this epoch
  acked,                    \* acked[n][b]: how many entries b has confirmed in this epoch
  waiting,                  \* waiting[n]: the indexes of the entries whose clients are waiting for
                            \* an answer from n
  up,                       \* up[n]: whether n is running; a crash clears acked[n] and waiting[n]
  msgs                      \* the messages in flight

nodeVars == <<known, log, commit, joining, acked, waiting, up>>
vars     == <<view, nodeVars, msgs>>

-----------------------------------------------------------------------------
TypeOK ==
  /\ IsView(view)
  /\ log \in [Node -> Seq(Entry)]
  /\ \A n \in Node :
       /\ IsView(known[n])
       /\ commit[n] \in 0..Len(log[n])
       /\ waiting[n] \subseteq 1..Len(log[n])
  /\ joining \in [Node -> SUBSET Node]
  /\ acked \in [Node -> [Node -> Nat \cup {Unknown}]]
  /\ up \in [Node -> BOOLEAN]
  /\ \A m \in msgs : IsMessage(m)

Init ==
  /\ view = [epoch |-> 1, primary |-> First, backups |-> Node \ {First}]
  /\ known = [n \in Node |-> view]
  /\ log = [n \in Node |-> <<>>]
  /\ commit = [n \in Node |-> 0]
  /\ joining = [n \in Node |-> {}]
  /\ acked = [n \in Node |-> [b \in Node |-> 0]]
  /\ waiting = [n \in Node |-> {}]
  /\ up = [n \in Node |-> TRUE]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

\* Guards for the actions of the environment.  Models override them to bound the
\* search.
MayRemove(n)   == TRUE
MayWrite(n, v) == TRUE
MayRead(n)     == TRUE
MayPropose     == TRUE
MayCrash(n)    == TRUE
MayLose        == TRUE

NewView(v) == [type |-> "NewView", to |-> v.primary, view |-> v]

Entries(n, b, v, l) == [type |-> "Entries", from |-> n, to |-> b, view |-> v, log |-> l]

Ack(n, m, length) ==
  [type |-> "Ack", from |-> n, to |-> m.from, epoch |-> m.view.epoch, length |-> length]

Join(n, b) == [type |-> "Join", from |-> n, node |-> b, epoch |-> known[n].epoch]

Min(numbers) == CHOOSE i \in numbers : \A j \in numbers : i <= j
Max(numbers) == CHOOSE i \in numbers : \A j \in numbers : i >= j

IsPrefix(s, t) == Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s))

\* The length of the longest prefix that s and t have in common.
Common(s, t) == Max({i \in 0..Len(s) : IsPrefix(SubSeq(s, 1, i), t)})

\* The value of the register after the first i entries of log l.
ValueAfter(l, i) ==
  LET writes == {j \in 1..i : l[j].value # Nil}
  IN  IF writes = {} THEN Nil ELSE l[Max(writes)].value

\* The answer that node n gives to the client whose request is entry i of n's
\* log.
Result(n, i) == IF log[n][i].value = Nil THEN ValueAfter(log[n], i) ELSE Nil

Members == {view.primary} \cup view.backups

\* Whether n is running and believes that it is the primary.  It may have been
\* deposed.
Leads(n) == up[n] /\ known[n].primary = n

\* The nodes whose confirmations the primary n waits for. They include the nodes
\* that n has proposed as backups, because the authority may already have
\* admitted these nodes.
Awaited(n) == known[n].backups \cup joining[n]

IsConfirmed(n, i) == \A b \in Awaited(n) : acked[n][b] >= i

\* Whether primary n may propose node b as a backup. This requires that b has
\* confirmed all entries that n has committed, which are the entries whose
\* requests n has answered. In that case b also has the entries that
\* earlier primaries committed, because every Entries message of this epoch
\* contains all of n's entries from earlier epochs.
\*
\* If n has already proposed b, then b always counts as caught up. The reason is
\* that since the proposal, n has committed no entry without b's confirmation.
\* So n can repeat the proposal even after a restart has erased the
\* confirmations that n had received.
\*
\* Node n must be able to repeat the proposal in case b fails. If b fails, n
\* keeps waiting for b until the authority excludes b. But the authority can
\* exclude only a backup, so it must first accept the proposal.
HasCaughtUp(n, b) == b \notin joining[n] => acked[n][b] >= commit[n]

\* Fencing: a node rejects Entries messages from an earlier epoch.
IsAccepted(n, m) == m.view.epoch >= known[n].epoch

\* Whether the log of node n conflicts with the log in message m. This is
\* possible only if m is from a newer epoch than the one that n knows. If m is
\* from the same epoch and its log is shorter than n's, that only means that m
\* arrived late.
Diverges(n, m) == m.view.epoch > known[n].epoch /\ ~ IsPrefix(log[n], m.log)

Extended(l, m) == l \o SubSeq(m.log, Len(l) + 1, Len(m.log))

IsOfView(m) == m.epoch = view.epoch

\* The authority starts the next epoch and sends the new view to its primary.
Advance(primary, backups) ==
  LET v == [epoch |-> view.epoch + 1, primary |-> primary, backups |-> backups]
  IN  view' = v /\ msgs' = msgs \cup {NewView(v)}

\* Node n adopts view v if v is newer than the view that n knows. If n thereby
\* stops being the primary, its waiting clients get no answer. Their requests
\* may or may not take effect.
Enter(n, v) ==
  IF v.epoch > known[n].epoch
  THEN /\ known' = [known EXCEPT ![n] = v]
       /\ joining' = [joining EXCEPT ![n] = {}]
       /\ acked' = [acked EXCEPT ![n] = [b \in Node |-> Unknown]]
       /\ waiting' = [waiting EXCEPT ![n] = IF v.primary = n THEN @ ELSE {}]
  ELSE UNCHANGED <<known, joining, acked, waiting>>

\* Node n sends its log to all other nodes, so that nodes outside the view catch
\* up too.
SendToAll(n, v, l) == msgs' = msgs \cup {Entries(n, b, v, l) : b \in Node \ {n}}

Take(n, value) ==
  LET l == Append(log[n], [epoch |-> known[n].epoch, value |-> value])
  IN  /\ log' = [log EXCEPT ![n] = l]
      /\ waiting' = [waiting EXCEPT ![n] = @ \cup {Len(l)}]
      /\ SendToAll(n, known[n], l)

-----------------------------------------------------------------------------
(* The authority.                                                          *)

\* Failover after a timeout: backup n replaces the primary, which leaves the
\* view.
Promote(n) ==
  /\ MayRemove(view.primary)
  /\ n \in view.backups
  /\ Advance(n, view.backups \ {n})
  /\ UNCHANGED nodeVars

\* After a timeout, the authority removes backup n from the view, so that the
\* primary need not wait for it.
Exclude(n) ==
  /\ MayRemove(n)
  /\ n \in view.backups
  /\ Advance(view.primary, view.backups \ {n})
  /\ UNCHANGED nodeVars

\* The authority adds a node to the backups if the primary proposed that node in
\* the current epoch.
Admit(m) ==
  /\ m.type = "Join"
  /\ IsOfView(m)
  /\ Advance(view.primary, view.backups \cup {m.node})
  /\ UNCHANGED nodeVars

\* After a timeout, the authority resends its view, which the primary may have
\* missed.  This is unnecessary in epoch 1, because all nodes know the initial
\* view.
Publish ==
  /\ view.epoch > 1
  /\ msgs' = msgs \cup {NewView(view)}
  /\ UNCHANGED <<view, nodeVars>>

-----------------------------------------------------------------------------
(* A primary.                                                              *)

\* Node n becomes the primary of a new epoch. The new epoch starts with n's
\* whole log, including the entries whose requests have not been answered.
RcvNewView(n, m) ==
  /\ up[n]
  /\ m.type = "NewView" /\ m.to = n
  /\ m.view.epoch > known[n].epoch
  /\ Enter(n, m.view)
  /\ SendToAll(n, m.view, log[n])
  /\ UNCHANGED <<view, log, commit, up>>

\* Node n believes that it is the primary. It appends a write of v, and sends
\* its log.
Write(n, v) ==
  /\ Leads(n)
  /\ MayWrite(n, v)
  /\ Take(n, v)
  /\ UNCHANGED <<view, known, commit, joining, acked, up>>

\* The primary n appends a read to its log, just as it appends a write. Once the
\* backups have confirmed that entry, n knows that no other node had taken over
\* as the primary before the read arrived.
Read(n) ==
  /\ Leads(n)
  /\ MayRead(n)
  /\ Take(n, Nil)
  /\ UNCHANGED <<view, known, commit, joining, acked, up>>

\* After a timeout, n resends its log to b, because the entries or their
\* confirmation may have been lost.
Replicate(n, b) ==
  /\ Leads(n) /\ b # n
  /\ acked[n][b] < Len(log[n])
  /\ msgs' = msgs \cup {Entries(n, b, known[n], log[n])}
  /\ UNCHANGED <<view, nodeVars>>

\* Node n records how many entries the sender has confirmed in this epoch.
RcvAck(n, m) ==
  /\ up[n]
  /\ m.type = "Ack" /\ m.to = n
  /\ m.epoch = known[n].epoch
  /\ m.length > acked[n][m.from]
  /\ acked' = [acked EXCEPT ![n][m.from] = m.length]
  /\ UNCHANGED <<view, known, log, commit, joining, waiting, up, msgs>>

\* Node n gives the answer v to the client that has waited longest.  This is the
\* only action in which the synchronous and asynchronous forms differ.
Answer(n, v) ==
  /\ waiting[n] # {}
  /\ LET i == Min(waiting[n])
     IN  /\ Synchronous => IsConfirmed(n, i)
         /\ v = Result(n, i)
         /\ commit' = [commit EXCEPT ![n] = i]
         /\ waiting' = [waiting EXCEPT ![n] = @ \ {i}]
  /\ UNCHANGED <<view, known, log, joining, acked, up, msgs>>

\* Primary n asks the authority to make b a backup.  It repeats the proposal
\* after a timeout.
Propose(n, b) ==
  /\ MayPropose
  /\ Leads(n) /\ b # n
  /\ b \notin known[n].backups
  /\ HasCaughtUp(n, b)
  /\ joining' = [joining EXCEPT ![n] = @ \cup {b}]
  /\ msgs' = msgs \cup {Join(n, b)}
  /\ UNCHANGED <<view, known, log, commit, acked, waiting, up>>

-----------------------------------------------------------------------------
(* Any node.                                                               *)

\* Node n receives the log of a newer epoch's primary, and drops its own entries
\* that this log lacks. Node n sends no confirmation in this step. It confirms
\* later, when the primary resends its log.
Truncate(n, m) ==
  /\ up[n]
  /\ m.type = "Entries" /\ m.to = n
  /\ Diverges(n, m)
  /\ Enter(n, m.view)
  /\ LET keep == Common(log[n], m.log)
     IN  /\ log' = [log EXCEPT ![n] = SubSeq(@, 1, keep)]
         /\ commit' = [commit EXCEPT ![n] = Min({@, keep})]
  /\ UNCHANGED <<view, up, msgs>>

\* Node n adopts the sender's view, appends any new entries, and confirms its
\* log.
\* If nothing changes: n already has this view and these entries.
RcvEntries(n, m) ==
  /\ up[n]
  /\ m.type = "Entries" /\ m.to = n
  /\ IsAccepted(n, m)
  /\ ~ Diverges(n, m)
  /\ Enter(n, m.view)
  /\ log' = [log EXCEPT ![n] = Extended(@, m)]
  /\ msgs' = msgs \cup {Ack(n, m, Len(log'[n]))}
  /\ UNCHANGED <<view, commit, up>>

\* Node n crashes, and forgets the confirmations and the waiting clients.
Crash(n) ==
  /\ MayCrash(n)
  /\ up[n]
  /\ up' = [up EXCEPT ![n] = FALSE]
  /\ acked' = [acked EXCEPT ![n] = [b \in Node |-> Unknown]]
  /\ waiting' = [waiting EXCEPT ![n] = {}]
  /\ UNCHANGED <<view, known, log, commit, joining, msgs>>

\* Node n restarts. It keeps its whole log, because it cannot know for which
\* entries a primary has already answered the client.
Restart(n) ==
  /\ ~ up[n]
  /\ up' = [up EXCEPT ![n] = TRUE]
  /\ UNCHANGED <<view, known, log, commit, joining, acked, waiting, msgs>>

-----------------------------------------------------------------------------
(* The network.                                                            *)

\* The network loses message m.
LoseMessage(m) ==
  /\ MayLose
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<view, nodeVars>>

-----------------------------------------------------------------------------
Next ==
  \/ \E n \in Node : Promote(n) \/ Exclude(n) \/ Read(n) \/ Crash(n) \/ Restart(n)
  \/ Publish
  \/ \E n \in Node, v \in Value : Write(n, v)
  \/ \E n \in Node, v \in Value \cup {Nil} : Answer(n, v)
  \/ \E n, b \in Node : Replicate(n, b) \/ Propose(n, b)
  \/ \E n \in Node, m \in msgs :
       RcvNewView(n, m) \/ RcvAck(n, m) \/ Truncate(n, m) \/ RcvEntries(n, m)
  \/ \E m \in msgs : Admit(m) \/ LoseMessage(m)

\* Whether m is the message that the current primary keeps resending. Fairness
\* does not require earlier messages to be delivered.
IsLatest(m) == m.type = "Entries" /\ m.view = view /\ m.log = log[view.primary]

(***************************************************************************)
(* Timers eventually fire, and a message that is sent repeatedly is        *)
(* eventually received.  Clients need not send requests, the authority     *)
(* need not remove any node, and a node may stay down for ever.            *)
(***************************************************************************)
Fairness ==
  /\ WF_vars(Publish)
  /\ SF_vars(\E m \in msgs : Admit(m))
  /\ \A n \in Node :
       /\ WF_vars(\E v \in Value \cup {Nil} : Answer(n, v))
       /\ \A b \in Node \ {n} : WF_vars(Replicate(n, b)) /\ WF_vars(Propose(n, b))
       /\ SF_vars(\E m \in msgs : RcvNewView(n, m))
       /\ SF_vars(\E m \in msgs : RcvAck(n, m))
       /\ SF_vars(\E m \in msgs : IsLatest(m) /\ (Truncate(n, m) \/ RcvEntries(n, m)))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

\* Whether node n has every entry that any node has committed. For every node k,
\* the first commit[k] entries of k's log must be a prefix of n's log.
HasAcknowledged(n) == \A k \in Node : IsPrefix(SubSeq(log[k], 1, commit[k]), log[n])

\* No failover loses a request that was answered. The protocol guarantees this
\* only if Synchronous is TRUE.
AcknowledgedKept == HasAcknowledged(view.primary)

\* Every node that may be promoted has every answered request in its log. This
\* is why AcknowledgedKept holds if Synchronous is TRUE.
MembersInSync == Synchronous => \A n \in Members : HasAcknowledged(n)

\* The two invariants above learn from commit which entries were acknowledged.
\* No node takes such an entry back, so they cover all that were ever
\* acknowledged.
CommitsAreFinal ==
  [][Synchronous => \A n \in Node :
       /\ commit[n] <= commit'[n] /\ commit[n] <= Len(log'[n])
       /\ \A i \in 1..commit[n] : log'[n][i] = log[n][i]]_vars

\* A request stops waiting only when it is answered, or when its primary crashes
\* or is deposed. A primary thus cannot satisfy Answered by dropping requests.
NoRequestDropped ==
  [][\A n \in Node : \A i \in waiting[n] \ waiting'[n] : Leads(n)' => commit'[n] = i]_vars

\* While a node and its primary are in the same epoch, the node's log is a
\* prefix of the primary's log.
PrefixOfPrimary ==
  \A n \in Node :
    LET p == known[n].primary IN known[p] = known[n] => IsPrefix(log[n], log[p])

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* Eventually the view stops changing and its primary receives no more requests.
Calm == <>[][view' = view /\ log'[view.primary] = log[view.primary]]_vars

\* If node n and the primary both stay up, then n eventually has the same log as
\* the primary.  This also holds if n is a former primary.
BackupsCatchUp ==
  Calm => \A n \in Node : []<>(up[n] /\ up[view.primary] => log[n] = log[view.primary])

\* A node that stays up eventually becomes a member again, if the primary stays
\* up.
Rejoins == Calm => \A n \in Node : []<>(up[n] /\ up[view.primary] => n \in Members)

\* The primary eventually answers all its clients, if the members of the view
\* stay up. This holds even if the primary has proposed a node as a backup, and
\* that node crashes before it is a member. The authority eventually makes that
\* node a member of the view, and can then exclude it.
Answered == Calm => []<>((\A n \in Members : up[n]) => waiting[view.primary] = {})

THEOREM Spec => /\ [](TypeOK /\ MembersInSync /\ PrefixOfPrimary)
                /\ Synchronous => []AcknowledgedKept
                /\ BackupsCatchUp /\ Rejoins /\ Answered
=============================================================================
