--------------------------- MODULE ShardMigration ---------------------------
(***************************************************************************)
(* Live migration of a shard. The shard's data moves from one store, the   *)
(* donor, to another, the recipient, while clients read and write it.      *)
(*                                                                         *)
(* The donor copies the data key by key and tracks which keys are written  *)
(* in the meantime. It then copies those dirty keys again, and blocks      *)
(* writes while it copies the last of them. The cut-over is a two-phase    *)
(* commit with presumed abort: the recipient votes after writing its copy  *)
(* to disk, and the donor decides. The migration aborts if the donor       *)
(* crashes before it decides, or the recipient before it votes. Each       *)
(* attempt has a new epoch.                                                *)
(*                                                                         *)
(* Solves:  LinearObject for a map, see ShardMigrationHistory.             *)
(*                                                                         *)
(* Left out: other shards, deletes, and a store that never restarts.       *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Store,                    \* the stores
  First,                    \* the store that owns the shard in epoch 0
  Client,                   \* the clients
  Key,                      \* the keys of the shard
  Value                     \* the values that clients can write

Nil == 0

ASSUME Assumptions ==
  First \in Store /\ Store \cap Client = {} /\ Key # {} /\ Value \subseteq Nat \ {Nil}

Get(k)    == [kind |-> "get", key |-> k, val |-> Nil]
Put(k, v) == [kind |-> "put", key |-> k, val |-> v]
Operation == {Get(k) : k \in Key} \cup {Put(k, v) : k \in Key, v \in Value}

\* An item is the value of a key and its version, which is the number of writes
\* to the key.
Item        == [version : Nat, val : Value \cup {Nil}]
NoData      == [k \in Key |-> [version |-> 0, val |-> Nil]]
NoneApplied == [c \in Client |-> 0]

\* An assignment says which store became the owner in the migration with a given
\* epoch.
Assignment == [epoch : Nat, owner : Store]

Donating  == {"donor", "frozen"}
Owning    == {"owner"} \cup Donating
Receiving == {"recipient", "prepared"}

IsMessage(m) ==
  CASE m.type = "Request" -> m.from \in Client /\ m.to \in Store /\ m.op \in Operation
    [] m.type = "Answer"  -> m.from \in Store /\ m.to \in Client /\ m.val \in Value \cup {Nil}
    [] m.type = "Moved"   -> m.from \in Store /\ m.to \in Client /\ m.route \in Assignment
    [] OTHER ->
         /\ m.from \in Store /\ m.to \in Store \ {m.from} /\ m.epoch \in Nat
         /\ CASE m.type = "Copy"    -> m.key \in Key /\ m.item \in Item
              [] m.type = "Copied"  -> m.key \in Key /\ m.version \in Nat
              [] m.type = "Prepare" -> m.applied \in [Client -> Nat]
              [] OTHER -> m.type \in {"Prepared", "Commit", "Done", "Inquiry", "Refused"}

-----------------------------------------------------------------------------
VARIABLES
  up,                       \* up[s]: whether s is running
  role,                     \* role[s]: the role of s for the shard
  epoch,                    \* epoch[s]: the last migration in which s took part
  peer,                     \* peer[s]: the other store in the migration epoch[s]
  known,                    \* known[s]: the last cut-over in which s took part
  data,                     \* data[s][k]: the item that s stores for key k
  applied,                  \* applied[s][c]: the sequence number of client c's last write that
                            \* data[s] includes
  uncopied,                 \* uncopied[s]: the keys whose first copy the recipient has not yet
                            \* confirmed
  dirty,                    \* dirty[s]: keys with a write that the recipient has not confirmed
  route,                    \* route[c]: the newest assignment that c knows
  number,                   \* number[c]: number of operations that c has begun
  asked,                    \* asked[c]: a set that contains the pending operation of c, or {} if it
                            \* has none
  told,                     \* told[c]: the value in the last response that c received
  msgs                      \* the messages in flight; each may arrive many times

epochVars  == <<epoch, peer>>
dataVars   == <<data, applied>>
copyVars   == <<uncopied, dirty>>
storeVars  == <<up, role, epochVars, known, dataVars, copyVars>>
clientVars == <<route, number, asked, told>>
vars       == <<storeVars, clientVars, msgs>>

TypeOK ==
  /\ up \in [Store -> BOOLEAN]
  /\ role \in [Store -> Owning \cup Receiving \cup {"released", "idle"}]
  /\ epoch \in [Store -> Nat]
  /\ peer \in [Store -> Store]
  /\ known \in [Store -> Assignment]
  /\ data \in [Store -> [Key -> Item]]
  /\ applied \in [Store -> [Client -> Nat]]
  /\ uncopied \in [Store -> SUBSET Key]
  /\ dirty \in [Store -> SUBSET Key]
  /\ route \in [Client -> Assignment]
  /\ number \in [Client -> Nat]
  /\ asked \in [Client -> {{}} \cup {{op} : op \in Operation}]
  /\ told \in [Client -> Value \cup {Nil}]
  /\ \A m \in msgs : IsMessage(m)

Init ==
  /\ up = [s \in Store |-> TRUE]
  /\ role = [s \in Store |-> IF s = First THEN "owner" ELSE "idle"]
  /\ epoch = [s \in Store |-> 0]
  /\ peer = [s \in Store |-> First]
  /\ known = [s \in Store |-> [epoch |-> 0, owner |-> First]]
  /\ data = [s \in Store |-> NoData]
  /\ applied = [s \in Store |-> NoneApplied]
  /\ uncopied = [s \in Store |-> {}]
  /\ dirty = [s \in Store |-> {}]
  /\ route = [c \in Client |-> [epoch |-> 0, owner |-> First]]
  /\ number = [c \in Client |-> 0]
  /\ asked = [c \in Client |-> {}]
  /\ told = [c \in Client |-> Nil]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

Send(m) == msgs' = msgs \cup {m}

ToPeer(s, type) == [type |-> type, from |-> s, to |-> peer[s], epoch |-> epoch[s]]
ReplyTo(m, type) == [type |-> type, from |-> m.to, to |-> m.from, epoch |-> m.epoch]

Copy(s, k) ==
  [type |-> "Copy", from |-> s, to |-> peer[s], epoch |-> epoch[s], key |-> k, item |-> data[s][k]]

Copied(m) ==
  [type |-> "Copied", from |-> m.to, to |-> m.from, epoch |-> m.epoch,
   key |-> m.key, version |-> m.item.version]

Request(c, s, n, op) == [type |-> "Request", from |-> c, to |-> s, number |-> n, op |-> op]

Answer(m, v) == [type |-> "Answer", from |-> m.to, to |-> m.from, number |-> m.number, val |-> v]

Gets(s, m, type) == m.type = type /\ m.to = s /\ up[s]
IsCurrent(s, m)  == m.epoch = epoch[s]
Become(s, new)   == role' = [role EXCEPT ![s] = new]

\* The donor aborts the migration and remains the owner.
KeepShard(s) ==
  /\ Become(s, "owner")
  /\ uncopied' = [uncopied EXCEPT ![s] = {}]
  /\ dirty' = [dirty EXCEPT ![s] = {}]
  /\ UNCHANGED dataVars

DropShard(s) ==
  /\ Become(s, "idle")
  /\ data' = [data EXCEPT ![s] = NoData]
  /\ applied' = [applied EXCEPT ![s] = NoneApplied]
  /\ UNCHANGED copyVars

-----------------------------------------------------------------------------
(* A store and its clients.                                                *)

\* A frozen donor can still serve reads, because no other store accepts writes
\* before the donor has decided.
ServesReads(s)   == role[s] \in Owning
ServesWrites(s)  == role[s] \in {"owner", "donor"}
IsTracked(s, k)  == role[s] = "donor"

\* Store s answers a read from its data.
ServeRead(s, m) ==
  /\ Gets(s, m, "Request") /\ m.op.kind = "get"
  /\ ServesReads(s)
  /\ Send(Answer(m, data[s][m.op.key].val))
  /\ UNCHANGED <<storeVars, clientVars>>

\* A write takes effect only once, even if it arrives several times or reaches
\* several owners of the shard.
ServeWrite(s, m) ==
  /\ Gets(s, m, "Request") /\ m.op.kind = "put"
  /\ ServesWrites(s)
  /\ IF m.number <= applied[s][m.from]
     \* Store s has already applied this write, and only answers again.
     THEN UNCHANGED <<dataVars, dirty>>
     \* Store s applies the write, and answers.
     ELSE /\ data' = [data EXCEPT ![s][m.op.key] = [version |-> @.version + 1, val |-> m.op.val]]
          /\ applied' = [applied EXCEPT ![s][m.from] = m.number]
          /\ dirty' = [dirty EXCEPT ![s] = IF IsTracked(s, m.op.key) THEN @ \cup {m.op.key} ELSE @]
  /\ Send(Answer(m, Nil))
  /\ UNCHANGED <<up, role, epochVars, known, uncopied, clientVars>>

\* Store s tells a client which other store owns the shard.
Redirect(s, m) ==
  /\ Gets(s, m, "Request")
  /\ known[s].owner # s
  /\ Send([type |-> "Moved", from |-> s, to |-> m.from, route |-> known[s]])
  /\ UNCHANGED <<storeVars, clientVars>>

-----------------------------------------------------------------------------
(* Actions of the donor. The donor resends each message until it gets a    *)
(* response.                                                               *)

IsOther(s, r) == r # s

\* The owner begins a migration to store r. Only the owner creates new epochs,
\* so epochs are unique even though no central directory assigns them.
Migrate(s, r) ==
  /\ up[s] /\ role[s] = "owner"
  /\ IsOther(s, r)
  /\ Become(s, "donor")
  /\ epoch' = [epoch EXCEPT ![s] = @ + 1]
  /\ peer' = [peer EXCEPT ![s] = r]
  /\ uncopied' = [uncopied EXCEPT ![s] = Key]
  /\ UNCHANGED <<up, known, dataVars, dirty, clientVars, msgs>>

\* The donor sends a key whose first copy has not been confirmed.
CopyKey(s, k) ==
  /\ k \in uncopied[s]
  /\ Send(Copy(s, k))
  /\ UNCHANGED <<storeVars, clientVars>>

\* The donor sends a dirty key again.
CatchUp(s, k) ==
  /\ uncopied[s] = {}
  /\ k \in dirty[s]
  /\ Send(Copy(s, k))
  /\ UNCHANGED <<storeVars, clientVars>>

\* Whether m confirms the current version of its key. The key may have been
\* written again while its copy was in flight.
IsLatest(s, m) == m.version = data[s][m.key].version

\* The donor learns that a copy has arrived. The key is clean if that copy has
\* its current version.
RcvCopied(s, m) ==
  /\ Gets(s, m, "Copied") /\ IsCurrent(s, m)
  /\ m.key \in uncopied[s] \cup dirty[s]
  /\ uncopied' = [uncopied EXCEPT ![s] = @ \ {m.key}]
  \* THEN: The donor learns that the current version of a key has arrived.
  \* ELSE: The donor learns that an old version of a key has arrived, so the key stays dirty.
  /\ dirty' = [dirty EXCEPT ![s] = IF IsLatest(s, m) THEN @ \ {m.key} ELSE @]
  /\ UNCHANGED <<up, role, epochVars, known, dataVars, clientVars, msgs>>

\* The donor stops accepting writes, because otherwise it might never catch up.
Freeze(s) ==
  /\ role[s] = "donor"
  /\ uncopied[s] = {}
  /\ Become(s, "frozen")
  /\ UNCHANGED <<up, epochVars, known, dataVars, copyVars, clientVars, msgs>>

HasCaughtUp(s) == dirty[s] = {}
Sessions(s)    == applied[s]

\* The frozen donor has no dirty keys, and asks the recipient for its vote.
Prepare(s) ==
  /\ role[s] = "frozen"
  /\ HasCaughtUp(s)
  /\ Send([type |-> "Prepare", from |-> s, to |-> peer[s], epoch |-> epoch[s],
           applied |-> Sessions(s)])
  /\ UNCHANGED <<storeVars, clientVars>>

\* The donor receives the recipient's vote and decides to commit. From this step
\* on, the recipient's copy is the authoritative data of the shard.
CutOver(s, m) ==
  /\ Gets(s, m, "Prepared") /\ IsCurrent(s, m)
  /\ role[s] = "frozen"
  /\ Become(s, "released")
  /\ known' = [known EXCEPT ![s] = [epoch |-> epoch[s], owner |-> peer[s]]]
  /\ Send(ToPeer(s, "Commit"))
  /\ UNCHANGED <<up, epochVars, dataVars, copyVars, clientVars>>

\* The donor sends its decision again.
CommitAgain(s) ==
  /\ up[s] /\ role[s] = "released"
  /\ Send(ToPeer(s, "Commit"))
  /\ UNCHANGED <<storeVars, clientVars>>

\* The donor learns that the recipient is the owner, and deletes its own data.
CleanUp(s, m) ==
  /\ Gets(s, m, "Done") /\ IsCurrent(s, m)
  /\ role[s] = "released"
  /\ DropShard(s)
  /\ UNCHANGED <<up, epochVars, known, clientVars, msgs>>

\* The donor times out and aborts the migration. The recipient learns of the
\* abort when it sends an Inquiry.
Abort(s) ==
  /\ role[s] \in Donating
  /\ KeepShard(s)
  /\ UNCHANGED <<up, epochVars, known, clientVars, msgs>>

-----------------------------------------------------------------------------
(* The recipient.                                                          *)

\* Whether message m belongs to a migration that is new to store s. A recipient
\* that has crashed during a migration must not rejoin that migration. The crash
\* has erased the recipient's copies of some keys, although the recipient had
\* already confirmed these copies to the donor.
IsNew(s, m) == m.epoch > epoch[s]

\* Store s becomes the recipient of a new migration. The epoch of m is newer
\* than the epoch of s. This shows that the previous migration in which s took
\* part has been committed or aborted.
Join(s, m) ==
  /\ Gets(s, m, "Copy") /\ IsNew(s, m)
  /\ Become(s, "recipient")
  /\ epoch' = [epoch EXCEPT ![s] = m.epoch]
  /\ peer' = [peer EXCEPT ![s] = m.from]
  /\ data' = [data EXCEPT ![s] = [NoData EXCEPT ![m.key] = m.item]]
  /\ applied' = [applied EXCEPT ![s] = NoneApplied]
  /\ Send(Copied(m))
  /\ UNCHANGED <<up, known, copyVars, clientVars>>

Newest(own, item) == IF item.version > own.version THEN item ELSE own

\* The recipient keeps the newer version of the key, and confirms the copy.
\* If nothing changes: the recipient already has this version or a later one.
RcvCopy(s, m) ==
  /\ Gets(s, m, "Copy") /\ IsCurrent(s, m)
  /\ role[s] = "recipient"
  /\ data' = [data EXCEPT ![s][m.key] = Newest(@, m.item)]
  /\ Send(Copied(m))
  /\ UNCHANGED <<up, role, epochVars, known, applied, copyVars, clientVars>>

\* The recipient votes to commit. From this step on, its copy must be on disk.
\* Before this step, the copy may be kept only in memory.
RcvPrepare(s, m) ==
  /\ Gets(s, m, "Prepare") /\ IsCurrent(s, m)
  /\ role[s] \in Receiving
  /\ Become(s, "prepared")
  /\ applied' = [applied EXCEPT ![s] = m.applied]
  /\ Send(ReplyTo(m, "Prepared"))
  /\ UNCHANGED <<up, epochVars, known, data, copyVars, clientVars>>

RcvCommit(s, m) ==
  /\ Gets(s, m, "Commit")
  /\ IF role[s] = "prepared" /\ IsCurrent(s, m)
     \* The recipient learns of the commit, and becomes the owner.
     THEN /\ Become(s, "owner")
          /\ known' = [known EXCEPT ![s] = [epoch |-> m.epoch, owner |-> s]]
     \* Store s confirms a commit that it has already handled.
     ELSE UNCHANGED <<role, known>>
  /\ Send(ReplyTo(m, "Done"))
  /\ UNCHANGED <<up, epochVars, dataVars, copyVars, clientVars>>

\* The recipient times out and asks the donor whether it has aborted.
Inquire(s) ==
  /\ up[s] /\ role[s] \in Receiving
  /\ Send(ToPeer(s, "Inquiry"))
  /\ UNCHANGED <<storeVars, clientVars>>

-----------------------------------------------------------------------------
(* Actions that both the donor and the recipient can take.                 *)

\* Whether store s has stopped taking part in the migration with epoch e. A
\* donor that has cut over keeps taking part until the recipient knows the
\* decision.
HasLeft(s, e) == e <= epoch[s] /\ (e = epoch[s] => role[s] \in {"owner", "idle"})

\* Store s refuses a message of a migration that it has left.
Refuse(s, m) ==
  /\ m.type \in {"Copy", "Prepare", "Inquiry"} /\ m.to = s /\ up[s]
  /\ HasLeft(s, m.epoch)
  /\ Send(ReplyTo(m, "Refused"))
  /\ UNCHANGED <<storeVars, clientVars>>

\* Store s learns that the migration is aborted. A donor keeps the shard, and a
\* recipient drops its copy.
RcvRefused(s, m) ==
  /\ Gets(s, m, "Refused") /\ IsCurrent(s, m)
  /\ role[s] \in Donating \cup Receiving
  \* THEN: The donor learns that the migration is aborted, and keeps the shard.
  \* ELSE: The recipient learns that the migration is aborted, and drops its copy.
  /\ IF role[s] \in Donating THEN KeepShard(s) ELSE DropShard(s)
  /\ UNCHANGED <<up, epochVars, known, clientVars, msgs>>

\* A donor that crashes loses its progress. A recipient that crashes before it
\* has voted loses its copy of the data. Both the progress and that copy are
\* only in memory.
LosesProgress(s) == role[s] \in Donating
LosesCopy(s)     == role[s] = "recipient"

\* Store s crashes. A donor that has not decided is the owner again, and a
\* recipient that has not voted loses its copy.
Crash(s) ==
  /\ up[s]
  /\ up' = [up EXCEPT ![s] = FALSE]
  \* THEN: Store s crashes as a donor that has not decided, so it is the owner again.
  /\ IF LosesProgress(s) THEN KeepShard(s)
     \* THEN: Store s crashes as a recipient that has not voted, so it loses its copy.
     ELSE IF LosesCopy(s) THEN DropShard(s)
     \* Store s crashes, and keeps its role and its data.
     ELSE UNCHANGED <<role, dataVars, copyVars>>
  /\ UNCHANGED <<epochVars, known, clientVars, msgs>>

\* Store s restarts with the state on its disk.
Restart(s) ==
  /\ ~ up[s]
  /\ up' = [up EXCEPT ![s] = TRUE]
  /\ UNCHANGED <<role, epochVars, known, dataVars, copyVars, clientVars, msgs>>

-----------------------------------------------------------------------------
(* A client.                                                               *)

Begin(c, op) ==
  /\ number' = [number EXCEPT ![c] = @ + 1]
  /\ asked' = [asked EXCEPT ![c] = {op}]
  /\ Send(Request(c, route[c].owner, number[c] + 1, op))
  /\ UNCHANGED <<storeVars, route, told>>

\* Client c sends a read of k to the owner in its route.
Read(c, k) ==
  /\ asked[c] = {}
  /\ Begin(c, Get(k))

\* Client c sends a write of k to the owner in its route.
Write(c, k, v) ==
  /\ asked[c] = {}
  /\ Begin(c, Put(k, v))

\* The client times out and resends the operation with the same number.
Retry(c) ==
  /\ \E op \in asked[c] : Send(Request(c, route[c].owner, number[c], op))
  /\ UNCHANGED <<storeVars, clientVars>>

\* Client c learns of a newer route, and sends any pending operation along it.
Reroute(c, m) ==
  /\ m.type = "Moved" /\ m.to = c
  /\ m.route.epoch > route[c].epoch
  /\ route' = [route EXCEPT ![c] = m.route]
  /\ msgs' = msgs \cup {Request(c, m.route.owner, number[c], op) : op \in asked[c]}
  /\ UNCHANGED <<storeVars, number, asked, told>>

\* Client c receives the answer to its pending operation.
RcvAnswer(c, m) ==
  /\ m.type = "Answer" /\ m.to = c /\ m.number = number[c]
  /\ asked[c] # {}
  /\ asked' = [asked EXCEPT ![c] = {}]
  /\ told' = [told EXCEPT ![c] = m.val]
  /\ UNCHANGED <<storeVars, route, number, msgs>>

-----------------------------------------------------------------------------
(* The network.                                                            *)

\* The network loses message m.
LoseMessage(m) ==
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<storeVars, clientVars>>

-----------------------------------------------------------------------------
\* The steps of store s that continue a migration or a client operation that is
\* already under way. A restart counts as such a step.
StoreStep(s) ==
  \/ Freeze(s) \/ Prepare(s) \/ CommitAgain(s) \/ Inquire(s) \/ Restart(s)
  \/ \E k \in Key : CopyKey(s, k) \/ CatchUp(s, k)
  \/ \E m \in msgs :
       \/ ServeRead(s, m) \/ ServeWrite(s, m) \/ Redirect(s, m)
       \/ RcvCopied(s, m) \/ CutOver(s, m) \/ CleanUp(s, m)
       \/ Join(s, m) \/ RcvCopy(s, m) \/ RcvPrepare(s, m) \/ RcvCommit(s, m)
       \/ Refuse(s, m) \/ RcvRefused(s, m)

ClientStep(c) == Retry(c) \/ \E m \in msgs : Reroute(c, m) \/ RcvAnswer(c, m)

Next ==
  \/ \E s \in Store : StoreStep(s) \/ Abort(s) \/ Crash(s)
  \/ \E s, r \in Store : Migrate(s, r)
  \/ \E c \in Client : ClientStep(c)
  \/ \E c \in Client, k \in Key : Read(c, k) \/ \E v \in Value : Write(c, k, v)
  \/ \E m \in msgs : LoseMessage(m)

\* Once faults and new work stop (see GetsQuiet), a node can take only finitely
\* many steps. No action of a node can therefore starve the node's other
\* actions, so one fairness condition per node is enough. Abort has no fairness
\* condition.
Fairness ==
  /\ \A s \in Store : WF_vars(StoreStep(s))
  /\ \A c \in Client : WF_vars(ClientStep(c))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

\* Latest is the most recent cut-over. Holder is the store that has held the
\* shard since that cut-over, and Shard is the data of that store.
Latest == CHOOSE a \in {known[s] : s \in Store} : \A s \in Store : known[s].epoch <= a.epoch
Holder == Latest.owner
Shard  == [data |-> data[Holder], applied |-> applied[Holder]]

\* Only the recipient of the last cut-over, or else the first owner, serves.
OneOwner == \A s \in Store : role[s] \in Owning => s = Holder

\* The data of the shard changes only through a write for which a client is
\* waiting, and each write changes the data only once. So no cut-over, crash or
\* clean-up changes the data.
NothingLost ==
  [][\/ Shard' = Shard
     \/ \E c \in Client : \E op \in asked[c] :
          /\ op.kind = "put" /\ Shard.applied[c] < number[c]
          /\ Shard' = [Shard EXCEPT !.data[op.key] = [version |-> @.version + 1, val |-> op.val],
                                    !.applied[c] = number[c]]]_vars

\* At the moment when a store sends a response to a client's pending operation,
\* the response agrees with the current data of the shard.
AnswersAreCurrent ==
  [][\A m \in msgs' \ msgs :
       m.type = "Answer" /\ m.number = number[m.to] =>
         \A op \in asked[m.to] :
           IF op.kind = "get" THEN m.val = Shard.data[op.key].val
                              ELSE Shard'.applied[m.to] = m.number]_vars

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* Eventually there are no more losses, crashes, new migrations or new
\* operations.
GetsQuiet ==
  <>[][/\ msgs \subseteq msgs'
       /\ \A s \in Store : up[s] => up'[s]
       /\ UNCHANGED <<epoch, number>>]_vars

\* If GetsQuiet holds, one store ends up as the owner, and no other store keeps
\* a copy.
MigrationEnds ==
  GetsQuiet =>
    <>[](\A s \in Store : IF s = Holder THEN role[s] = "owner"
                                        ELSE role[s] = "idle" /\ data[s] = NoData)

AllAnswered == GetsQuiet => <>[](\A c \in Client : asked[c] = {})

THEOREM Spec => /\ [](TypeOK /\ OneOwner) /\ NothingLost /\ AnswersAreCurrent
                /\ MigrationEnds /\ AllAnswered
=============================================================================
