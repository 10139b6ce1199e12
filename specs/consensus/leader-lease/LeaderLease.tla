----------------------------- MODULE LeaderLease ----------------------------
(***************************************************************************)
(* A service lends leadership to one client at a time, and takes it back   *)
(* without asking.  So a client may believe that it leads when it does     *)
(* not.  Each lease has a higher fencing token than the one before, each   *)
(* write carries its token, and the storage refuses a token below the      *)
(* highest that it has accepted.                                           *)
(*                                                                         *)
(* Solves:  FencedStore.                                                   *)
(* Source:  "Think Distributed Systems", chapter 10.                       *)
(*                                                                         *)
(* Time:    there is no clock.  A lease may expire at any moment, and a    *)
(*          paused client is one that takes no step.                       *)
(*                                                                         *)
(* Left out: reads, answers of the storage, and clients that restart.      *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Client,                   \* who wants to lead
  Nobody,                   \* the holder while there is no lease
  Value                     \* what can be written: numbers above 0

ASSUME Nobody \notin Client
ASSUME Value \subseteq Nat \ {0}

Server == {"service", "storage"}

\* A FencingToken: the number of a lease.
Token == Nat \ {0}

Message ==
       [type : {"Request"}, from : Client, least : Token]
  \cup [type : {"Grant"}, to : Client, token : Token]
  \cup [type : {"Write"}, from : Client, token : Token, value : Value]

-----------------------------------------------------------------------------
VARIABLES
  holder,                   \* who has the lease, or Nobody
  token,                    \* the token of the latest lease, or 0
  believes,                 \* believes[c]: whether c thinks that it leads
  myToken,                  \* myToken[c]: the highest token that c got, or 0
  highest,                  \* the token of the latest accepted write, or 0
  value,                    \* what it wrote, or 0
  up,                       \* up[n]: whether the service or the storage runs
  msgs                      \* the messages in flight

serviceVars == <<holder, token>>
clientVars  == <<believes, myToken>>
storageVars == <<highest, value>>
vars        == <<serviceVars, clientVars, storageVars, up, msgs>>

TypeOK ==
  /\ holder \in Client \cup {Nobody}
  /\ token \in Nat
  /\ believes \in [Client -> BOOLEAN]
  /\ myToken \in [Client -> Nat]
  /\ highest \in Nat
  /\ value \in Value \cup {0}
  /\ up \in [Server -> BOOLEAN]
  /\ \A m \in msgs : m \in Message

Init ==
  /\ holder = Nobody
  /\ token = 0
  /\ believes = [c \in Client |-> FALSE]
  /\ myToken = [c \in Client |-> 0]
  /\ highest = 0
  /\ value = 0
  /\ up = [n \in Server |-> TRUE]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

Send(m) == msgs' = msgs \cup {m}

Grant(c, t) == [type |-> "Grant", to |-> c, token |-> t]

\* Whether c has the lease, and knows its token.  No process can tell.
Holds(c) == holder = c /\ myToken[c] = token

\* Models bound the protocol by replacing these.
MayAcquire(c) == TRUE
MayExpire     == TRUE
MayStop(c)    == TRUE
MayCrash(n)   == TRUE
MayLose(m)    == TRUE

-----------------------------------------------------------------------------
(* The service.                                                            *)

NextToken == token + 1

IsFree == holder = Nobody

\* The lease is free: the client gets it, with a new token.
Acquire(m) ==
  /\ up["service"]
  /\ m.type = "Request"
  /\ IsFree
  /\ MayAcquire(m.from)
  /\ holder' = m.from
  /\ token' = NextToken
  /\ Send(Grant(m.from, NextToken))
  /\ UNCHANGED <<clientVars, storageVars, up>>

\* Whether a request is from the holder, which has not given this lease up.
IsRenewal(m) == holder = m.from /\ m.least <= token

\* Confirms the lease.  With a clock, its time would begin again here.
Renew(m) ==
  /\ up["service"]
  /\ m.type = "Request"
  /\ IsRenewal(m)
  /\ Send(Grant(m.from, token))
  /\ UNCHANGED <<serviceVars, clientVars, storageVars, up>>

\* Timeout.  The holder is not told.
Expire ==
  /\ up["service"]
  /\ holder # Nobody
  /\ MayExpire
  /\ holder' = Nobody
  /\ UNCHANGED <<token, clientVars, storageVars, up, msgs>>

-----------------------------------------------------------------------------
(* A client.                                                               *)

\* Asks to keep its lease, or for a newer one than it has had.
Ask(c) ==
  /\ Send([type |-> "Request", from |-> c,
           least |-> IF believes[c] THEN myToken[c] ELSE myToken[c] + 1])
  /\ UNCHANGED <<serviceVars, clientVars, storageVars, up>>

IsNew(c, m) == m.token > myToken[c]

\* A new lease has arrived.  It may have expired on its way.
StartLeading(c, m) ==
  /\ m.type = "Grant"
  /\ m.to = c
  /\ IsNew(c, m)
  /\ believes' = [believes EXCEPT ![c] = TRUE]
  /\ myToken' = [myToken EXCEPT ![c] = m.token]
  /\ UNCHANGED <<serviceVars, storageVars, up, msgs>>

\* Its lease is confirmed.  With a clock, it would put StopLeading off.
KeepLeading(c, m) ==
  /\ m.type = "Grant"
  /\ m.to = c
  /\ believes[c]
  /\ m.token = myToken[c]
  /\ UNCHANGED vars

\* Timeout: no confirmation has come.  It never uses this token again.
StopLeading(c) ==
  /\ believes[c]
  /\ MayStop(c)
  /\ believes' = [believes EXCEPT ![c] = FALSE]
  /\ UNCHANGED <<serviceVars, myToken, storageVars, up, msgs>>

ThinksItLeads(c) == believes[c]

Write(c, v) ==
  /\ ThinksItLeads(c)
  /\ Send([type |-> "Write", from |-> c, token |-> myToken[c], value |-> v])
  /\ UNCHANGED <<serviceVars, clientVars, storageVars, up>>

-----------------------------------------------------------------------------
(* The storage.                                                            *)

\* The fence.  An equal token passes, because a leader writes many times.
Admits(m) == m.token >= highest

\* Checks and writes in one step.  A refused write is no step.
RcvWrite(m) ==
  /\ up["storage"]
  /\ m.type = "Write"
  /\ Admits(m)
  /\ highest' = m.token
  /\ value' = m.value
  /\ UNCHANGED <<serviceVars, clientVars, up, msgs>>

-----------------------------------------------------------------------------
(* Faults.                                                                 *)

Crash(n) ==
  /\ up[n]
  /\ MayCrash(n)
  /\ up' = [up EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<serviceVars, clientVars, storageVars, msgs>>

\* The service and the storage have all their state on disk.
Restart(n) ==
  /\ ~ up[n]
  /\ up' = [up EXCEPT ![n] = TRUE]
  /\ UNCHANGED <<serviceVars, clientVars, storageVars, msgs>>

LoseMessage(m) ==
  /\ MayLose(m)
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<serviceVars, clientVars, storageVars, up>>

-----------------------------------------------------------------------------
Next ==
  \/ \E m \in msgs : Acquire(m) \/ Renew(m) \/ RcvWrite(m) \/ LoseMessage(m)
  \/ Expire
  \/ \E c \in Client : Ask(c) \/ StopLeading(c)
  \/ \E c \in Client, m \in msgs : StartLeading(c, m) \/ KeepLeading(c, m)
  \/ \E c \in Client, v \in Value : Write(c, v)
  \/ \E n \in Server : Crash(n) \/ Restart(n)

\* The clients that do not pause for ever.
Running == Client

\* Whether the holder will not renew its lease any more.
Abandoned == holder \notin Running \/ \E c \in Client : Holds(c) /\ ~ believes[c]

(***************************************************************************)
(* A timeout must come only where renewals have ended.  A leader always    *)
(* has something to write, and what is sent again and again gets through.  *)
(***************************************************************************)
Fairness ==
  /\ WF_vars(Abandoned /\ Expire)
  /\ \A c \in Running :
       /\ WF_vars(Ask(c))
       /\ WF_vars(~ Holds(c) /\ StopLeading(c))
       /\ \A v \in Value : WF_vars(Write(c, v))
  /\ SF_vars(\E m \in msgs : Acquire(m) \/ Renew(m))
  /\ SF_vars(\E c \in Running, m \in msgs : StartLeading(c, m))
  /\ SF_vars(\E m \in msgs : RcvWrite(m) /\ m.token = token)

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

\* Each lease has a higher token than the one before.  The token must not go
\* down between two leases either, or the second half would say too little.
LeasesRise ==
  [][/\ token' >= token
     /\ holder' \notin {holder, Nobody} => token' > token]_vars

\* Nobody gets a lease while another one lasts.  That would say too little if
\* anything but its timeout could end a lease, or if a grant could name another
\* client or token than the service has noted.
GrantsOnlyIfFree ==
  [][/\ holder # Nobody => /\ token' = token
                           /\ holder' = holder \/ (holder' = Nobody /\ Expire)
     /\ \A m \in msgs' \ msgs : m.type = "Grant" => m = Grant(holder', token')]_vars

\* The fence never goes down.  With FenceFollowsWrites: once the storage has
\* accepted a token, no earlier leader can write.
TokensNeverDecrease == [][highest' >= highest]_vars

\* The storage changes only to the token and the value of one write in flight.
\* Without this, it could take every write, and only keep the highest token.
NoStaleWrite ==
  [][storageVars' # storageVars =>
       \E m \in msgs : m.type = "Write" /\ m.token = highest' /\ m.value = value']_vars

\* Each write that the storage accepts leaves its token as the fence, and its
\* value.  A write that fails to do so may change no variable, and no action
\* property sees such a step.  So this is about the steps that are possible.
FenceFollowsWrites ==
  \A m \in msgs : ~ ENABLED (RcvWrite(m) /\ (highest' # m.token \/ value' # m.value))

\* A client that has given a lease up writes nothing, and leads again only with
\* a newer one.  "Newer" would say too little if its token could go down.
StopsForGood ==
  [][\A c \in Client :
       /\ myToken'[c] >= myToken[c]
       /\ ~ believes[c] /\ believes'[c] => myToken'[c] > myToken[c]
       /\ \A m \in msgs' \ msgs :
            m.type = "Write" /\ m.from = c => believes[c] /\ m.token = myToken[c]]_vars

\* No two clients have the same token at the same time.  Without this, the
\* storage could not tell two leaders apart.
OneClientPerToken ==
  \A c, d \in Client : myToken[c] > 0 /\ myToken[c] = myToken[d] => c = d

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* From some moment on, no timeout ends a lease, and no server is down.
Calm ==
  /\ <>[][~ Expire /\ \A c \in Client : ~ (Holds(c) /\ StopLeading(c))]_vars
  /\ <>[](\A n \in Server : up[n])

\* Then the latest lease changes the storage again and again.  That takes
\* at least two values.
SomeoneActs == Calm => []<><<highest' = token>>_storageVars

\* And all earlier leases are fenced off, even if the latest one only writes
\* what is stored already.
FenceCatchesUp == Calm => <>[](token > 0 /\ highest = token)

\* No client that runs believes for ever in a lease that it has lost.
DeposedStops == \A c \in Running : []<>(believes[c] => Holds(c))

-----------------------------------------------------------------------------
(* Refinement: the variables of the problem are there by name.             *)

FS == INSTANCE FencedStore

FencedStoreSpec == FS!Spec

THEOREM Spec => /\ []TypeOK
                /\ []OneClientPerToken
                /\ []FenceFollowsWrites
                /\ LeasesRise
                /\ GrantsOnlyIfFree
                /\ TokensNeverDecrease
                /\ NoStaleWrite
                /\ StopsForGood
                /\ FencedStoreSpec
                /\ DeposedStops
                /\ Value # {} => FenceCatchesUp
                /\ (\E v, w \in Value : v # w) => SomeoneActs
=============================================================================
