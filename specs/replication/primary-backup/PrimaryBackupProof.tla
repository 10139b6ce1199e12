------------------------- MODULE PrimaryBackupProof -------------------------
(***************************************************************************)
(* A synchronous primary's answers survive every failover, for any number  *)
(* of nodes, epochs and requests.  The argument has four parts:            *)
(*                                                                         *)
(* 1. An epoch has one primary, and all its logs are prefixes of one log.  *)
(* 2. The group of an epoch is its members and those whom its primary      *)
(*    proposes.  Only what the whole group held in the epoch is answered.  *)
(* 3. A node of a later group was in that group, too, or has copied the    *)
(*    log of a later primary.                                              *)
(* 4. Either way it has those entries, and nobody makes it drop them.      *)
(***************************************************************************)
EXTENDS PrimaryBackupInvariants

Epoch == Nat \ {0}
Index == Nat \ {0}

VARIABLES
  primaryOf,                \* primaryOf[e]: the primary of epoch e
  epochLog,                 \* epochLog[e]: the last log that it had in e
  group,                    \* <<e, n>>: n was a member of e, or proposed in e
  held,                     \* <<n, e, i>>: in epoch e, n had an entry at i
  copiedIn,                 \* copiedIn[n]: the epoch of n's last confirmation
  answeredIn                \* answeredIn[n]: the epoch of n's last answer

pastVars == <<primaryOf, epochLog, group, held, copiedIn, answeredIn>>

PastInit ==
  /\ primaryOf = [e \in Epoch |-> First]
  /\ epochLog = [e \in Epoch |-> <<>>]
  /\ group = {1} \X Node
  /\ held = {}
  /\ copiedIn = [n \in Node |-> 1]
  /\ answeredIn = [n \in Node |-> 1]

PastNext ==
  LET advances == view'.epoch # view.epoch
      changes(n) == EpochOf(n)' # EpochOf(n) \/ Len(log'[n]) # Len(log[n])
      writes(n, e) == changes(n) /\ IsPrimary(n)' /\ EpochOf(n)' = e
      confirms(n) == \E m \in msgs' \ msgs : m.type = "Ack" /\ m.from = n
      proposed(n) == {<<EpochOf(n), b>> : b \in joining'[n] \ joining[n]}
      holds(n) == {<<n, EpochOf(n)', i>> : i \in DOMAIN log'[n]}
  IN  /\ primaryOf' = IF advances
                      THEN [primaryOf EXCEPT ![view'.epoch] = view'.primary]
                      ELSE primaryOf
      /\ epochLog' = [e \in Epoch |->
           IF writes(primaryOf[e], e) THEN log'[primaryOf[e]] ELSE epochLog[e]]
      /\ group' = group \cup IF advances THEN {view'.epoch} \X Members'
                             ELSE UNION {proposed(n) : n \in Node}
      /\ held' = held \cup UNION {holds(n) : n \in {k \in Node : changes(k)}}
      /\ copiedIn' = [n \in Node |->
           IF confirms(n) THEN EpochOf(n)' ELSE copiedIn[n]]
      /\ answeredIn' = [n \in Node |->
           IF commit'[n] > commit[n] THEN EpochOf(n) ELSE answeredIn[n]]

Past == PastInit /\ [][PastNext]_<<vars, pastVars>>

View == [epoch : Epoch, primary : Node, backups : SUBSET Node]

MessageTypeOK ==
  /\ Sent("NewView") \subseteq [type : {"NewView"}, to : Node, view : View]
  /\ Sent("Entries") \subseteq [type : {"Entries"}, from : Node, to : Node,
                                view : View, log : Seq(Entry)]

PastTypeOK ==
  /\ view.epoch \in Epoch /\ \A n \in Node : EpochOf(n) \in Epoch
  /\ primaryOf \in [Epoch -> Node]
  /\ epochLog \in [Epoch -> Seq(Entry)]
  /\ group \subseteq (1..view.epoch) \X Node
  /\ held \subseteq Node \X Epoch \X Index
  /\ copiedIn \in [Node -> Epoch]
  /\ answeredIn \in [Node -> Epoch]

-----------------------------------------------------------------------------
\* 1. An epoch has one primary and one log.

IsIssued(v) == v.epoch <= view.epoch /\ v.primary = primaryOf[v.epoch]
HasBegun(v) == IsIssued(v) /\ v.epoch <= EpochOf(v.primary)

\* The authority issues one view for each epoch, and tells only its primary.
\* The others hear of the view when the primary has adopted it.
ViewsAreIssued ==
  /\ IsIssued(view)
  /\ \A m \in Sent("NewView") : IsIssued(m.view) /\ m.to = m.view.primary
  /\ \A m \in Sent("Entries") : HasBegun(m.view) /\ m.to # m.view.primary
  /\ \A n \in Node : HasBegun(known[n])

\* A node forgets its clients when it learns that it is deposed.
OnlyPrimariesAnswer == \A n \in Node : waiting[n] # {} => IsPrimary(n)

Agree(a, b, i) == i <= Len(a) /\ i <= Len(b) /\ \A k \in 1..i : a[k] = b[k]
IsCopy(l, e) == Agree(l, epochLog[e], Len(l))

\* A primary enters its epoch once, and then only appends.  So the log of an
\* epoch only grows.
PrimaryHasEpochLog ==
  /\ \A n \in Node : IsPrimary(n) => log[n] = epochLog[EpochOf(n)]
  /\ \A e \in Epoch :
       Len(epochLog[e]) > 0 => e <= view.epoch /\ e <= EpochOf(primaryOf[e])

\* So what it has sent stays a prefix of that log.
EntriesAreCopies == \A m \in Sent("Entries") : IsCopy(m.log, m.view.epoch)

\* A node that enters an epoch drops all that differs from such a prefix.
LogsAreCopies == \A n \in Node : IsCopy(log[n], EpochOf(n))

LEMMA PrimaryHasEpochLog /\ LogsAreCopies => PrefixOfPrimary

Epochs ==
  /\ ViewsAreIssued /\ OnlyPrimariesAnswer
  /\ PrimaryHasEpochLog /\ EntriesAreCopies /\ LogsAreCopies

-----------------------------------------------------------------------------
\* 2. The whole group held what is answered.

\* A group starts with the members, and a proposal adds a node for good.
GroupIsComplete ==
  /\ \A e \in 1..view.epoch : <<e, primaryOf[e]>> \in group
  /\ \A n \in Members : <<view.epoch, n>> \in group
  /\ \A n \in Node : \A b \in joining[n] : <<EpochOf(n), b>> \in group
  /\ \A m \in Sent("Join") :
       <<m.epoch, m.node>> \in group /\ m.node # primaryOf[m.epoch]

GroupOf(e) == {n \in Node : <<e, n>> \in group}

NamesGroup(v) ==
  EpochOf(v.primary) < v.epoch =>
    GroupOf(v.epoch) \subseteq {v.primary} \cup v.backups

\* Nobody is proposed before the primary has its view, and not even a crash
\* makes it forget whom it has proposed.
GroupIsAwaited ==
  /\ NamesGroup(view) /\ \A m \in Sent("NewView") : NamesGroup(m.view)
  /\ \A n \in Node :
       IsPrimary(n) => GroupOf(EpochOf(n)) \subseteq {n} \cup Awaited(n)

HeldUpTo(n, e, k) == \A i \in 1..k : <<n, e, i>> \in held

\* The history reaches up to a node's epoch, which never goes back.
PastIsRecorded ==
  /\ \A <<n, e, i>> \in held : e <= EpochOf(n)
  /\ \A n \in Node : copiedIn[n] <= EpochOf(n)
  /\ \A n \in Node : HeldUpTo(n, EpochOf(n), Len(log[n]))

HasConfirmed(n, e, k) == e <= copiedIn[n] /\ HeldUpTo(n, e, k)

\* A node confirms what it has, and a primary counts anew in each epoch.
ConfirmedWasHeld ==
  /\ \A m \in Sent("Ack") : HasConfirmed(m.from, m.epoch, m.length)
  /\ \A n, b \in Node :
       acked[n][b] # Unknown => HasConfirmed(b, EpochOf(n), acked[n][b])

\* A synchronous primary waits for its group, and proposes only a node that
\* has confirmed all that it has answered.
AnsweredWasHeld ==
  \A n \in Node : Synchronous /\ commit[n] > 0 =>
    /\ primaryOf[answeredIn[n]] = n /\ <<answeredIn[n], n>> \in group
    /\ \A b \in GroupOf(answeredIn[n]) : HeldUpTo(b, answeredIn[n], commit[n])

AnsweredWasHeldUses ==
  <<ViewsAreIssued, OnlyPrimariesAnswer, GroupIsComplete, GroupIsAwaited,
    PastIsRecorded, ConfirmedWasHeld>>

Answers ==
  /\ GroupIsComplete /\ GroupIsAwaited /\ PastIsRecorded
  /\ ConfirmedWasHeld /\ AnsweredWasHeld

-----------------------------------------------------------------------------
\* 3. Nobody joins without a copy.

\* The authority takes the next members from the current group, and a primary
\* proposes only a node that has confirmed something in its epoch.
NewcomersHaveCopied ==
  \A <<f, n>> \in group : \A e \in copiedIn[n]..f : <<e, n>> \in group

\* So each member held what was answered, or has copied a later log.
MembersGotAnswered ==
  \A n \in Members, k \in Node :
    Synchronous /\ commit[k] > 0 /\ copiedIn[n] <= answeredIn[k] =>
      <<n, answeredIn[k], commit[k]>> \in held

LEMMA GroupIsComplete /\ AnsweredWasHeld /\ NewcomersHaveCopied
        => MembersGotAnswered

-----------------------------------------------------------------------------
\* 4. What may be answered is kept.

\* A deposed primary may still answer entry i of its epoch e, unless a node of
\* its group has left e without that entry.  Fencing makes this final.
IsAnswerable(e, i) ==
  \A n \in GroupOf(e) : EpochOf(n) > e => <<n, e, i>> \in held

Keeps(l, e, i) == IsAnswerable(e, i) => Agree(l, epochLog[e], i)
KeepsAllBefore(l, f) == \A e \in Epoch, i \in Index : e < f => Keeps(l, e, i)

\* A node drops only what a later primary has not sent.
HeldIsKept == \A <<n, e, i>> \in held : Keeps(log[n], e, i)

\* A node that confirms a log has all of it.
CopiedIsKept == \A n \in Node : KeepsAllBefore(log[n], copiedIn[n])

\* By part 3, a later primary has got the entry in one of these two ways.  And
\* it always sends its whole log.
AnswerableIsSent ==
  /\ \A n \in Node : IsPrimary(n) => KeepsAllBefore(log[n], EpochOf(n))
  /\ \A m \in Sent("Entries") : KeepsAllBefore(m.log, m.view.epoch)

\* What the whole group held is answerable for ever.
AnsweredIsAnswerable ==
  \A n \in Node : Synchronous /\ commit[n] > 0 =>
    /\ <<n, answeredIn[n], commit[n]>> \in held
    /\ IsAnswerable(answeredIn[n], commit[n])

LEMMA AnsweredWasHeld => AnsweredIsAnswerable

\* So the node that has answered keeps it, and so does each member.
LEMMA AnsweredIsAnswerable /\ MembersGotAnswered /\ HeldIsKept /\ CopiedIsKept
        => MembersInSync

Failovers ==
  NewcomersHaveCopied /\ HeldIsKept /\ CopiedIsKept /\ AnswerableIsSent

Inv == MessageTypeOK /\ TypeOK /\ PastTypeOK /\ Epochs /\ Answers /\ Failovers

THEOREM Spec /\ Past => [](Inv /\ TypeOK /\ MembersInSync /\ PrefixOfPrimary)

AcknowledgedKeptUses == <<MembersInSync'>>

THEOREM Spec /\ Past /\ Synchronous => []AcknowledgedKept

\* Keeps the runs in which TLC checks these invariants within its numbers.
IsSmall == view.epoch <= 5 /\ \A n \in Node : Len(log[n]) <= 5
=============================================================================
