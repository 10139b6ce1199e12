-------------------------- MODULE ChainReplication --------------------------
(***************************************************************************)
(* Chain replication keeps an object on a chain of servers.  The head      *)
(* orders the updates, each server passes them to its successor, and only  *)
(* the tail replies to clients.  Every update that a client has seen is    *)
(* therefore on every serving server.  A master removes servers that have  *)
(* stopped, and appends new servers after the tail.                        *)
(*                                                                         *)
(* Solves:  LinearObject, as ChainReplicationHistory shows.                *)
(* Source:  R. van Renesse and F. Schneider, "Chain Replication for        *)
(*          Supporting High Throughput and Availability", OSDI 2004.       *)
(*                                                                         *)
(* Assumes: a stopped server never returns, the master never mistakes a    *)
(*          running server for a stopped one, and the master does not      *)
(*          fail.                                                          *)
(*                                                                         *)
(* The paper assumes reliable FIFO links.  Here, updates are numbered and  *)
(* are resent until they are acknowledged.  Servers learn of a new chain   *)
(* at different times.  Any server can receive a request, which models     *)
(* clients with arbitrarily stale knowledge of the chain.                  *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, TLC, SequentialObjects

CONSTANTS
  Rank,                     \* Rank[s]: the number of server s, starting at 1
  FirstLength,              \* the servers with ranks up to this number form the initial chain
  Client,                   \* the clients of the object
  Value,                    \* the values that clients can put
  Object                    \* the kind of object: register, queue or stack

Server == DOMAIN Rank

Kind == ToString(Object)

ASSUME RankIsOrder == {Rank[s] : s \in Server} = 1 .. Cardinality(Server)
ASSUME ChainHasServers == FirstLength \in 1 .. Cardinality(Server)
ASSUME NilIsNotPut == Value \subseteq Nat \ {Nil}
ASSUME ObjectIsKnown == Kind \in {"register", "queue", "stack"}

Apply(op, state) ==
  CASE Kind = "register" -> Register(op, state)
    [] Kind = "queue"    -> Queue(op, state)
    [] Kind = "stack"    -> Stack(op, state)

Operation == {Get} \cup {Put(v) : v \in Value}

\* A query is an operation that changes nothing. Only the Get operation of a
\* register is a query. On a queue or a stack, Get removes a value, so it is an
\* update.
IsQuery(op) == Kind = "register" /\ op = Get

Request == [type : {"Request"}, client : Client, id : Nat, op : Operation]

Layout == [type : {"Layout"}, epoch : Nat, chain : Seq(Server)]

IsMessage(m) ==
  CASE m.type = "Request" -> m \in Request
    [] m.type = "Layout"  -> m \in Layout
    [] m.type = "Reply"   -> m \in [type : {"Reply"}, from : Server, to : Client,
                                    id : Nat, answer : Value \cup {Nil}]
    [] m.type = "Update"  -> m \in [type : {"Update"}, from : Server, to : Server,
                                    n : Nat, request : Request]
    [] m.type = "Ack"     -> m \in [type : {"Ack"}, from : Server, to : Server, n : Nat]
    [] m.type = "Fetch"   -> m \in [type : {"Fetch"}, from : Server, to : Server]
    [] m.type = "History" -> m \in [type : {"History"}, from : Server, to : Server,
                                    hist : Seq(Request)]

FirstLayout ==
  [type |-> "Layout", epoch |-> 0,
   chain |-> [i \in 1 .. FirstLength |-> CHOOSE s \in Server : Rank[s] = i]]

-----------------------------------------------------------------------------
VARIABLES
  layout,                   \* the master's current chain, with its epoch
  spare,                    \* the servers that have never been in the chain
  status,                   \* status[s]: "empty", "serving" or "stopped"
  known,                    \* known[s]: the newest layout that s has received
  hist,                     \* hist[s]: the updates that s has applied
  acked,                    \* acked[s]: the number of updates in hist[s] that s knows a tail has
                            \* received. The remaining updates form the paper's list Sent
  id,                       \* id[c]: the number of c's latest request
  asked,                    \* asked[c]: {op} while c waits for operation op, otherwise {}
  told,                     \* told[c]: the answer to c's latest request
  msgs                      \* the messages in flight

masterVars == <<layout, spare>>
serverVars == <<status, known, hist, acked>>
clientVars == <<id, asked, told>>
vars       == <<masterVars, serverVars, clientVars, msgs>>

(***************************************************************************)
(* The network is a set of messages.  Receiving a message does not remove  *)
(* it, so it can be received again at any later time.  Only LoseMessage    *)
(* removes a message.                                                      *)
(***************************************************************************)

-----------------------------------------------------------------------------
TypeOK ==
  /\ layout \in Layout /\ layout.chain # <<>>
  /\ spare \subseteq Server
  /\ status \in [Server -> {"empty", "serving", "stopped"}]
  /\ \A s \in Server :
       known[s] \in Layout /\ hist[s] \in Seq(Request) /\ acked[s] \in 0 .. Len(hist[s])
  /\ id \in [Client -> Nat]
  /\ \A c \in Client : asked[c] \subseteq Operation /\ Cardinality(asked[c]) <= 1
  /\ told \in [Client -> Value \cup {Nil}]
  /\ \A m \in msgs : IsMessage(m)

Init ==
  /\ layout = FirstLayout
  /\ spare = {s \in Server : Rank[s] > FirstLength}
  /\ status = [s \in Server |-> IF Rank[s] > FirstLength THEN "empty" ELSE "serving"]
  /\ known = [s \in Server |-> FirstLayout]
  /\ hist = [s \in Server |-> <<>>]
  /\ acked = [s \in Server |-> 0]
  /\ id = [c \in Client |-> 0]
  /\ asked = [c \in Client |-> {}]
  /\ told = [c \in Client |-> Nil]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers. *)

Elements(seq) == {seq[i] : i \in DOMAIN seq}

IsHead(l, s) == l.chain[1] = s
IsTail(l, s) == l.chain[Len(l.chain)] = s

\* The neighbours of s in the layout l, each as a set of at most one server.
Predecessor(l, s) == {l.chain[i - 1] : i \in {j \in 2 .. Len(l.chain) : l.chain[j] = s}}
Successor(l, s)   == {l.chain[i + 1] : i \in {j \in 1 .. Len(l.chain) - 1 : l.chain[j] = s}}

Serves(s) == status[s] = "serving"

\* The way in which a server executes an operation. Some twins (deliberately
\* wrong variants) override this definition.
Execute(op, state) == Apply(op, state)

\* The answer to op after the first n updates of the history h.
AnswerAfter(h, n, op) ==
  LET state[i \in 0 .. n] == IF i = 0 THEN <<>> ELSE Execute(h[i].op, state[i - 1]).state
  IN  Execute(op, state[n]).answer

ReplyAfter(s, h, n, request) ==
  [type |-> "Reply", from |-> s, to |-> request.client, id |-> request.id,
   answer |-> AnswerAfter(h, n, request.op)]

\* The Update messages that s sends to its successor in layout l. There is one
\* message for each entry of history h, except for the first n entries.
Updates(l, s, h, n) ==
  {[type |-> "Update", from |-> s, to |-> t, n |-> i, request |-> h[i]] :
     t \in Successor(l, s), i \in n + 1 .. Len(h)}

Acks(s, n) == {[type |-> "Ack", from |-> s, to |-> p, n |-> n] : p \in Predecessor(known[s], s)}

\* Sets the messages that are in flight in the next state.
InFlight(messages) == msgs' = messages

Send(messages) == InFlight(msgs \cup messages)

-----------------------------------------------------------------------------
(* Clients. *)

\* Whether client c wants to perform op.  Models override this guard to bound
\* the search.
Wants(c, op) == TRUE

\* Client c sends a request with a new id.
Ask(c, op) ==
  /\ asked[c] = {}
  /\ Wants(c, op)
  /\ id' = [id EXCEPT ![c] = @ + 1]
  /\ asked' = [asked EXCEPT ![c] = {op}]
  /\ told' = [told EXCEPT ![c] = Nil]
  /\ UNCHANGED <<masterVars, serverVars>>
  /\ Send({[type |-> "Request", client |-> c, id |-> id[c] + 1, op |-> op]})

\* Client c resends its pending request with the same id.
Retry(c) ==
  /\ asked[c] # {}
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ Send({[type |-> "Request", client |-> c, id |-> id[c], op |-> op] : op \in asked[c]})

IsFor(c, m) == m.id = id[c]

\* Client c receives the answer to its pending request.
RcvReply(c, m) ==
  /\ m \in msgs
  /\ m.type = "Reply"
  /\ m.to = c
  /\ asked[c] # {}
  /\ IsFor(c, m)
  /\ asked' = [asked EXCEPT ![c] = {}]
  /\ told' = [told EXCEPT ![c] = m.answer]
  /\ UNCHANGED <<masterVars, serverVars, id>>
  /\ Send({})

-----------------------------------------------------------------------------
(* Servers: handling requests. *)

\* Server s applies an update. If s has a successor, s passes the update on.
\* Otherwise s is the tail, so it replies to the client and acknowledges the
\* update.
Extend(s, request) ==
  LET h == Append(hist[s], request)
  IN  /\ hist' = [hist EXCEPT ![s] = h]
      /\ acked' = [acked EXCEPT ![s] = IF IsTail(known[s], s) THEN Len(h) ELSE @]
      /\ UNCHANGED <<masterVars, status, known, clientVars>>
      /\ Send(IF IsTail(known[s], s)
                THEN {ReplyAfter(s, h, Len(hist[s]), request)} \cup Acks(s, Len(h))
                ELSE Updates(known[s], s, h, Len(hist[s])))

IsNew(s, request) == request \notin Elements(hist[s])

\* The head appends an update that its history does not contain yet.
RcvRequest(s, m) ==
  /\ m \in msgs
  /\ m.type = "Request"
  /\ ~ IsQuery(m.op)
  /\ Serves(s)
  /\ IsHead(known[s], s)
  /\ IsNew(s, m)
  /\ Extend(s, m)

\* The tail receives a request that it has already applied. It replies with the
\* original result, which follows from the request's position in the history.
RcvRepeat(s, m) ==
  /\ m \in msgs
  /\ m.type = "Request"
  /\ Serves(s)
  /\ IsTail(known[s], s)
  /\ m \in Elements(hist[s])
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ LET n == CHOOSE i \in DOMAIN hist[s] : hist[s][i] = m
     IN  Send({ReplyAfter(s, hist[s], n - 1, m)})

AnswersQueries(s) == IsTail(known[s], s)

\* The tail answers a query from its history.
RcvQuery(s, m) ==
  /\ m \in msgs
  /\ m.type = "Request"
  /\ IsQuery(m.op)
  /\ Serves(s)
  /\ AnswersQueries(s)
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ Send({ReplyAfter(s, hist[s], Len(hist[s]), m)})

-----------------------------------------------------------------------------
(* Servers: propagating updates and acknowledgements. *)

IsFromPredecessor(s, m) == m.from \in Predecessor(known[s], s)

IsNext(s, m) == m.n = Len(hist[s]) + 1

\* Server s applies the next update from its predecessor. It passes the update
\* on, or answers the client if it is the tail.
RcvUpdate(s, m) ==
  /\ m \in msgs
  /\ m.type = "Update"
  /\ m.to = s
  /\ Serves(s)
  /\ IsFromPredecessor(s, m)
  /\ IsNext(s, m)
  /\ Extend(s, m.request)

\* Server s receives an update that has already reached a tail, and acknowledges
\* the update again. This happens if the predecessor of s missed the first
\* acknowledgement, or if the sender has only just become the predecessor of s.
RcvOldUpdate(s, m) ==
  /\ m \in msgs
  /\ m.type = "Update"
  /\ m.to = s
  /\ Serves(s)
  /\ IsFromPredecessor(s, m)
  /\ m.n <= acked[s]
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ Send(Acks(s, acked[s]))

\* Server s learns that a tail has more updates. Unless s is the head, it tells
\* its predecessor.
RcvAck(s, m) ==
  /\ m \in msgs
  /\ m.type = "Ack"
  /\ m.to = s
  /\ Serves(s)
  /\ m.n > acked[s]
  /\ acked' = [acked EXCEPT ![s] = m.n]
  /\ UNCHANGED <<masterVars, status, known, hist, clientVars>>
  /\ Send(Acks(s, m.n))

\* Server s sends its unacknowledged updates to its successor again.
Resend(s) ==
  /\ acked[s] < Len(hist[s])
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ Send(Updates(known[s], s, hist[s], acked[s]))

-----------------------------------------------------------------------------
(* Servers: changes of the chain. *)

IsNewer(s, l) == l.epoch > known[s].epoch

\* The number of updates that s no longer has to resend once it adopts layout l.
AckedIn(l, s) == IF IsTail(l, s) THEN Len(hist[s]) ELSE acked[s]

\* The status of s after it adopts a layout. Adopting a layout does not change
\* the status: a new server stays empty until it has received the history.
StatusInChain(s) == status[s]

\* Server s adopts a newer layout.  Its successor may have changed, so s resends
\* any unacknowledged updates.
RcvLayout(s, m) ==
  /\ m \in msgs
  /\ m.type = "Layout"
  /\ s \in Elements(m.chain)
  /\ status[s] # "stopped"
  /\ IsNewer(s, m)
  /\ status' = [status EXCEPT ![s] = StatusInChain(s)]
  /\ known' = [known EXCEPT ![s] = m]
  /\ acked' = [acked EXCEPT ![s] = AckedIn(m, s)]
  /\ UNCHANGED <<masterVars, hist, clientVars>>
  /\ Send(Updates(m, s, hist[s], AckedIn(m, s)))

\* A new server asks its predecessor for the history.
AskForHistory(s) ==
  /\ status[s] = "empty"
  /\ Predecessor(known[s], s) # {}
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ Send({[type |-> "Fetch", from |-> s, to |-> p] : p \in Predecessor(known[s], s)})

\* Server s hands over its history to t only if s knows that t is its successor.
\* At that point s no longer considers itself the tail, so it has stopped
\* replying to clients.
HandsOverTo(s, t) == t \in Successor(known[s], s)

\* Server s sends its history to its new successor.
RcvFetch(s, m) ==
  /\ m \in msgs
  /\ m.type = "Fetch"
  /\ m.to = s
  /\ Serves(s)
  /\ HandsOverTo(s, m.from)
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ Send({[type |-> "History", from |-> s, to |-> m.from, hist |-> hist[s]]})

NeedsHistory(s) == status[s] = "empty"

\* A new server installs the history, and begins to serve.
RcvHistory(s, m) ==
  /\ m \in msgs
  /\ m.type = "History"
  /\ m.to = s
  /\ NeedsHistory(s)
  /\ status' = [status EXCEPT ![s] = "serving"]
  /\ hist' = [hist EXCEPT ![s] = m.hist]
  /\ acked' = [acked EXCEPT ![s] = IF IsTail(known[s], s) THEN Len(m.hist) ELSE 0]
  /\ UNCHANGED <<masterVars, known, clientVars>>
  /\ Send({})

MayCrash(s) == TRUE

\* Server s stops permanently and loses all its state.
Crash(s) ==
  /\ status[s] # "stopped"
  /\ MayCrash(s)
  /\ status' = [status EXCEPT ![s] = "stopped"]
  /\ known' = [known EXCEPT ![s] = FirstLayout]
  /\ hist' = [hist EXCEPT ![s] = <<>>]
  /\ acked' = [acked EXCEPT ![s] = 0]
  /\ UNCHANGED <<masterVars, clientVars>>
  /\ Send({})

-----------------------------------------------------------------------------
(* The master. *)

\* The master's failure detector can be late, but is never wrong.
SeemsStopped(s) == status[s] = "stopped"

CanShrink == Len(layout.chain) > 1

Announce(chain) ==
  /\ layout' = [layout EXCEPT !.epoch = @ + 1, !.chain = chain]
  /\ UNCHANGED <<serverVars, clientVars>>
  /\ Send({layout'})

Without(s) == SelectSeq(layout.chain, LAMBDA t : t # s)

\* The master removes the head, which has stopped.
RemoveHead(s) ==
  /\ IsHead(layout, s)
  /\ CanShrink
  /\ SeemsStopped(s)
  /\ UNCHANGED spare
  /\ Announce(Without(s))

\* The master removes a middle server that has stopped.
RemoveMiddle(s) ==
  /\ s \in Elements(layout.chain)
  /\ ~ IsHead(layout, s)
  /\ ~ IsTail(layout, s)
  /\ SeemsStopped(s)
  /\ UNCHANGED spare
  /\ Announce(Without(s))

\* The master removes the tail, which has stopped.
RemoveTail(s) ==
  /\ IsTail(layout, s)
  /\ CanShrink
  /\ SeemsStopped(s)
  /\ UNCHANGED spare
  /\ Announce(Without(s))

MayAdd(s) == TRUE

\* The master appends a spare server to the chain.
AddTail(s) ==
  /\ s \in spare
  /\ MayAdd(s)
  /\ spare' = spare \ {s}
  /\ Announce(Append(layout.chain, s))

\* The master sends its layout again.
Publish ==
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>
  /\ Send({layout})

-----------------------------------------------------------------------------
\* The network loses message m.
LoseMessage(m) ==
  /\ m \in msgs
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<masterVars, serverVars, clientVars>>

Next ==
  \/ \E c \in Client :
       \/ \E op \in Operation : Ask(c, op)
       \/ Retry(c)
       \/ \E m \in msgs : RcvReply(c, m)
  \/ \E s \in Server :
       \/ \E m \in msgs :
            \/ RcvRequest(s, m) \/ RcvRepeat(s, m) \/ RcvQuery(s, m)
            \/ RcvUpdate(s, m) \/ RcvOldUpdate(s, m) \/ RcvAck(s, m)
            \/ RcvLayout(s, m) \/ RcvFetch(s, m) \/ RcvHistory(s, m)
       \/ Resend(s) \/ AskForHistory(s) \/ Crash(s)
       \/ RemoveHead(s) \/ RemoveMiddle(s) \/ RemoveTail(s) \/ AddTail(s)
  \/ Publish
  \/ \E m \in msgs : LoseMessage(m)

(***************************************************************************)
(* Clients and servers resend while they wait, and the master removes      *)
(* stopped servers. A message that is sent repeatedly is eventually        *)
(* received. Clients need not send requests, and the master need not add   *)
(* servers.                                                                *)
(*                                                                         *)
(* The actions Learns and Helps below each have a single fairness          *)
(* condition that covers all servers, instead of one condition per server. *)
(* A single condition suffices for the following reason. If one server     *)
(* falls behind, the others soon have nothing new to receive. From then    *)
(* on, only that server can take a Learns or Helps step, so fairness       *)
(* forces it to take the step.                                             *)
(***************************************************************************)
\* Some server receives the latest request of client c.
IsHeard(c) ==
  \E s \in Server, m \in msgs :
    /\ m.type = "Request" /\ m.client = c /\ m.id = id[c]
    /\ RcvRequest(s, m) \/ RcvRepeat(s, m) \/ RcvQuery(s, m)

\* Some server receives a new update, acknowledgement, layout or history.
Learns ==
  \E s \in Server, m \in msgs :
    RcvUpdate(s, m) \/ RcvAck(s, m) \/ RcvLayout(s, m) \/ RcvHistory(s, m)

\* Some server replies to a neighbour that is still waiting for a history or for
\* an acknowledgement.
Helps ==
  \E m \in msgs :
    \/ m.type = "Fetch" /\ status[m.from] = "empty" /\ RcvFetch(m.to, m)
    \/ m.type = "Update" /\ Serves(m.from) /\ m.n > acked[m.from] /\ RcvOldUpdate(m.to, m)

Fairness ==
  /\ \A c \in Client :
       /\ WF_vars(Retry(c))
       /\ SF_vars(IsHeard(c))
       /\ SF_vars(\E m \in msgs : RcvReply(c, m))
  /\ \A s \in Server : WF_vars(Resend(s) \/ AskForHistory(s))
  /\ WF_vars(\E s \in Server : RemoveHead(s) \/ RemoveMiddle(s) \/ RemoveTail(s))
  /\ WF_vars(Publish)
  /\ SF_vars(Learns)
  /\ SF_vars(Helps)

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.  Linearizability is stated in ChainReplicationHistory. *)

Serving == SelectSeq(layout.chain, Serves)

\* All pairs <<s, t>> of serving servers such that s is nearer to the head than
\* t.
InOrder == UNION {{<<Serving[i], Serving[j]>> : i \in 1 .. j - 1} : j \in DOMAIN Serving}

IsPrefix(a, b) == Len(a) <= Len(b) /\ a = SubSeq(b, 1, Len(a))

\* The history of a server is a prefix of the history of each server before it.
UpdatePropagation == \A p \in InOrder : IsPrefix(hist[p[2]], hist[p[1]])

\* If a server lacks an update, then no server before it in the chain counts
\* that update as acknowledged. These earlier servers can therefore still resend
\* the update.
InprocessRequests == \A p \in InOrder : acked[p[1]] <= Len(hist[p[2]])

\* At most one serving server believes that it is the tail.
OneTail == Cardinality({s \in Server : Serves(s) /\ IsTail(known[s], s)}) <= 1

\* No server applies a request twice.
AtMostOnce == \A s \in Server : Cardinality(Elements(hist[s])) = Len(hist[s])

-----------------------------------------------------------------------------
(* Liveness. *)

HistorySurvives == [](\E s \in Server : Serves(s))

AllAnswered == \A c \in Client : asked[c] # {} ~> asked[c] = {}

\* As long as some server has the history, every operation ends.
OperationsEnd == HistorySurvives => AllAnswered

THEOREM Spec => /\ [](TypeOK /\ UpdatePropagation /\ InprocessRequests /\ OneTail /\ AtMostOnce)
                /\ OperationsEnd
=============================================================================
