-------------------------- MODULE ShardHandoffProof -------------------------
(***************************************************************************)
(* Proof that no acknowledged write is lost when the shard moves, for any  *)
(* number of servers, clients and moves. Each epoch has one owner. When    *)
(* that owner loads the shard, the store raises its fence to the owner's   *)
(* epoch and returns all earlier writes. From then on, the store sends no  *)
(* new data to any other server.                                           *)
(*                                                                         *)
(* The writes take effect in the order of their versions, and no read      *)
(* returns an older version than one that a client had been told when the  *)
(* read began. This is a behaviour of OrderedObject, which                 *)
(* OrderedObjectProof shows to be linearizable.                            *)
(***************************************************************************)
EXTENDS ShardHandoffInvariants, Sequences

VARIABLES
  issued,         \* all assignments so far
  lastWrite,      \* lastWrite[c]: the version that c's latest stored write created
  ackedNumber,    \* ackedNumber[c]: the number of c's latest acknowledged write
  ackedVersion,   \* ackedVersion[c]: the highest version of c's acknowledged writes
  states,         \* states[n]: the register in version n
  settled,        \* the highest version that any client has been told
  since,          \* since[c]: the value of `settled` when c's request began
  place,          \* place[c]: the version of c's open write, once it is stored, or 0
  reply           \* reply[c]: the result of c's last request

historyVars == <<vars, issued, lastWrite, ackedNumber, ackedVersion>>
orderVars   == <<states, settled, since, place, reply>>

IsWriting(c) == \E op \in asked[c] : op.kind = "put"
WriteEnds(c) == IsWriting(c) /\ asked'[c] = {}
Begins(c)    == asked[c] = {} /\ asked'[c] # {}
Ends(c)      == asked[c] # {} /\ asked'[c] = {}
Settles(c)   == Ends(c) /\ told'[c].version > settled

HistoryInit ==
  /\ issued = {assigned}
  /\ lastWrite = [c \in Client |-> 0]
  /\ ackedNumber = [c \in Client |-> 0]
  /\ ackedVersion = [c \in Client |-> 0]

OrderInit ==
  /\ states = <<>>
  /\ settled = 0
  /\ since = [c \in Client |-> 0]
  /\ place = [c \in Client |-> 0]
  /\ reply = [c \in Client |-> Nil]

HistoryNext ==
  /\ issued' = issued \cup {assigned'}
  /\ lastWrite' = [c \in Client |->
       IF applied'[c] > applied[c] THEN stored'.version ELSE lastWrite[c]]
  /\ ackedNumber' = [c \in Client |-> IF WriteEnds(c) THEN number[c] ELSE ackedNumber[c]]
  /\ ackedVersion' = [c \in Client |->
       IF WriteEnds(c) /\ lastWrite[c] > ackedVersion[c] THEN lastWrite[c] ELSE ackedVersion[c]]

OrderNext ==
  /\ states' = IF stored'.version > stored.version THEN Append(states, <<stored'.val>>) ELSE states
  /\ settled' = IF \E c \in Client : Settles(c)
                THEN told'[CHOOSE c \in Client : Settles(c)].version ELSE settled
  /\ since' = [c \in Client |-> IF Begins(c) THEN settled ELSE since[c]]
  /\ place' = [c \in Client |->
       IF applied'[c] > applied[c] THEN stored'.version ELSE IF Ends(c) THEN 0 ELSE place[c]]
  /\ reply' = [c \in Client |->
       IF ~ Ends(c) THEN reply[c] ELSE IF Get \in asked[c] THEN told'[c].val ELSE Nil]

History == HistoryInit /\ OrderInit /\ [][HistoryNext /\ OrderNext]_<<historyVars, orderVars>>

Copy == [version : Nat, val : Nat]

\* Types of the domains and fields that TypeOK does not constrain.
DomainTypeOK == DOMAIN cache = Server /\ DOMAIN told = Client
HistoryTypeOK ==
  /\ lastWrite \in [Client -> Nat]
  /\ ackedNumber \in [Client -> Nat]
  /\ ackedVersion \in [Client -> Nat]
FieldTypeOK ==
  /\ issued \subseteq Assignment
  /\ \A m \in msgs :
       /\ m.type = "Loaded" =>
            m \in [type : {"Loaded"}, to : Server, epoch : Nat, copy : Copy]
       /\ m.type = "Written" =>
            m \in [type : {"Written"}, to : Server, client : Client,
                   number : Nat, copy : Copy]
       /\ m.type = "Answer" =>
            m \in [type : {"Answer"}, from : Server, to : Client,
                   number : Nat, copy : Copy]

\* Each new assignment gets the next epoch, so epochs are unique.
EpochsAreUnique ==
  /\ \A a \in issued : a.epoch <= assigned.epoch
  /\ \A a, b \in issued : a.epoch = b.epoch => a.owner = b.owner

\* Only the directory creates assignments. All other nodes and all messages copy
\* them.
AssignmentsAreIssued ==
  /\ assigned \in issued /\ fence \in issued
  /\ \A s \in Server : known[s] \in issued
  /\ \A c \in Client : route[c] \in issued
  /\ \A m \in msgs :
       /\ m.type \in {"Assigned", "Fenced", "Moved"} => News(m) \in issued
       /\ m.type \in {"Load", "Access"} => Claim(m) \in issued

Inv ==
  /\ DomainTypeOK /\ FieldTypeOK /\ TypeOK /\ HistoryTypeOK
  /\ EpochsAreUnique /\ OnlyOwnersWork /\ AssignmentsAreIssued
  /\ FenceComesFirst /\ StoreIsNewest /\ LoadIsNewest /\ OwnerIsNewest

LEMMA EpochsAreUnique /\ OnlyOwnersWork /\ AssignmentsAreIssued =>
        OneOwnerPerEpoch
LEMMA StoreIsNewest /\ OwnerIsNewest => AcknowledgedKept

THEOREM Spec /\ History => [](Inv /\ OneOwnerPerEpoch /\ AcknowledgedKept)

\* Every write that was ever acknowledged has been stored. Its version, or a
\* newer one, is in the store and in the cache of each serving server that is
\* not fenced. Unlike AcknowledgedKept, this does not rely on the version that
\* the answer reports.
WritesKept ==
  \A c \in Client :
    /\ ackedNumber[c] <= applied[c]
    /\ ackedVersion[c] <= stored.version
    /\ \A s \in Server :
         Serves(s) /\ known[s].epoch >= fence.epoch => ackedVersion[c] <= cache[s].version

\* Client c has made request n. If that is its open write, the condition holds.
IfOpenWrite(c, n, condition) == n <= number[c] /\ (n = number[c] /\ IsWriting(c) => condition)

\* No server or store treats an open write as a read.
WritesStayWrites ==
  \A m \in msgs :
    /\ m.type = "Request" => IfOpenWrite(m.from, m.number, IsWrite(m))
    /\ m.type = "Access" => IfOpenWrite(m.client, m.number, IsWrite(m))
    /\ m.type = "Confirmed" => IfOpenWrite(m.client, m.number, FALSE)

Includes(c, m) == IfOpenWrite(c, m.number, m.number <= applied[c] /\ lastWrite[c] <= m.copy.version)

\* An answer to an open write has a copy that includes the write.
AnswersIncludeWrites ==
  /\ \A c \in Client : lastWrite[c] <= stored.version
  /\ \A m \in msgs :
       /\ m.type = "Written" => Includes(m.client, m)
       /\ m.type = "Answer" => Includes(m.to, m)

\* The copy that the next owner is loading includes all acknowledged writes.
LoadIncludesWrites ==
  \A m \in msgs, c \in Client :
    m.type = "Loaded" /\ ~ IsFenced(m) /\ role[m.to] = "loading" /\ IsCurrent(m.to, m)
      => ackedVersion[c] <= m.copy.version

THEOREM Spec /\ History =>
  [](WritesStayWrites /\ AnswersIncludeWrites /\ LoadIncludesWrites /\ WritesKept)

-----------------------------------------------------------------------------
\* The register is linearizable.

\* The updates are the writes, in the order in which the store applies them.
Ordered == INSTANCE OrderedObject WITH
  Reply <- Value \cup {Nil}, State <- Seq(Value), Initial <- <<>>, Apply <- Register,
  told <- reply, point <- [c \in Client |-> told[c].version]

OrderTypeOK ==
  /\ states \in Seq(Seq(Value)) /\ Len(states) = stored.version
  /\ settled \in Nat /\ since \in [Client -> 0..settled]
  /\ place \in [Client -> 0..Len(states)]
  /\ reply \in [Client -> Value \cup {Nil}]

\* A client sends only its open request, and it closes a write only after the
\* store has applied it.
IsRequested(c, n, op) ==
  /\ n <= number[c]
  /\ IF n = number[c] /\ asked[c] # {} THEN op \in asked[c]
     ELSE op.kind = "put" => n <= applied[c]

OnlyRequestsAreSent ==
  /\ \A c \in Client : applied[c] <= number[c]
  /\ \A m \in msgs :
       /\ m.type = "Request" => IsRequested(m.from, m.number, m.op)
       /\ m.type = "Access" =>
            IsRequested(m.client, m.number, m.op) /\ m.epoch <= known[m.from].epoch
       /\ m.type = "Written" /\ m.number = number[m.client] => Get \notin asked[m.client]

OnlyRequestsAreSentUses == <<WritesStayWrites, AnswersIncludeWrites>>

IsTrueCopy(d) == d.version > 0 => d.version <= Len(states) /\ states[d.version] = <<d.val>>

\* Every copy has the value that its version had in the store.
CopiesAreTrue ==
  /\ IsTrueCopy(stored) /\ \A s \in Server : IsTrueCopy(cache[s])
  /\ \A m \in msgs : m.type \in {"Loaded", "Written", "Answer"} => IsTrueCopy(m.copy)

\* Whether server s serves, or will serve, at least version n.
ServesAtLeast(s, n) ==
  /\ Serves(s) => n <= cache[s].version
  /\ \A m \in msgs :
       m.type = "Loaded" /\ m.to = s /\ role[s] = "loading" /\ IsCurrent(s, m) =>
         n <= m.copy.version

\* No answer is ahead of the store, or of a server that is not fenced.
OwnerHasSettled ==
  /\ settled <= stored.version
  /\ \A s \in Server : known[s].epoch >= fence.epoch => ServesAtLeast(s, settled)

OwnerHasSettledUses == <<FenceComesFirst, StoreIsNewest, LoadIsNewest, OwnerIsNewest>>

IsOpenRead(c, n) == n = number[c] /\ Get \in asked[c]

\* The store confirms a read only to a server that is not fenced. If that server
\* loads the shard again before it answers, it gets an even newer version.
ReadsAreFresh ==
  \A m \in msgs :
    /\ m.type = "Confirmed" /\ IsOpenRead(m.client, m.number) =>
         ServesAtLeast(m.to, since[m.client])
    /\ m.type = "Answer" /\ IsOpenRead(m.to, m.number) => since[m.to] <= m.copy.version

ReadsAreFreshUses ==
  <<FenceComesFirst, WritesStayWrites, AnswersIncludeWrites, OnlyRequestsAreSent, OwnerHasSettled>>

\* An open write has a place from the time when it is stored.
StoredHasPlace ==
  \A c \in Client :
    /\ place[c] > 0 <=> IsWriting(c) /\ applied[c] = number[c]
    /\ place[c] > 0 => place[c] = lastWrite[c]

WritesAreOrdered == Ordered!IsOrdered

WritesAreOrderedUses ==
  <<AnswersIncludeWrites, OnlyRequestsAreSent, OwnerHasSettled, StoredHasPlace>>

OrderedObjectSpec == Ordered!Spec

OrderedObjectSpecUses ==
  <<AnswersIncludeWrites, OnlyRequestsAreSent, CopiesAreTrue, OwnerHasSettled, ReadsAreFresh,
    StoredHasPlace, WritesAreOrdered>>

THEOREM Spec /\ History =>
  /\ [](/\ OrderTypeOK /\ OnlyRequestsAreSent /\ CopiesAreTrue
        /\ OwnerHasSettled /\ ReadsAreFresh /\ StoredHasPlace /\ WritesAreOrdered)
  /\ OrderedObjectSpec
=============================================================================
