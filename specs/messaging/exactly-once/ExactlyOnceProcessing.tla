----------------------- MODULE ExactlyOnceProcessing ------------------------
(***************************************************************************)
(* Exactly-once processing. A client retries a request until it has the    *)
(* response, and the request takes effect exactly once. The network loses, *)
(* duplicates and reorders messages. The server may crash.                 *)
(*                                                                         *)
(* Each request has a number, and its retries have the same number. The    *)
(* server records the response to each number and answers a retry from     *)
(* that record. It writes the effect and the record in one atomic step.    *)
(*                                                                         *)
(* The server need not keep records for ever. The client makes request n   *)
(* only if n is less than Window ahead of its oldest open (unanswered)     *)
(* request. So when the server sees request n, all requests up to n -      *)
(* Window have been answered. The server forgets those requests and        *)
(* ignores their retries. It must not treat a forgotten request as a new   *)
(* one.                                                                    *)
(*                                                                         *)
(* Solves:  EffectOnce.                                                    *)
(* Sources: A. Birrell and B. Nelson, "Implementing Remote Procedure       *)
(*          Calls", ACM TOCS 2(1), 1984, for requests whose retries have   *)
(*          the same number.                                               *)
(*                                                                         *)
(* Time:    the client may retry a request at any moment, and the server   *)
(*          may take arbitrarily long, so no property depends on timing.   *)
(* Disk:    effects and records are on disk before a response is sent.     *)
(*                                                                         *)
(* Left out: several clients, because each has its own numbers and window; *)
(*           the contents of requests; a client that crashes and forgets   *)
(*           its numbers, which has to start as a new client.              *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANT Window             \* minimum number of requests that the server remembers

ASSUME WindowIsPositive == Window \in Nat \ {0}

Message ==
       [type : {"Request"}, number : Nat]                \* to the server
  \cup [type : {"Response"}, number : Nat, result : Nat] \* to the client

-----------------------------------------------------------------------------
VARIABLES
  requested,                \* number of requests that the client has made
  answers,                  \* answers[n]: the response that the client has received to request n
  up,                       \* whether the server is running
  running,                  \* the requests that the server is executing; kept in memory
  effects,                  \* the requests that took effect, in the order in which they did so;
                            \* kept on disk
  responses,                \* responses[n]: the response to request n, on disk
  forgotten,                \* the server has forgotten all requests up to this number; on disk
  msgs                      \* the messages in flight

clientVars == <<requested, answers>>
diskVars   == <<effects, responses, forgotten>>
serverVars == <<up, running, diskVars>>
vars       == <<clientVars, serverVars, msgs>>

(***************************************************************************)
(* The network is a set of messages. Receiving a message does not remove   *)
(* it, so the message can be received again at any later time. Only        *)
(* LoseMessage removes a message.                                          *)
(***************************************************************************)

-----------------------------------------------------------------------------
TypeOK ==
  /\ requested \in Nat
  /\ DOMAIN answers \subseteq 1 .. requested
  /\ \A n \in DOMAIN answers : answers[n] \in Nat
  /\ up \in BOOLEAN
  /\ running \in Seq(Nat)
  /\ effects \in Seq(Nat)
  /\ DOMAIN responses \subseteq Nat
  /\ \A n \in DOMAIN responses : responses[n] \in Nat
  /\ forgotten \in Nat
  /\ msgs \subseteq Message

Init ==
  /\ requested = 0
  /\ answers = <<>>
  /\ up = TRUE
  /\ running = <<>>
  /\ effects = <<>>
  /\ responses = <<>>
  /\ forgotten = 0
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers. *)

Req(n)     == [type |-> "Request", number |-> n]
Resp(n, r) == [type |-> "Response", number |-> n, result |-> r]

Send(m) == msgs' = msgs \cup {m}

\* The function f, with n mapped to v.
With(f, n, v) == [k \in DOMAIN f \cup {n} |-> IF k = n THEN v ELSE f[k]]

Elements(seq) == {seq[i] : i \in DOMAIN seq}

\* The index of the first occurrence of n in seq.
Place(seq, n) == CHOOSE i \in DOMAIN seq : seq[i] = n /\ \A j \in 1 .. i - 1 : seq[j] # n

\* The sequence seq without the first occurrence of n.
Without(seq, n) ==
  SubSeq(seq, 1, Place(seq, n) - 1) \o SubSeq(seq, Place(seq, n) + 1, Len(seq))

\* The requests for which the client has no response yet.
Open == (1 .. requested) \ DOMAIN answers

-----------------------------------------------------------------------------
(* The client. *)

\* Whether the client has another request to make.
HasMore == TRUE

\* Whether the client may make request n. It may do so if request n and all the
\* client's unanswered requests together fit into the server's window.
HasRoom(n) == \A k \in Open : n < k + Window

\* The client makes its next request.
Request ==
  /\ HasMore
  /\ HasRoom(requested + 1)
  /\ requested' = requested + 1
  /\ Send(Req(requested + 1))
  /\ UNCHANGED <<answers, serverVars>>

\* The client times out and sends request n again. The request or its response
\* may have been lost, or the server may have crashed.
Retry(n) ==
  /\ n \in Open
  /\ Send(Req(n))
  /\ UNCHANGED <<clientVars, serverVars>>

\* The client receives the response to an open request. Other responses are
\* duplicates and are ignored.
Receive(m) ==
  /\ m \in msgs
  /\ m.type = "Response"
  /\ m.number \in Open
  /\ answers' = With(answers, m.number, m.result)
  /\ UNCHANGED <<requested, serverVars, msgs>>

-----------------------------------------------------------------------------
(* The server. *)

\* Whether the server has to execute request n. The server ignores a retry in
\* two cases: it is still executing the request, or it has forgotten the
\* request.
IsNew(n) ==
  /\ n > forgotten
  /\ n \notin DOMAIN responses
  /\ n \notin Elements(running)

\* The server starts to execute a new request.
Begin(m) ==
  /\ up
  /\ m \in msgs
  /\ m.type = "Request"
  /\ IsNew(m.number)
  /\ running' = Append(running, m.number)
  /\ UNCHANGED <<clientVars, up, diskVars, msgs>>

\* The server finishes executing request n. It writes the request's effect and
\* its response to disk in one atomic step, and sends the response.
Process(n) ==
  /\ n \in Elements(running)
  /\ running' = Without(running, n)
  /\ effects' = Append(effects, n)
  /\ responses' = With(responses, n, Len(effects'))
  /\ Send(Resp(n, Len(effects')))
  /\ UNCHANGED <<clientVars, up, forgotten>>

\* The result with which the server answers a retry of request n.
Recorded(n) == responses[n]

\* The server answers a retry from its record, because the first response may
\* have been lost.
Respond(m) ==
  /\ up
  /\ m \in msgs
  /\ m.type = "Request"
  /\ m.number \in DOMAIN responses
  /\ Send(Resp(m.number, Recorded(m.number)))
  /\ UNCHANGED <<clientVars, serverVars>>

\* The server forgets the next request, number forgotten + 1. It may do so once
\* it has a response for a request that is at least Window numbers higher.
Forget ==
  /\ up
  /\ {n \in DOMAIN responses : n > forgotten + Window} # {}
  /\ forgotten' = forgotten + 1
  /\ responses' = [n \in {k \in DOMAIN responses : k > forgotten'} |-> responses[n]]
  /\ UNCHANGED <<clientVars, up, running, effects, msgs>>

-----------------------------------------------------------------------------
(* The environment. *)

\* The server crashes. The requests that it was executing are lost and have no
\* effect.
Crash ==
  /\ up
  /\ up' = FALSE
  /\ running' = <<>>
  /\ UNCHANGED <<clientVars, diskVars, msgs>>

\* The server restarts with the effects and records on its disk.
Restart ==
  /\ ~ up
  /\ up' = TRUE
  /\ UNCHANGED <<clientVars, running, diskVars, msgs>>

\* The network loses the message.
LoseMessage(m) ==
  /\ m \in msgs
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<clientVars, serverVars>>

-----------------------------------------------------------------------------
Next ==
  \/ Request
  \/ \E n \in Open : Retry(n)
  \/ \E n \in Elements(running) : Process(n)
  \/ Forget
  \/ Crash
  \/ Restart
  \/ \E m \in msgs :
       \/ Receive(m)
       \/ Begin(m)
       \/ Respond(m)
       \/ LoseMessage(m)

(***************************************************************************)
(* The client keeps retrying each open request, and each message that is   *)
(* sent again and again eventually arrives. The server eventually finishes *)
(* executing a request, unless it crashes. Nothing is assumed about how    *)
(* often the server crashes.                                               *)
(***************************************************************************)
Numbers == Nat \ {0}

RcvRequestOf(n)  == \E m \in msgs : m.number = n /\ (Begin(m) \/ Respond(m))
RcvResponseOf(n) == \E m \in msgs : m.number = n /\ Receive(m)

Fairness ==
  \A n \in Numbers :
    /\ WF_vars(Retry(n))
    /\ WF_vars(Process(n))
    /\ SF_vars(RcvRequestOf(n))
    /\ SF_vars(RcvResponseOf(n))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety. *)

\* No request takes effect twice.
AtMostOnce == \A i, j \in DOMAIN effects : effects[i] = effects[j] => i = j

\* Every request for which the client has a response has taken effect.
AnsweredIsDone == DOMAIN answers \subseteq Elements(effects)

\* All results that exist for request n, whether on the server's disk, in flight
\* or at the client.
Results(n) ==
       {responses[k] : k \in DOMAIN responses \cap {n}}
  \cup {m.result : m \in {r \in msgs : r.type = "Response" /\ r.number = n}}
  \cup {answers[k] : k \in DOMAIN answers \cap {n}}

\* A retry gets the same response as the original request.
SameResponse ==
  \A n \in 1 .. requested : \A r, s \in Results(n) : r = s

\* SameResponse compares only the results that still exist. This property also
\* covers responses that were lost and records that were deleted: the result of
\* every response is the position of its request's only effect, and effects keep
\* their positions.
ResultsAreFinal ==
  [][/\ \A i \in DOMAIN effects : i \in DOMAIN effects' /\ effects'[i] = effects[i]
     /\ \A m \in msgs' \ msgs : m.type = "Response" =>
          /\ m.result \in DOMAIN effects'
          /\ \A i \in DOMAIN effects' : effects'[i] = m.number <=> i = m.result]_vars

\* The server does not forget a request while the client is waiting for the
\* response to it.
OpenIsRemembered == \A n \in Open : n > forgotten

-----------------------------------------------------------------------------
(* Liveness. *)

\* If the server eventually stays up, every request is answered.
AllAnswered ==
  <>[]up => \A n \in Numbers : (requested >= n) ~> (n \in DOMAIN answers)

-----------------------------------------------------------------------------
(* Refinement of EffectOnce. This module has the variables of EffectOnce
   under the same names, so no mapping is needed. *)

Problem == INSTANCE EffectOnce

\* Every step is allowed by EffectOnce, the spec of the problem.
EffectOnceSpec == Problem!Spec

THEOREM Spec => /\ []TypeOK
                /\ []AtMostOnce
                /\ []AnsweredIsDone
                /\ []SameResponse
                /\ []OpenIsRemembered
                /\ AllAnswered
                /\ EffectOnceSpec
=============================================================================
