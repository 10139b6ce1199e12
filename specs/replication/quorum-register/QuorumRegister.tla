--------------------------- MODULE QuorumRegister ---------------------------
(***************************************************************************)
(* The ABD algorithm: a read/write register on several replicas, of which  *)
(* any minority may be down.                                               *)
(*                                                                         *)
(* Each value has a version, and every operation has two phases.  In the   *)
(* first, the client asks the replicas for their newest versions and waits *)
(* for a majority.  In the second, it stores a version on a majority.  A   *)
(* writer stores its value with a version newer than all that it has       *)
(* received.  A reader stores the newest version that it has received.     *)
(* Any two majorities have a replica in common, so an operation sees every *)
(* version that was stored on a majority before it began.                  *)
(*                                                                         *)
(* Solves:  LinearObject for a register, as QuorumRegisterHistory shows.   *)
(* Sources: H. Attiya, A. Bar-Noy and D. Dolev, "Sharing Memory Robustly   *)
(*          in Message-Passing Systems", JACM 42(1), 1995, for one writer; *)
(*          N. Lynch and A. Shvartsman, "Robust Emulation of Shared Memory *)
(*          Using Dynamic Quorum-Acknowledged Broadcasts", FTCS 1997, for  *)
(*          several.                                                       *)
(*                                                                         *)
(* Disk:    a replica writes a version to disk before it responds.         *)
(*                                                                         *)
(* Left out: crashes of clients, because a crashed client behaves like one *)
(*           that receives no more messages; multiple registers, because   *)
(*           each is independent of the others; and changes to the set of  *)
(*           replicas.                                                     *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Replica,                  \* the processes that store the register
  Rank,                     \* Rank[c]: breaks ties between versions with the same number
  Value                     \* the values that clients can write

Client == DOMAIN Rank

ASSUME RankIsOrder ==
  \A c, d \in Client : Rank[c] \in Nat \ {0} /\ (Rank[c] = Rank[d] => c = d)

\* The value of the register before the first write.
Initial == 0

ASSUME InitialIsNotWritten == Initial \notin Value

Version == [number : Nat, rank : Nat, val : Value \cup {Initial}]

First == [number |-> 0, rank |-> 0, val |-> Initial]

Message ==
       [type : {"Query"}, from : Client, to : Replica, id : Nat]
  \cup [type : {"AckQuery"}, from : Replica, to : Client, id : Nat, version : Version]
  \cup [type : {"Store"}, from : Client, to : Replica, id : Nat, version : Version]
  \cup [type : {"AckStore"}, from : Replica, to : Client, id : Nat]

-----------------------------------------------------------------------------
VARIABLES
  stored,                   \* stored[r]: the newest version that r has, on disk
  up,                       \* up[r]: whether r is running
  phase,                    \* phase[c]: "idle", "query" or "store"
  id,                       \* id[c]: the number of c's latest operation
  wanted,                   \* wanted[c]: {v} if c writes the value v, and {} if it reads
  newest,                   \* newest[c]: in the query phase, the newest version that c has
                            \* received; afterwards, the version that c stores
  heard,                    \* heard[c]: the replicas that have responded to c in this phase
  msgs                      \* the messages in flight

replicaVars == <<stored, up>>
clientVars  == <<phase, id, wanted, newest, heard>>
vars        == <<replicaVars, clientVars, msgs>>

(***************************************************************************)
(* The network is a set of messages.  Receiving a message does not remove  *)
(* it, so it can be received again at any later time.  Only LoseMessage    *)
(* removes a message.                                                      *)
(***************************************************************************)

-----------------------------------------------------------------------------
TypeOK ==
  /\ stored \in [Replica -> Version]
  /\ up \in [Replica -> BOOLEAN]
  /\ phase \in [Client -> {"idle", "query", "store"}]
  /\ id \in [Client -> Nat]
  /\ \A c \in Client : wanted[c] \subseteq Value /\ Cardinality(wanted[c]) <= 1
  /\ newest \in [Client -> Version]
  /\ heard \in [Client -> SUBSET Replica]
  /\ msgs \subseteq Message

Init ==
  /\ stored = [r \in Replica |-> First]
  /\ up = [r \in Replica |-> TRUE]
  /\ phase = [c \in Client |-> "idle"]
  /\ id = [c \in Client |-> 0]
  /\ wanted = [c \in Client |-> {}]
  /\ newest = [c \in Client |-> First]
  /\ heard = [c \in Client |-> {}]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers. *)

IsMajority(replicas) == 2 * Cardinality(replicas) > Cardinality(Replica)

\* Whether responses from these replicas are enough for a client to proceed.
AreEnough(replicas) == IsMajority(replicas)

Newer(a, b) == a.number > b.number \/ (a.number = b.number /\ a.rank > b.rank)

Newest(a, b) == IF Newer(b, a) THEN b ELSE a

Queries(c, n) ==
  {[type |-> "Query", from |-> c, to |-> r, id |-> n] : r \in Replica}

Stores(c, n, version) ==
  {[type |-> "Store", from |-> c, to |-> r, id |-> n, version |-> version] : r \in Replica}

\* Sets the messages that are in flight in the next state.
InFlight(messages) == msgs' = messages

Respond(answer) == InFlight(msgs \cup {answer})

\* Whether message m belongs to the current operation of c.
IsFor(c, m) == m.id = id[c]

-----------------------------------------------------------------------------
(* A client. *)

\* Whether client c wants to read or write.  Models override these guards to
\* bound the search.
WantsToRead(c)     == TRUE
WantsToWrite(c, v) == TRUE

\* Client c begins an operation by asking all replicas for their newest version.
Begin(c, values) ==
  /\ phase' = [phase EXCEPT ![c] = "query"]
  /\ id' = [id EXCEPT ![c] = @ + 1]
  /\ wanted' = [wanted EXCEPT ![c] = values]
  /\ newest' = [newest EXCEPT ![c] = First]
  /\ heard' = [heard EXCEPT ![c] = {}]
  /\ UNCHANGED replicaVars
  /\ InFlight(msgs \cup Queries(c, id[c] + 1))

\* Client c begins a read, and asks all replicas for their newest version.
Read(c) ==
  /\ phase[c] = "idle"
  /\ WantsToRead(c)
  /\ Begin(c, {})

\* Client c begins a write of v, and asks all replicas for their newest version.
Write(c, v) ==
  /\ phase[c] = "idle"
  /\ WantsToWrite(c, v)
  /\ Begin(c, {v})

\* The version that client c stores, given the newest version that c has
\* received.  A reader stores the received version.  A writer stores its own
\* value, with a version number greater than the received one.
ToStore(c, version) ==
  IF wanted[c] = {}
    THEN version
    ELSE [number |-> version.number + 1,
          rank |-> Rank[c],
          val |-> CHOOSE v \in wanted[c] : TRUE]

\* Client c receives a response to its query.  Once a majority has responded, c
\* begins the store phase.
RcvAckQuery(c, m) ==
  /\ m \in msgs
  /\ m.type = "AckQuery"
  /\ m.to = c
  /\ phase[c] = "query"
  /\ IsFor(c, m)
  /\ UNCHANGED <<replicaVars, id, wanted>>
  /\ LET version == Newest(newest[c], m.version)
     IN  IF AreEnough(heard[c] \cup {m.from})
           \* A majority has responded to the query, so c begins the store phase.
           THEN /\ phase' = [phase EXCEPT ![c] = "store"]
                /\ newest' = [newest EXCEPT ![c] = ToStore(c, version)]
                /\ heard' = [heard EXCEPT ![c] = {}]
                /\ InFlight(msgs \cup Stores(c, id[c], ToStore(c, version)))
           \* Client c counts a response to its query, and waits for a majority.
           ELSE /\ newest' = [newest EXCEPT ![c] = version]
                /\ heard' = [heard EXCEPT ![c] = @ \cup {m.from}]
                /\ UNCHANGED phase
                /\ InFlight(msgs)

\* Client c receives an acknowledgement.  Once a majority has acknowledged, the
\* operation ends, and a read returns newest[c].val.
RcvAckStore(c, m) ==
  /\ m \in msgs
  /\ m.type = "AckStore"
  /\ m.to = c
  /\ phase[c] = "store"
  /\ IsFor(c, m)
  /\ IF AreEnough(heard[c] \cup {m.from})
       \* A majority has stored the version, so the operation of c ends.
       THEN /\ phase' = [phase EXCEPT ![c] = "idle"]
            /\ heard' = [heard EXCEPT ![c] = {}]
       \* Client c counts an acknowledgement, and waits for a majority.
       ELSE /\ heard' = [heard EXCEPT ![c] = @ \cup {m.from}]
            /\ UNCHANGED phase
  /\ UNCHANGED <<replicaVars, id, wanted, newest>>
  /\ InFlight(msgs)

\* After a timeout, c resends the requests of its current phase.  A request or
\* its response may have been lost, or a replica may have been down.
Retry(c) ==
  /\ phase[c] # "idle"
  \* THEN: Client c times out, and sends its query again.
  /\ msgs' = msgs \cup (IF phase[c] = "query" THEN Queries(c, id[c])
                                              \* Client c times out, and asks the replicas again to
                                              \* store its version.
                                              ELSE Stores(c, id[c], newest[c]))
  /\ UNCHANGED <<replicaVars, clientVars>>

-----------------------------------------------------------------------------
(* A replica. *)

\* Replica r answers with its newest version.
RcvQuery(r, m) ==
  /\ m \in msgs
  /\ m.type = "Query"
  /\ m.to = r
  /\ up[r]
  /\ UNCHANGED <<replicaVars, clientVars>>
  /\ Respond([type |-> "AckQuery", from |-> r, to |-> m.from, id |-> m.id,
              version |-> stored[r]])

\* Replica r stores the version if it is newer than its own, and acknowledges it
\* in any case.
\* If nothing changes: r already has this version or a newer one.
RcvStore(r, m) ==
  /\ m \in msgs
  /\ m.type = "Store"
  /\ m.to = r
  /\ up[r]
  /\ stored' = [stored EXCEPT ![r] = Newest(@, m.version)]
  /\ UNCHANGED <<up, clientVars>>
  /\ Respond([type |-> "AckStore", from |-> r, to |-> m.from, id |-> m.id])

\* Replica r crashes. Its version is on disk.
Crash(r) ==
  /\ up[r]
  /\ up' = [up EXCEPT ![r] = FALSE]
  /\ UNCHANGED <<stored, clientVars, msgs>>

\* Replica r restarts with the version on its disk.
Restart(r) ==
  /\ ~ up[r]
  /\ up' = [up EXCEPT ![r] = TRUE]
  /\ UNCHANGED <<stored, clientVars, msgs>>

-----------------------------------------------------------------------------
\* The network loses message m.
LoseMessage(m) ==
  /\ m \in msgs
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<replicaVars, clientVars>>

Next ==
  \/ \E c \in Client :
       \/ Read(c)
       \/ \E v \in Value : Write(c, v)
       \/ Retry(c)
  \/ \E r \in Replica : Crash(r) \/ Restart(r)
  \/ \E m \in msgs :
       \/ RcvQuery(m.to, m)
       \/ RcvAckQuery(m.to, m)
       \/ RcvStore(m.to, m)
       \/ RcvAckStore(m.to, m)
       \/ LoseMessage(m)

(***************************************************************************)
(* A waiting client keeps retrying, and proceeds when it can.  Each        *)
(* message that is sent repeatedly is eventually received, provided that   *)
(* its receiver is up infinitely often.  No replica has to restart.        *)
(***************************************************************************)
\* r receives the request of c's current phase.
Hears(r, c) ==
  \E m \in msgs :
    /\ m.from = c
    /\ IsFor(c, m)
    /\ IF phase[c] = "query" THEN RcvQuery(r, m) ELSE RcvStore(r, m)

\* c receives a response from r.
HearsBack(c, r) ==
  \E m \in msgs : m.from = r /\ (RcvAckQuery(c, m) \/ RcvAckStore(c, m))

Fairness ==
  \A c \in Client :
    /\ WF_vars(Retry(c))
    /\ \A r \in Replica : SF_vars(Hears(r, c)) /\ SF_vars(HearsBack(c, r))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.  Linearizability is stated in QuorumRegisterHistory. *)

Versions == {stored[r] : r \in Replica} \cup {m.version : m \in {n \in msgs : n.type = "Store"}}

\* Two versions with the same number and rank have the same value.
OneValue ==
  \A a, b \in Versions : a.number = b.number /\ a.rank = b.rank => a = b

\* A replica never goes back to an older version.
StoredGrows == [][\A r \in Replica : ~ Newer(stored[r], stored'[r])]_vars

-----------------------------------------------------------------------------
(* Liveness. *)

MajorityStaysUp ==
  \E replicas \in SUBSET Replica :
    IsMajority(replicas) /\ <>[](\A r \in replicas : up[r])

\* If some majority eventually stays up, every operation ends.
OperationsEnd ==
  MajorityStaysUp => \A c \in Client : phase[c] # "idle" ~> phase[c] = "idle"

THEOREM Spec => /\ []TypeOK
                /\ []OneValue
                /\ StoredGrows
                /\ OperationsEnd
=============================================================================
