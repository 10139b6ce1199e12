---------------------------- MODULE ShardHandoff ----------------------------
(***************************************************************************)
(* Shard handoff. The ownership of a shard moves from server to server     *)
(* while clients use the shard. Here, the shard is a single register. Its  *)
(* data is in a store that all servers can reach, and its owner answers    *)
(* from a cache.                                                           *)
(*                                                                         *)
(* A directory assigns each owner a new epoch. It does not wait for the    *)
(* old owner, which may be down or partitioned, and does not even notify   *)
(* it. The new owner raises the store's fence to its epoch, and only then  *)
(* loads the data. The store rejects all requests from older epochs. A     *)
(* server answers no request without contacting the store, not even a      *)
(* read.                                                                   *)
(*                                                                         *)
(* Source:  M. Kleppmann, "Designing Data-Intensive Applications", 2017,   *)
(*          for fencing tokens.                                            *)
(*                                                                         *)
(* Time:    the shard may move at any moment, and there are no leases, so  *)
(*          no property depends on timing.                                 *)
(*                                                                         *)
(* Left out: other shards, how the directory and the store stay available, *)
(*           and how the directory detects that an owner has crashed.      *)
(***************************************************************************)
EXTENDS Naturals, SequentialObjects

CONSTANTS
  Server,                   \* the servers
  First,                    \* the server that owns the shard in epoch 0
  Client,                   \* the clients
  Value                     \* the values that clients can write

ASSUME First \in Server /\ Server \cap Client = {} /\ Value \subseteq Nat \ {Nil}

Operation == {Put(v) : v \in Value} \cup {Get}

Assignment == [epoch : Nat, owner : Server]

\* A copy of the shard's data has a value and a version, which is the number of
\* writes so far.
Empty     == [version |-> 0, val |-> Nil]
IsCopy(d) == d = Empty \/ d \in [version : Nat \ {0}, val : Value]

IsMessage(m) ==
  \/ m \in [type : {"Assigned"}, to : Server \cup Client, epoch : Nat, owner : Server]
  \/ m \in [type : {"Load"}, from : Server, epoch : Nat]
  \/ m \in [type : {"Fenced"}, to : Server, epoch : Nat, owner : Server]
  \/ m \in [type : {"Moved"}, from : Server, to : Client, epoch : Nat, owner : Server]
  \/ m \in [type : {"Request"}, from : Client, to : Server, epoch : Nat, number : Nat,
            op : Operation]
  \/ m \in [type : {"Access"}, from : Server, epoch : Nat, client : Client, number : Nat,
            op : Operation]
  \/ m \in [type : {"Confirmed"}, to : Server, client : Client, number : Nat]
  \/ m.type \in {"Loaded", "Written", "Answer"} /\ IsCopy(m.copy)

-----------------------------------------------------------------------------
VARIABLES
  assigned,                 \* at the directory: the authoritative assignment
  fence,                    \* at the store: the newest assignment whose owner has accessed the
                            \* store
  stored,                   \* at the store: the data of the shard
  applied,                  \* at the store: applied[c] is the sequence number of the last write of
                            \* client c
  known,                    \* known[s]: the newest assignment that s knows; on disk
  role,                     \* role[s]: the role of s in the epoch of known[s]
  cache,                    \* cache[s]: the copy of the data that s holds in memory
  route,                    \* route[c]: the newest assignment that c knows
  number,                   \* number[c]: number of operations that c has begun
  asked,                    \* asked[c]: a set that contains the pending operation of c, or {} if it
                            \* has none
  told,                     \* told[c]: the data in the last response that c received
  msgs                      \* the messages in flight

storeVars  == <<fence, stored, applied>>
serverVars == <<known, role, cache>>
clientVars == <<route, number, asked, told>>
vars       == <<assigned, storeVars, serverVars, clientVars, msgs>>

-----------------------------------------------------------------------------
TypeOK ==
  /\ assigned \in Assignment
  /\ fence \in Assignment
  /\ IsCopy(stored)
  /\ applied \in [Client -> Nat]
  /\ known \in [Server -> Assignment]
  /\ role \in [Server -> {"idle", "loading", "serving", "down"}]
  /\ \A s \in Server : IsCopy(cache[s])
  /\ route \in [Client -> Assignment]
  /\ number \in [Client -> Nat]
  /\ asked \in [Client -> {{}} \cup {{op} : op \in Operation}]
  /\ \A c \in Client : IsCopy(told[c])
  /\ \A m \in msgs : IsMessage(m)

Init ==
  /\ assigned = [epoch |-> 0, owner |-> First]
  /\ fence = assigned
  /\ stored = Empty
  /\ applied = [c \in Client |-> 0]
  /\ known = [s \in Server |-> assigned]
  /\ role = [s \in Server |-> IF s = First THEN "serving" ELSE "idle"]
  /\ cache = [s \in Server |-> Empty]
  /\ route = [c \in Client |-> assigned]
  /\ number = [c \in Client |-> 0]
  /\ asked = [c \in Client |-> {}]
  /\ told = [c \in Client |-> Empty]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

\* Guards on the actions of the environment. They are always true in the spec,
\* and a model overrides them to limit the number of states.
MayAssign(s)  == TRUE
MayTell(c)    == TRUE
MayAsk(c, op) == TRUE
MayCrash(s)   == TRUE
MayLose       == TRUE

Send(m) == msgs' = msgs \cup {m}

Assigned(n, a) == [type |-> "Assigned", to |-> n, epoch |-> a.epoch, owner |-> a.owner]
Load(s, epoch) == [type |-> "Load", from |-> s, epoch |-> epoch]
Loaded(m)      == [type |-> "Loaded", to |-> m.from, epoch |-> m.epoch, copy |-> stored]

Request(c, a, n, op) ==
  [type |-> "Request", from |-> c, to |-> a.owner, epoch |-> a.epoch, number |-> n, op |-> op]

Access(s, m) ==
  [type |-> "Access", from |-> s, epoch |-> known[s].epoch,
   client |-> m.from, number |-> m.number, op |-> m.op]

Answer(s, c, n, d) == [type |-> "Answer", from |-> s, to |-> c, number |-> n, copy |-> d]

\* News(m) is the assignment that message m reports. Claim(m) is the assignment
\* under which the sender of m claims to be the owner.
News(m)  == [epoch |-> m.epoch, owner |-> m.owner]
Claim(m) == [epoch |-> m.epoch, owner |-> m.from]

IsFenced(m)     == m.epoch < fence.epoch
IsWrite(m)      == m.op.kind = "put"
IsApplied(m)    == m.number <= applied[m.client]
IsUp(s)         == role[s] # "down"
Serves(s)       == role[s] = "serving"
IsCurrent(s, m) == m.epoch = known[s].epoch
Newest(own, d)  == IF d.version > own.version THEN d ELSE own

\* Server s clears its cache and takes a new role under assignment a.
Become(s, new, a) ==
  /\ known' = [known EXCEPT ![s] = a]
  /\ role' = [role EXCEPT ![s] = new]
  /\ cache' = [cache EXCEPT ![s] = Empty]
  /\ UNCHANGED <<assigned, storeVars, clientVars>>

\* Client c begins its next operation.
Begin(c, op) ==
  /\ number' = [number EXCEPT ![c] = @ + 1]
  /\ asked' = [asked EXCEPT ![c] = {op}]
  /\ Send(Request(c, route[c], number[c] + 1, op))
  /\ UNCHANGED <<assigned, storeVars, serverVars, route, told>>

-----------------------------------------------------------------------------
(* The directory.                                                          *)

\* The directory assigns the shard to s in a new epoch. Server s may already be
\* the owner, because an owner that has crashed needs a new epoch to serve
\* again.
Assign(s) ==
  /\ MayAssign(s)
  /\ assigned' = [epoch |-> assigned.epoch + 1, owner |-> s]
  /\ Send(Assigned(s, assigned'))
  /\ UNCHANGED <<storeVars, serverVars, clientVars>>

\* The directory resends the assignment to the owner, or sends it to a client.
\* The initial assignment need not be sent, because all nodes start with it.
Publish(n) ==
  /\ assigned.epoch > 0
  /\ IF n \in Client THEN MayTell(n) ELSE n = assigned.owner
  /\ Send(Assigned(n, assigned))
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

-----------------------------------------------------------------------------
(* Actions of the store. Each request that the store accepts raises the    *)
(* fence to the epoch of that request.                                     *)

\* The store raises the fence and sends the data to the new owner. No older
\* owner can write after this step, so the copy misses no write.
\* If nothing changes: the fence is already at the epoch of this request.
RcvLoad(m) ==
  /\ m.type = "Load"
  /\ ~ IsFenced(m)
  /\ fence' = Claim(m)
  /\ Send(Loaded(m))
  /\ UNCHANGED <<assigned, stored, applied, serverVars, clientVars>>

\* The store applies a write only once, however often it arrives and whichever
\* owner forwards it.
StoreWrite(m) ==
  /\ m.type = "Access" /\ IsWrite(m)
  /\ ~ IsFenced(m)
  /\ fence' = Claim(m)
  /\ IF IsApplied(m)
       \* The store has already applied this write, and only acknowledges it again.
       THEN UNCHANGED <<stored, applied>>
       \* The store applies the write, and acknowledges it.
       ELSE /\ stored' = [version |-> stored.version + 1, val |-> m.op.val]
            /\ applied' = [applied EXCEPT ![m.client] = m.number]
  /\ Send([type |-> "Written", to |-> m.from, client |-> m.client, number |-> m.number,
           copy |-> stored'])
  /\ UNCHANGED <<assigned, serverVars, clientVars>>

\* The store confirms a read, which proves that no newer owner had loaded the
\* data when the read began. The confirmation contains no data.
ConfirmRead(m) ==
  /\ m.type = "Access" /\ ~ IsWrite(m)
  /\ ~ IsFenced(m)
  /\ fence' = Claim(m)
  /\ Send([type |-> "Confirmed", to |-> m.from, client |-> m.client, number |-> m.number])
  /\ UNCHANGED <<assigned, stored, applied, serverVars, clientVars>>

\* The store rejects a request whose epoch is below the fence, and names the
\* newer assignment.
Refuse(m) ==
  /\ m.type \in {"Load", "Access"}
  /\ IsFenced(m)
  /\ Send([type |-> "Fenced", to |-> m.from, epoch |-> fence.epoch, owner |-> fence.owner])
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

-----------------------------------------------------------------------------
(* A server.                                                               *)

\* Server s receives a newer assignment and asks the store for the data. It
\* reloads the data even if it is still serving, because another server may have
\* owned the shard between the two assignments of s.
TakeOver(s, m) ==
  /\ IsUp(s)
  /\ m.type = "Assigned" /\ m.to = s
  /\ m.epoch > known[s].epoch
  /\ Become(s, "loading", News(m))
  /\ Send(Load(s, m.epoch))

\* Server s times out and asks for the data again, because the request or the
\* response may have been lost.
LoadAgain(s) ==
  /\ role[s] = "loading"
  /\ Send(Load(s, known[s].epoch))
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

\* Server s receives the data, and begins to serve.
RcvLoaded(s, m) ==
  /\ role[s] = "loading"
  /\ m.type = "Loaded" /\ m.to = s
  /\ IsCurrent(s, m)
  /\ role' = [role EXCEPT ![s] = "serving"]
  /\ cache' = [cache EXCEPT ![s] = m.copy]
  /\ UNCHANGED <<assigned, storeVars, known, clientVars, msgs>>

\* Server s forwards a client's request to the store. It does so for reads too,
\* because it cannot know whether it is still the owner.
Forward(s, m) ==
  /\ Serves(s)
  /\ m.type = "Request" /\ m.to = s
  /\ Send(Access(s, m))
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

\* Server s updates its cache before it acknowledges a write to the client.
\* If nothing changes: the cache of s already has this write or a later one.
RcvWritten(s, m) ==
  /\ Serves(s)
  /\ m.type = "Written" /\ m.to = s
  /\ cache' = [cache EXCEPT ![s] = Newest(@, m.copy)]
  /\ Send(Answer(s, m.client, m.number, cache'[s]))
  /\ UNCHANGED <<assigned, storeVars, known, role, clientVars>>

\* Server s answers a read from its cache, after the store has confirmed the
\* read. Since that confirmation, s may have begun to serve in a later epoch. In
\* that case, s has reloaded its cache since the confirmation, so the answer is
\* still correct.
RcvConfirmed(s, m) ==
  /\ Serves(s)
  /\ m.type = "Confirmed" /\ m.to = s
  /\ Send(Answer(s, m.client, m.number, cache[s]))
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

\* Server s learns of a newer assignment from the store, and becomes idle with
\* an empty cache.
StepDown(s, m) ==
  /\ IsUp(s)
  /\ m.type = "Fenced" /\ m.to = s
  /\ m.epoch > known[s].epoch
  /\ Become(s, "idle", News(m))
  /\ UNCHANGED msgs

\* Server s redirects a client to another owner, because s knows a newer
\* assignment than the one that the client has used.
Redirect(s, m) ==
  /\ IsUp(s)
  /\ m.type = "Request" /\ m.to = s
  /\ known[s].owner # s /\ known[s].epoch > m.epoch
  /\ Send([type |-> "Moved", from |-> s, to |-> m.from,
           epoch |-> known[s].epoch, owner |-> known[s].owner])
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

\* Server s crashes, and keeps only the assignment that it knows.
Crash(s) ==
  /\ MayCrash(s)
  /\ IsUp(s)
  /\ Become(s, "down", known[s])
  /\ UNCHANGED msgs

\* Server s restarts as idle and needs a new epoch to serve again. It must not
\* load the data again in the same epoch, because s may have sent a Load request
\* before the crash. The response to that old request may still be in flight,
\* and s could mistake it for the response to the new request.
Restart(s) ==
  /\ ~ IsUp(s)
  /\ Become(s, "idle", known[s])
  /\ UNCHANGED msgs

-----------------------------------------------------------------------------
(* A client.                                                               *)

\* Client c sends a read to the owner in its route.
Read(c) ==
  /\ MayAsk(c, Get)
  /\ asked[c] = {}
  /\ Begin(c, Get)

\* Client c sends a write of v to the owner in its route.
Write(c, v) ==
  /\ MayAsk(c, Put(v))
  /\ asked[c] = {}
  /\ Begin(c, Put(v))

\* The client times out and resends the operation with the same number.
Retry(c) ==
  /\ \E op \in asked[c] : Send(Request(c, route[c], number[c], op))
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

\* Client c learns of a newer assignment and resends its pending operation, if
\* any, to the owner in it.
Reroute(c, m) ==
  /\ m.type \in {"Moved", "Assigned"} /\ m.to = c
  /\ m.epoch > route[c].epoch
  /\ route' = [route EXCEPT ![c] = News(m)]
  /\ msgs' = msgs \cup {Request(c, News(m), number[c], op) : op \in asked[c]}
  /\ UNCHANGED <<assigned, storeVars, serverVars, number, asked, told>>

\* Client c receives the response to its pending operation. A response from an
\* old owner is as valid as one from the new owner.
RcvAnswer(c, m) ==
  /\ asked[c] # {}
  /\ m.type = "Answer" /\ m.to = c /\ m.number = number[c]
  /\ asked' = [asked EXCEPT ![c] = {}]
  /\ told' = [told EXCEPT ![c] = m.copy]
  /\ UNCHANGED <<assigned, storeVars, serverVars, route, number, msgs>>

-----------------------------------------------------------------------------
(* The network.                                                            *)

\* The network loses message m.
LoseMessage(m) ==
  /\ MayLose
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<assigned, storeVars, serverVars, clientVars>>

-----------------------------------------------------------------------------
Next ==
  \/ \E s \in Server : Assign(s) \/ LoadAgain(s) \/ Crash(s) \/ Restart(s)
  \/ \E n \in Server \cup Client : Publish(n)
  \/ \E m \in msgs : RcvLoad(m) \/ StoreWrite(m) \/ ConfirmRead(m) \/ Refuse(m) \/ LoseMessage(m)
  \/ \E s \in Server, m \in msgs :
       \/ TakeOver(s, m) \/ RcvLoaded(s, m) \/ StepDown(s, m)
       \/ Forward(s, m) \/ RcvWritten(s, m) \/ RcvConfirmed(s, m) \/ Redirect(s, m)
  \/ \E c \in Client : Read(c) \/ Retry(c)
  \/ \E c \in Client, v \in Value : Write(c, v)
  \/ \E c \in Client, m \in msgs : Reroute(c, m) \/ RcvAnswer(c, m)

(***************************************************************************)
(* Fairness. The timeouts that a move of the shard depends on eventually   *)
(* fire. A message that is sent again and again eventually arrives. The    *)
(* clients and the old owner have no fairness conditions.                  *)
(***************************************************************************)
Fairness ==
  /\ SF_vars(\E m \in msgs : m = Load(assigned.owner, assigned.epoch) /\ RcvLoad(m))
  /\ \A s \in Server :
       /\ WF_vars(Publish(s))
       /\ WF_vars(LoadAgain(s))
       /\ SF_vars(\E m \in msgs : TakeOver(s, m))
       /\ SF_vars(\E m \in msgs : RcvLoaded(s, m))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

\* Several servers may believe that they own the shard, but no two servers
\* believe that they own it in the same epoch.
OneOwnerPerEpoch ==
  LET all == {assigned, fence} \cup {known[s] : s \in Server} \cup {route[c] : c \in Client}
               \cup {[known[s] EXCEPT !.owner = s] : s \in {r \in Server : Serves(r)}}
               \cup {Claim(m) : m \in {n \in msgs : n.type \in {"Load", "Access"}}}
  IN  \A a, b \in all : a.epoch = b.epoch => a.owner = b.owner

\* For each client, the store has the version that the client last saw, or a
\* newer one. Every server that is serving and is not fenced off also has such a
\* version in its cache.
AcknowledgedKept ==
  \A c \in Client :
    /\ stored.version >= told[c].version
    /\ \A s \in Server :
         Serves(s) /\ known[s].epoch >= fence.epoch => cache[s].version >= told[c].version

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

HasHeard == known[assigned.owner] = assigned
IsServed == HasHeard /\ Serves(assigned.owner)

\* If the directory stops moving the shard, the last owner eventually serves the
\* shard for ever, unless that owner crashes. After a crash, the directory has
\* to assign the shard again.
MoveEnds ==
  <>[][assigned' = assigned]_vars => (~ HasHeard ~> ([]IsServed \/ ~ IsUp(assigned.owner)))

THEOREM Spec => []TypeOK /\ []OneOwnerPerEpoch /\ []AcknowledgedKept /\ MoveEnds
=============================================================================
