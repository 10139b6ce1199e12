------------------------- MODULE ShardMigrationProof ------------------------
(***************************************************************************)
(* Proof that a shard has one owner and loses no write when it migrates,   *)
(* for any number of stores, clients and keys.                             *)
(*                                                                         *)
(* The holder of the shard has the greatest epoch, so only the migration   *)
(* of that epoch can change the holder or its data. Part 1 shows that the  *)
(* donor and the recipient of this migration agree on who holds the shard. *)
(* Part 2 shows that the recipient has all data when the donor cuts over.  *)
(* Part 3 shows that only the open requests of clients change the data.    *)
(* Part 4 shows that the clients see a behaviour of OrderedObject, which   *)
(* OrderedObjectProof shows to be linearizable.                            *)
(***************************************************************************)
EXTENDS ShardMigrationInvariants, FiniteSets, Sequences

ASSUME IsFiniteSet(Store)

VARIABLES
  latest,                   \* the assignment that the latest CutOver has made
  states,                   \* states[n]: the map after the first n writes
  settled,                  \* the number of writes before the latest answer to a client
  since,                    \* since[c]: the value of `settled` when c's request began
  place,                    \* place[c]: the number of c's open write, once it is applied, or 0
  lastHeld,                 \* lastHeld[c][v]: the last n for which the key of c's open request had
                            \* the value v in states[n]
  point                     \* point[c]: that n for the answer to c's last request

pastVars == <<latest, states, settled, since, place, lastHeld, point>>

Reply == Value \cup {Nil}
Blank == [k \in Key |-> Nil]

\* The map that the holder of the shard stores.
Current == [k \in Key |-> data[latest.owner][k].val]

Begins(c)  == asked[c] = {} /\ asked'[c] # {}
Ends(c)    == asked[c] # {} /\ asked'[c] = {}
Applies(c) == applied'[latest.owner][c] > applied[latest.owner][c]

Releasing == {s \in Store : role[s] = "frozen" /\ role'[s] = "released"}

PastInit ==
  /\ latest = [epoch |-> 0, owner |-> First]
  /\ states = <<>>
  /\ settled = 0
  /\ since = [c \in Client |-> 0]
  /\ place = [c \in Client |-> 0]
  /\ lastHeld = [c \in Client |-> [v \in Reply |-> 0]]
  /\ point = [c \in Client |-> 0]

PastNext ==
  /\ latest' = IF latest.owner \in Releasing THEN known'[latest.owner] ELSE latest
  /\ states' = IF \E c \in Client : Applies(c)
               THEN Append(states, [k \in Key |-> data'[latest.owner][k].val]) ELSE states
  /\ settled' = IF \E c \in Client : Ends(c) THEN Len(states) ELSE settled
  /\ since' = [c \in Client |-> IF Begins(c) THEN settled ELSE since[c]]
  /\ place' = [c \in Client |->
       IF Applies(c) THEN Len(states) + 1 ELSE IF Ends(c) THEN 0 ELSE place[c]]
  /\ lastHeld' = [c \in Client |-> [v \in Reply |->
       IF \E op \in asked[c] : Current[op.key] = v THEN Len(states) ELSE lastHeld[c][v]]]
  /\ point' = [c \in Client |-> IF Ends(c) THEN lastHeld[c][told'[c]] ELSE point[c]]

Past == PastInit /\ [][PastNext]_<<vars, pastVars>>

IsBetweenStores(m) == m.type \notin {"Request", "Answer", "Moved"}

\* Each message has the fields that its type requires.
FieldTypeOK ==
  \A m \in msgs :
    /\ m.type \in {"Request", "Answer"} => "number" \in DOMAIN m
    /\ m.type = "Request" => "op" \in DOMAIN m
    /\ m.type = "Answer" => "val" \in DOMAIN m
    /\ m.type = "Moved" => "route" \in DOMAIN m
    /\ IsBetweenStores(m) => "epoch" \in DOMAIN m
    /\ m.type = "Copy" => {"key", "item"} \subseteq DOMAIN m
    /\ m.type = "Copied" => {"key", "version"} \subseteq DOMAIN m
    /\ m.type = "Prepare" => "applied" \in DOMAIN m

PastTypeOK == latest \in Assignment

-----------------------------------------------------------------------------
(* Part 1: who holds the shard. *)

\* The holder is the donor of its migration until the cutover, and the recipient
\* afterwards.
Keeper      == latest.owner
TopEpoch    == epoch[Keeper]
IsMigrating == role[Keeper] \in Donating \cup {"prepared"}
Donor       == IF role[Keeper] = "prepared" THEN peer[Keeper] ELSE Keeper
Recipient   == IF role[Keeper] = "prepared" THEN Keeper ELSE peer[Keeper]

IsOfMigration(m) == IsMigrating /\ IsBetweenStores(m) /\ m.epoch = TopEpoch

\* A store forgets its progress when it stops being a donor, and it freezes only
\* after it has copied every key once.
OnlyDonorsCopy ==
  \A s \in Store :
    /\ role[s] # "donor" => uncopied[s] = {}
    /\ role[s] \notin Donating => dirty[s] = {}

\* A store never migrates the shard to itself.
PeersAreOthers == \A s \in Store : role[s] \notin {"owner", "idle"} => peer[s] # s

\* Only the holder starts a migration, and only a migration creates an epoch.
KeeperIsAhead ==
  /\ \A s \in Store : epoch[s] <= TopEpoch
  /\ \A m \in msgs : IsBetweenStores(m) => m.epoch <= TopEpoch

\* A store becomes the owner only by a Commit message, which is sent to the
\* holder. The holder leaves its role only by a cutover.
OnlyKeeperOwns ==
  /\ \A s \in Store : role[s] \in Owning => s = Keeper
  /\ role[Keeper] \in Owning \cup {"prepared"}

\* Only the donor and the recipient are in the epoch of the migration. After the
\* cutover, the donor waits until the recipient has committed.
SidesMatch ==
  IsMigrating =>
    /\ Donor # Recipient /\ peer[Donor] = Recipient
    /\ IsIn(Donor, TopEpoch, Donating \cup {"released"})
    /\ \A s \in Store \ {Donor} : epoch[s] = TopEpoch =>
         s = Recipient /\ peer[s] = Donor /\ role[s] \in Receiving \cup {"idle"}

\* The donor does not refuse its own migration, and it commits only at the
\* cutover. A recipient that has prepared therefore stays prepared until then.
MessagesMatch ==
  \A m \in msgs : IsOfMigration(m) =>
    /\ IF m.type \in {"Copy", "Prepare", "Commit"}
       THEN m.from = Donor /\ m.to = Recipient
       ELSE m.from = Recipient /\ m.to = Donor /\ epoch[Recipient] = TopEpoch
    /\ m.type = "Prepared" => role[Recipient] = "prepared"
    /\ m.type = "Commit" => role[Keeper] = "prepared"
    /\ m.type # "Done"

\* Whether a Commit message of epoch e is harmless to store s: either s is the
\* holder, or s has left that migration.
MayCommit(s, e) == e <= epoch[s] /\ (IsIn(s, e, Receiving) => s = Keeper)

\* The cutover makes the recipient the holder. A store can receive the shard
\* again only in a later epoch.
CommitsAreSafe ==
  /\ \A s \in Store : role[s] = "released" => MayCommit(peer[s], epoch[s])
  /\ \A m \in msgs : m.type = "Commit" => MayCommit(m.to, m.epoch)

\* Each cutover has a greater epoch than the previous one, and its donor
\* remembers the new assignment.
LatestIsKnown ==
  /\ \E s \in Store : known[s] = latest
  /\ \A s \in Store : known[s].epoch < latest.epoch \/ known[s] = latest
  /\ latest.epoch <= TopEpoch
  /\ role[Keeper] \in Donating => latest.epoch < TopEpoch
  /\ role[Keeper] = "prepared" => latest.epoch = TopEpoch

KeeperIsHolder == Holder = Keeper

LEMMA LatestIsKnown => KeeperIsHolder
LEMMA KeeperIsHolder /\ OnlyKeeperOwns => OneOwner

-----------------------------------------------------------------------------
(* Part 2: the data. *)

IsDonating == role[Keeper] \in Donating
IsReceiving == IsIn(Recipient, TopEpoch, Receiving)

\* Whether an item is the holder's present item for key k, or an earlier one.
IsCopyOf(k, item) == item.version < data[Keeper][k].version \/ item = data[Keeper][k]

\* Every write raises the version, so version 0 has the initial value.
UnwrittenIsNil ==
  /\ \A s \in Store, k \in Key : data[s][k].version = 0 => data[s][k].val = Nil
  /\ \A m \in msgs : m.type = "Copy" /\ m.item.version = 0 => m.item.val = Nil

\* The donor marks a key as dirty when it writes the key. An unconfirmed key
\* that is not dirty has therefore not changed during the migration.
CopiesAreTrue ==
  \A m \in msgs : IsOfMigration(m) /\ IsDonating /\ m.type = "Copy" =>
    /\ IsCopyOf(m.key, m.item)
    /\ m.key \in uncopied[Keeper] \ dirty[Keeper] => m.item = data[Keeper][m.key]

\* The recipient stores a copy before it confirms it, and keeps the newest one.
ConfirmationsAreTrue ==
  \A m \in msgs : IsOfMigration(m) /\ IsDonating /\ m.type = "Copied" =>
    /\ IsReceiving => m.version <= data[Recipient][m.key].version
    /\ m.key \in uncopied[Keeper] \ dirty[Keeper] =>
         m.version = data[Keeper][m.key].version

\* A key is neither uncopied nor dirty only after the recipient has confirmed
\* the present version.
RecipientKeepsUp ==
  IsDonating =>
    \A k \in Key :
      /\ IsReceiving => IsCopyOf(k, data[Recipient][k])
      /\ k \notin uncopied[Keeper] \cup dirty[Keeper] =>
           /\ epoch[Recipient] = TopEpoch
           /\ IsReceiving => data[Recipient][k] = data[Keeper][k]

\* The donor asks the recipient to prepare only when it accepts no more writes
\* and has no dirty key.
PreparedIsFinal ==
  LET IsFinal(numbers) ==
        role[Keeper] # "donor" /\ dirty[Keeper] = {} /\ numbers = applied[Keeper]
  IN  /\ \A m \in msgs : IsOfMigration(m) /\ m.type = "Prepare" => IsFinal(m.applied)
      /\ IsDonating /\ IsIn(Recipient, TopEpoch, {"prepared"}) =>
           IsFinal(applied[Recipient])

-----------------------------------------------------------------------------
(* Part 3: the clients. *)

\* A client takes a new number for each request, and answers copy that number.
NumbersAreUsed ==
  /\ \A c \in Client : applied[Keeper][c] <= number[c]
  /\ \A m \in msgs :
       /\ m.type = "Request" => m.number <= number[m.from]
       /\ m.type = "Answer" => m.number <= number[m.to]

\* The owner applies a write before it answers, and the cutover keeps the
\* numbers of the applied writes.
AnsweredIsApplied ==
  \A m \in msgs : m.type = "Answer" /\ m.number = number[m.to] =>
    \A op \in asked[m.to] : op.kind = "put" => m.number <= applied[Keeper][m.to]

\* A client closes a request only when it has an answer.
ClosedIsApplied ==
  \A m \in msgs : m.type = "Request" =>
    IF m.number = number[m.from] /\ asked[m.from] # {} THEN m.op \in asked[m.from]
    ELSE m.op.kind = "put" => m.number <= applied[Keeper][m.from]

-----------------------------------------------------------------------------
Inv ==
  /\ FieldTypeOK /\ TypeOK /\ PastTypeOK
  /\ OnlyDonorsCopy /\ PeersAreOthers /\ KeeperIsAhead /\ OnlyKeeperOwns
  /\ SidesMatch /\ MessagesMatch /\ CommitsAreSafe /\ LatestIsKnown
  /\ UnwrittenIsNil /\ CopiesAreTrue /\ ConfirmationsAreTrue /\ RecipientKeepsUp
  /\ PreparedIsFinal /\ NumbersAreUsed /\ AnsweredIsApplied /\ ClosedIsApplied

THEOREM Spec /\ Past =>
  [](Inv /\ KeeperIsHolder /\ OneOwner) /\ NothingLost /\ AnswersAreCurrent

-----------------------------------------------------------------------------
(* Part 4: the map is linearizable. *)

\* The object that clients expect. The proof does not need the variable of that
\* module.
Seen == INSTANCE ShardMigrationHistory WITH possible <- {}

\* The updates are the writes, in the order in which the holders apply them.
Ordered == INSTANCE OrderedObject WITH
  State <- [Key -> Reply], Initial <- Blank, Apply <- Seen!Map

OrderTypeOK ==
  /\ states \in Seq([Key -> Reply]) /\ settled \in 0..Len(states)
  /\ since \in [Client -> 0..settled]
  /\ place \in [Client -> 0..Len(states)]
  /\ lastHeld \in [Client -> [Reply -> 0..Len(states)]]
  /\ point \in [Client -> Nat]

\* The cutover hands over equal data, so only a write changes the holder's map.
LastStateIsCurrent == \A k \in Key : Ordered!StateAt(Len(states))[k] = Current[k]

\* An open write has a place from the time when it is applied.
AppliedHasPlace ==
  \A c \in Client :
    place[c] > 0 <=> applied[Keeper][c] = number[c] /\ \E op \in asked[c] : op.kind = "put"

\* The answer to an open read is a value that its key has had since the read began.
AnswersWereCurrent ==
  \A m \in msgs : m.type = "Answer" /\ m.number = number[m.to] =>
    \A op \in asked[m.to] :
      IF op.kind = "put" THEN m.val = Nil
      ELSE /\ since[m.to] <= lastHeld[m.to][m.val]
           /\ Ordered!StateAt(lastHeld[m.to][m.val])[op.key] = m.val

WritesAreOrdered == Ordered!IsOrdered

AnswersWereCurrentUses == <<OnlyKeeperOwns, NumbersAreUsed, ClosedIsApplied, LastStateIsCurrent>>
WritesAreOrderedUses   == <<OnlyKeeperOwns, ClosedIsApplied, LastStateIsCurrent, AppliedHasPlace>>

OrderedObjectSpec == Ordered!Spec

OrderedObjectSpecUses ==
  <<NumbersAreUsed, AnsweredIsApplied, AppliedHasPlace, AnswersWereCurrent, WritesAreOrdered>>

THEOREM Spec /\ Past =>
  /\ [](OrderTypeOK /\ LastStateIsCurrent /\ AppliedHasPlace /\ AnswersWereCurrent)
  /\ []WritesAreOrdered /\ OrderedObjectSpec
=============================================================================
