------------------------- MODULE PrimaryBackupProof -------------------------
(***************************************************************************)
(* Proof that the requests answered by a synchronous primary survive every *)
(* failover, for any number of nodes, epochs and requests.  The argument   *)
(* has four parts:                                                         *)
(*                                                                         *)
(* 1. An epoch has one primary, and all logs in the epoch are prefixes of  *)
(*    one log.                                                             *)
(* 2. The group of an epoch consists of its members and the nodes that its *)
(*    primary proposes as members.  The primary answers the request in an  *)
(*    entry only if the whole group held that entry in that epoch.         *)
(* 3. Suppose that an entry was answered in epoch e.  A node in the group  *)
(*    of a later epoch either was also in the group of e, or has copied    *)
(*    the log of a primary of an epoch after e.                            *)
(* 4. In both cases the node has the answered entry, and no primary makes  *)
(*    the node drop it.                                                    *)
(*                                                                         *)
(* Part 5 concludes that the clients see a behaviour of OrderedObject,     *)
(* which OrderedObjectProof shows to be linearizable.                      *)
(***************************************************************************)
EXTENDS PrimaryBackupInvariants

Epoch == Nat \ {0}
Index == Nat \ {0}

VARIABLES
  primaryOf,                \* primaryOf[e]: the primary of epoch e
  epochLog,                 \* epochLog[e]: the last log that the primary of epoch e had during that
                            \* epoch
  group,                    \* the pairs <<e, n>> where n was a member or was proposed in epoch e
  held,                     \* the triples <<n, e, i>> where n had an entry at index i in epoch e
  copiedIn,                 \* copiedIn[n]: the epoch of n's last confirmation
  answeredIn,               \* answeredIn[n]: the epoch of n's last answer
  answered,                 \* the log up to the highest index that any node has answered
  asked,                    \* asked[c]: a set with the operation of request c, while it is pending
  since,                    \* since[c]: the highest answered index when request c was made
  told                      \* told[c]: the answer to request c

pastVars    == <<primaryOf, epochLog, group, held, copiedIn, answeredIn>>
requestVars == <<answered, asked, since, told>>

settled == Len(answered)

Objects == INSTANCE SequentialObjects

\* Each request counts as a client of its own. It is named after the epoch and the
\* index of its entry.
Request == Epoch \X Index

OperationOf(entry) == IF entry.value = Nil THEN Objects!Get ELSE Objects!Put(entry.value)

\* Whether a request is made in this step, and whether it is answered.
IsTaken(e, i) ==
  LET n == primaryOf[e] IN EpochOf(n) = e /\ i \in waiting'[n] /\ i \notin waiting[n]
IsAnswered(e, i) ==
  LET n == primaryOf[e] IN commit'[n] > commit[n] /\ i = commit'[n] /\ log[n][i].epoch = e

PastInit ==
  /\ primaryOf = [e \in Epoch |-> First]
  /\ epochLog = [e \in Epoch |-> <<>>]
  /\ group = {1} \X Node
  /\ held = {}
  /\ copiedIn = [n \in Node |-> 1]
  /\ answeredIn = [n \in Node |-> 1]

RequestInit ==
  /\ answered = <<>>
  /\ asked = [c \in Request |-> {}]
  /\ since = [c \in Request |-> 0]
  /\ told = [c \in Request |-> Nil]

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

RequestNext ==
  LET raises(n) == commit'[n] > commit[n] /\ commit'[n] > settled
  IN  /\ answered' =
           IF \E n \in Node : raises(n)
           THEN LET n == CHOOSE k \in Node : raises(k) IN SubSeq(log[n], 1, commit'[n])
           ELSE answered
      /\ asked' = [c \in Request |->
           IF IsTaken(c[1], c[2]) THEN {OperationOf(log'[primaryOf[c[1]]][c[2]])}
           ELSE IF IsAnswered(c[1], c[2]) THEN {} ELSE asked[c]]
      /\ since' = [c \in Request |-> IF IsTaken(c[1], c[2]) THEN settled ELSE since[c]]
      /\ told' = [c \in Request |->
           IF IsAnswered(c[1], c[2]) THEN Result(primaryOf[c[1]], c[2]) ELSE told[c]]

Past == PastInit /\ RequestInit /\ [][PastNext /\ RequestNext]_<<vars, pastVars, requestVars>>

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

RequestTypeOK ==
  /\ answered \in Seq(Entry) /\ since \in [Request -> 0..settled]
  /\ asked \in [Request -> SUBSET [kind : {"get", "put"}, val : Value \cup {Nil}]]
  /\ told \in [Request -> Value \cup {Nil}]

-----------------------------------------------------------------------------
\* 1. An epoch has one primary and one log.

IsIssued(v) == v.epoch <= view.epoch /\ v.primary = primaryOf[v.epoch]
HasBegun(v) == IsIssued(v) /\ v.epoch <= EpochOf(v.primary)

\* The authority issues one view for each epoch, and sends the view only to the
\* primary of that epoch.  The other nodes learn the view after the primary has
\* adopted it.
ViewsAreIssued ==
  /\ IsIssued(view)
  /\ \A m \in Sent("NewView") : IsIssued(m.view) /\ m.to = m.view.primary
  /\ \A m \in Sent("Entries") : HasBegun(m.view) /\ m.to # m.view.primary
  /\ \A n \in Node : HasBegun(known[n])

\* A node forgets its clients when it learns that it is deposed.
OnlyPrimariesAnswer == \A n \in Node : waiting[n] # {} => IsPrimary(n)

Agree(a, b, i) == i <= Len(a) /\ i <= Len(b) /\ \A k \in 1..i : a[k] = b[k]
IsCopy(l, e) == Agree(l, epochLog[e], Len(l))

\* A primary enters its epoch once and then only appends, so the log of an epoch
\* only grows.
PrimaryHasEpochLog ==
  /\ \A n \in Node : IsPrimary(n) => log[n] = epochLog[EpochOf(n)]
  /\ \A e \in Epoch :
       Len(epochLog[e]) > 0 => e <= view.epoch /\ e <= EpochOf(primaryOf[e])

\* Every log that a primary has sent remains a prefix of the log of its epoch,
\* because the log of an epoch only grows.
EntriesAreCopies == \A m \in Sent("Entries") : IsCopy(m.log, m.view.epoch)

\* Every node's log is a prefix of the log of the node's epoch. This holds
\* because a node that enters an epoch drops all entries that differ from the
\* log sent by that epoch's primary.
LogsAreCopies == \A n \in Node : IsCopy(log[n], EpochOf(n))

LEMMA PrimaryHasEpochLog /\ LogsAreCopies => PrefixOfPrimary

Epochs ==
  /\ ViewsAreIssued /\ OnlyPrimariesAnswer
  /\ PrimaryHasEpochLog /\ EntriesAreCopies /\ LogsAreCopies

-----------------------------------------------------------------------------
\* 2. Every answered entry was held by the whole group of its epoch, that is, by
\*    all members and proposed nodes.

\* The group of an epoch initially consists of the members of its view. A node
\* that is proposed joins the group and never leaves it.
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

\* A primary waits for confirmations from the whole group of its epoch. This
\* holds for two reasons. First, no node is proposed as a member before the
\* primary has received the view of that epoch. Second, the primary remembers
\* which nodes it has proposed, even after a crash.
GroupIsAwaited ==
  /\ NamesGroup(view) /\ \A m \in Sent("NewView") : NamesGroup(m.view)
  /\ \A n \in Node :
       IsPrimary(n) => GroupOf(EpochOf(n)) \subseteq {n} \cup Awaited(n)

HeldUpTo(n, e, k) == \A i \in 1..k : <<n, e, i>> \in held

\* Every epoch that a history variable records for a node is at most the node's
\* current epoch. This holds because a node's epoch never decreases. In
\* addition, the variable `held` records every entry of each node's current log.
PastIsRecorded ==
  /\ \A <<n, e, i>> \in held : e <= EpochOf(n)
  /\ \A n \in Node : copiedIn[n] <= EpochOf(n)
  /\ \A n \in Node : HeldUpTo(n, EpochOf(n), Len(log[n]))

HasConfirmed(n, e, k) == e <= copiedIn[n] /\ HeldUpTo(n, e, k)

\* A node confirms only log entries that it has. In each new epoch, the primary
\* forgets the confirmations that it has received.
ConfirmedWasHeld ==
  /\ \A m \in Sent("Ack") : HasConfirmed(m.from, m.epoch, m.length)
  /\ \A n, b \in Node :
       acked[n][b] # Unknown => HasConfirmed(b, EpochOf(n), acked[n][b])

\* Every answered entry was held by the whole group of the epoch in which it was
\* answered. A synchronous primary waits for its whole group before it answers.
\* It adds a node to the group only after that node has confirmed all answered
\* entries.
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
\* 3. A node joins only after it has copied the log.

\* Suppose that a node is in the group of epoch f, and sent its last
\* confirmation in epoch e. Then the node has been in the group of every epoch
\* from e to f. This holds for two reasons. The authority takes the members of
\* the next epoch from the current group. A primary proposes a node only if that
\* node has sent a confirmation in the primary's epoch.
NewcomersHaveCopied ==
  \A <<f, n>> \in group : \A e \in copiedIn[n]..f : <<e, n>> \in group

\* Consider the entries that a primary has answered in some epoch e. Each member
\* of the current view either held these entries in e, or has copied the log of
\* an epoch later than e. This follows from the preceding invariants.
MembersGotAnswered ==
  \A n \in Members, k \in Node :
    Synchronous /\ commit[k] > 0 /\ copiedIn[n] <= answeredIn[k] =>
      <<n, answeredIn[k], commit[k]>> \in held

LEMMA GroupIsComplete /\ AnsweredWasHeld /\ NewcomersHaveCopied
        => MembersGotAnswered

-----------------------------------------------------------------------------
\* 4. An entry is kept if a primary may answer a client for it.

\* Whether a client can still be answered for entry i of epoch e, even by a
\* primary that has since been deposed. An answer becomes impossible once a node
\* in the group of e has moved to a later epoch without having held the entry.
\* Such a node rejects messages from epoch e, so it can never confirm the entry.
IsAnswerable(e, i) ==
  \A n \in GroupOf(e) : EpochOf(n) > e => <<n, e, i>> \in held

Keeps(l, e, i) == IsAnswerable(e, i) => Agree(l, epochLog[e], i)
KeepsAllBefore(l, f) == \A e \in Epoch, i \in Index : e < f => Keeps(l, e, i)

\* A node that has held an answerable entry keeps it. This holds because a node
\* drops only entries that are missing from the log of a later primary, and such
\* a log contains all answerable entries.
HeldIsKept == \A <<n, e, i>> \in held : Keeps(log[n], e, i)

\* A node that confirms a log has that whole log, including the answerable
\* entries of earlier epochs.
CopiedIsKept == \A n \in Node : KeepsAllBefore(log[n], copiedIn[n])

\* A primary has every answerable entry of earlier epochs. By part 3 of this
\* proof, the primary either held the entry in the entry's own epoch
\* (HeldIsKept), or copied the log of a later epoch (CopiedIsKept). A primary
\* always sends its whole log, so its messages contain the entry too.
AnswerableIsSent ==
  /\ \A n \in Node : IsPrimary(n) => KeepsAllBefore(log[n], EpochOf(n))
  /\ \A m \in Sent("Entries") : KeepsAllBefore(m.log, m.view.epoch)

\* An answered entry remains answerable for ever, because the whole group of its
\* epoch held it.
AnsweredIsAnswerable ==
  \A n \in Node : Synchronous /\ commit[n] > 0 =>
    /\ <<n, answeredIn[n], commit[n]>> \in held
    /\ IsAnswerable(answeredIn[n], commit[n])

LEMMA AnsweredWasHeld => AnsweredIsAnswerable

\* It follows from the preceding invariants that an answered entry is kept by
\* the primary that answered it, and by every member of the current view.
LEMMA AnsweredIsAnswerable /\ MembersGotAnswered /\ HeldIsKept /\ CopiedIsKept
        => MembersInSync

Failovers ==
  NewcomersHaveCopied /\ HeldIsKept /\ CopiedIsKept /\ AnswerableIsSent

Inv == MessageTypeOK /\ TypeOK /\ PastTypeOK /\ Epochs /\ Answers /\ Failovers

THEOREM Spec /\ Past => [](Inv /\ TypeOK /\ MembersInSync /\ PrefixOfPrimary)

AcknowledgedKeptUses == <<MembersInSync'>>

THEOREM Spec /\ Past /\ Synchronous => []AcknowledgedKept

\* A primary answers in the order of its log.
WaitingIsUncommitted == \A n \in Node : \A i \in waiting[n] : commit[n] < i

\* The log of a later epoch has all entries that a node has answered, so the
\* node never truncates them.
AnsweredIsSent ==
  \A n \in Node, m \in Sent("Entries") :
    Synchronous /\ m.view.epoch > EpochOf(n) => Agree(log[n], m.log, commit[n])

LEMMA AnsweredIsAnswerable /\ PastIsRecorded /\ HeldIsKept /\ AnswerableIsSent
        => AnsweredIsSent

CommitsAreFinalUses == <<WaitingIsUncommitted, AnsweredIsSent>>

THEOREM Spec /\ Past => []WaitingIsUncommitted /\ CommitsAreFinal /\ NoRequestDropped

-----------------------------------------------------------------------------
\* 5. The synchronous register is linearizable.

\* The operations take effect in the order of the current primary's log.
Order == log[view.primary]

StateAfter(l, i) == IF ValueAfter(l, i) = Nil THEN <<>> ELSE <<ValueAfter(l, i)>>

HasPlace(e, i) == asked[e, i] # {} /\ since[e, i] < i /\ i <= Len(Order) /\ Order[i].epoch = e

Place == [c \in Request |-> IF HasPlace(c[1], c[2]) THEN c[2] ELSE 0]

Ordered == INSTANCE OrderedObject WITH
  Client <- Request, Operation <- {Objects!Get} \cup {Objects!Put(v) : v \in Value},
  Reply <- Value \cup {Nil}, State <- Seq(Value), Initial <- <<>>, Apply <- Objects!Register,
  states <- [i \in DOMAIN Order |-> StateAfter(Order, i)],
  point <- [c \in Request |-> 0],
  place <- Place

\* An entry is first in the log of its own epoch, and so is each request.
EntriesAreOriginal ==
  /\ \A e \in Epoch : \A i \in DOMAIN epochLog[e] :
       LET entry == epochLog[e][i]
       IN  /\ entry.epoch \in Epoch
           /\ i <= Len(epochLog[entry.epoch]) /\ epochLog[entry.epoch][i] = entry
  /\ \A e \in Epoch, i \in Index : asked[e, i] # {} =>
       /\ i <= Len(epochLog[e]) /\ epochLog[e][i].epoch = e
       /\ asked[e, i] = {OperationOf(epochLog[e][i])}

EntriesAreOriginalUses ==
  <<ViewsAreIssued, PrimaryHasEpochLog, LogsAreCopies, WaitingIsUncommitted>>

\* A request is pending while its primary waits, and while its index is higher
\* than all that were answered.
EntriesArePending ==
  /\ \A e \in Epoch : \A i \in DOMAIN epochLog[e] :
       epochLog[e][i].epoch = e /\ i > settled => asked[e, i] # {}
  /\ \A n \in Node : \A i \in waiting[n] :
       log[n][i].epoch \in Epoch /\ primaryOf[log[n][i].epoch] = n /\ asked[log[n][i].epoch, i] # {}

EntriesArePendingUses ==
  <<ViewsAreIssued, OnlyPrimariesAnswer, PrimaryHasEpochLog, LogsAreCopies, WaitingIsUncommitted,
    EntriesAreOriginal>>

\* The node that has answered the highest index keeps the entries up to it, and so
\* the current primary has them too.
AnsweredIsCommitted ==
  /\ \A n \in Node : commit[n] <= settled
  /\ \E n \in Node : commit[n] = settled /\ Agree(log[n], answered, settled)

AnsweredIsCommittedUses == <<WaitingIsUncommitted, AnsweredIsSent>>

OrderHasAnswered == Synchronous => Agree(Order, answered, settled)

LEMMA MembersInSync /\ AnsweredIsCommitted => OrderHasAnswered

OrderHasCommits == Synchronous => \A n \in Node : Agree(Order, log[n], commit[n])

LEMMA MembersInSync => OrderHasCommits

\* A deposed primary may take a request at an index that is already answered. The
\* answered entry is then from another epoch.
LateRequestsAreLost ==
  \A e \in Epoch, i \in Index : asked[e, i] # {} /\ i <= since[e, i] => answered[i].epoch # e

\* The answered entries are in the log of some epoch.
AnsweredAreOriginal ==
  \A i \in DOMAIN answered : answered[i].epoch \in Epoch /\ i <= Len(epochLog[answered[i].epoch])

LEMMA LogsAreCopies /\ EntriesAreOriginal /\ AnsweredIsCommitted => AnsweredAreOriginal

LateRequestsAreLostUses ==
  <<ViewsAreIssued, PrimaryHasEpochLog, AnsweredAreOriginal, OrderHasAnswered, OrderHasCommits'>>

\* Each entry of the order belongs to a request.
OrderIsRequested ==
  \A i \in DOMAIN Order :
    /\ Order[i].epoch \in Epoch
    /\ i > settled => HasPlace(Order[i].epoch, i)
    /\ \A op \in asked[Order[i].epoch, i] : op = OperationOf(Order[i])

LEMMA RequestTypeOK /\ LogsAreCopies /\ EntriesAreOriginal /\ EntriesArePending => OrderIsRequested

\* A write sets the value, and a read keeps it.
EntriesAreApplied ==
  \A i \in DOMAIN Order :
    ValueAfter(Order, i) = IF Order[i].value = Nil THEN ValueAfter(Order, i - 1) ELSE Order[i].value

LEMMA TypeOK => EntriesAreApplied

\* This is Ordered!IsOrdered, but it names the request of each position, which the
\* solver does not find.
RequestsAreOrdered ==
  Synchronous =>
    /\ settled <= Len(Order)
    /\ \A i \in DOMAIN Order : i > settled =>
         Order[i].epoch \in Epoch /\ HasPlace(Order[i].epoch, i)
    /\ Ordered!PlacesFit

LEMMA OrderHasAnswered /\ OrderIsRequested /\ EntriesAreApplied => RequestsAreOrdered

\* The request that a node answers is pending.
EndsRequest ==
  \A n \in Node : commit'[n] > commit[n] =>
    LET c == <<log[n][commit'[n]].epoch, commit'[n]>>
    IN  c \in Request /\ primaryOf[c[1]] = n /\ Ordered!Ends(c)

AnswersEndRequests == [][EndsRequest]_commit

AnswersEndRequestsUses == <<EntriesArePending>>

\* The node has the same entries as the order, up to the one that it answers.
AnswersInOrder ==
  \A e \in Epoch, i \in Index : IsAnswered(e, i) =>
    /\ HasPlace(e, i) /\ Order[i] = log[primaryOf[e]][i]
    /\ told'[e, i] = IF Order[i].value = Nil THEN ValueAfter(Order, i - 1) ELSE Nil

AnswersFollowOrder == [][AnswersInOrder]_commit

AnswersFollowOrderUses ==
  <<EntriesArePending, LateRequestsAreLost, OrderHasAnswered, OrderHasCommits'>>

\* A read returns the value before its place.
PlacesGiveAnswers ==
  \A c \in Request : HasPlace(c[1], c[2]) => \A op \in asked[c] :
    Ordered!Outcome(op, Place[c] - 1).answer =
      IF Order[c[2]].value = Nil THEN ValueAfter(Order, c[2] - 1) ELSE Nil

LEMMA OrderIsRequested => PlacesGiveAnswers

\* This implies Ordered!Spec.
OrderedObjectSafety == Ordered!Init /\ [][Ordered!Next]_(Ordered!vars) /\ []RequestsAreOrdered

OrderedObjectSafetyUses ==
  <<EndsRequest, AnswersInOrder, PlacesGiveAnswers, ViewsAreIssued, PrimaryHasEpochLog,
    WaitingIsUncommitted, EntriesAreOriginal, EntriesArePending, OrderHasAnswered,
    LateRequestsAreLost, OrderIsRequested, OrderHasAnswered', OrderHasCommits'>>

THEOREM Spec /\ Past /\ Synchronous =>
  /\ [](/\ RequestTypeOK /\ EntriesAreOriginal /\ EntriesArePending /\ AnsweredIsCommitted
        /\ OrderHasAnswered /\ OrderHasCommits /\ AnsweredAreOriginal /\ LateRequestsAreLost
        /\ OrderIsRequested /\ EntriesAreApplied /\ PlacesGiveAnswers)
  /\ AnswersEndRequests /\ AnswersFollowOrder /\ OrderedObjectSafety

\* Bounds the behaviours on which TLC checks these invariants, so that epochs
\* and indexes stay within the finite sets of numbers that TLC uses.
IsSmall == view.epoch <= 5 /\ \A n \in Node : Len(log[n]) <= 5
=============================================================================
