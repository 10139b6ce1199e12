----------------------------- MODULE ScaleToZero ----------------------------
(***************************************************************************)
(* A serverless function that scales to zero without losing a request.  A  *)
(* gateway queues requests, and starts instances on demand.  An idle       *)
(* instance does not stop by itself, because a request may be on its way.  *)
(* It tells the gateway, which stops routing to it, waits for its last     *)
(* result, and only then lets it stop.                                     *)
(*                                                                         *)
(* Network: each message arrives once, after any delay and in any order.   *)
(*                                                                         *)
(* Faults: an instance may crash, and its host then tells the gateway.     *)
(*                                                                         *)
(* Left out: crashes of the gateway or a host, and a limit on the queue.   *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Instance,                 \* the slots in which the function can run
  Value                     \* the bodies of requests, and their results

ASSUME Value \subseteq Nat

Id      == Nat \ {0}
Request == [id : Id, body : Value]

\* An epoch is one life of an instance, from a start to a stop or a crash.
Message ==
       [type : {"Start", "Invoke"}, instance : Instance, epoch : Nat, request : Request]
  \cup [type : {"Result"}, instance : Instance, epoch : Nat, request : Request, value : Value]
  \cup [type : {"Idle", "Stop", "Stopped", "Crashed"}, instance : Instance, epoch : Nat]

VARIABLES
  accepted,                 \* the number of requests that the gateway has accepted
  queue,                    \* the requests that wait for an instance
  route,                    \* route[i]: the gateway's view of instance i
  epoch,                    \* epoch[i]: how often the gateway has started i
  assigned,                 \* assigned[i]: the request that i has to answer, if any
  answers,                  \* the responses to the clients, in order
  phase,                    \* phase[i]: the actual state of i
  life,                     \* life[i]: the epoch in which i last booted
  working,                  \* working[i]: the request that i is executing, if any
  msgs                      \* the messages in flight

gatewayVars  == <<accepted, queue, route, epoch, assigned, answers>>
instanceVars == <<phase, life, working>>
vars         == <<gatewayVars, instanceVars, msgs>>

TypeOK ==
  /\ accepted \in Nat
  /\ \A r \in queue : r \in Request
  /\ route \in [Instance -> {"off", "on", "draining", "stopping"}]
  /\ epoch \in [Instance -> Nat]
  /\ assigned \in [Instance -> SUBSET Request]
  /\ answers \in Seq([request : Request, value : Value])
  /\ phase \in [Instance -> {"stopped", "running", "retiring"}]
  /\ life \in [Instance -> Nat]
  /\ working \in [Instance -> SUBSET Request]
  /\ \A m \in msgs : m \in Message

Init ==
  /\ accepted = 0
  /\ queue = {}
  /\ route = [i \in Instance |-> "off"]
  /\ epoch = [i \in Instance |-> 0]
  /\ assigned = [i \in Instance |-> {}]
  /\ answers = <<>>
  /\ phase = [i \in Instance |-> "stopped"]
  /\ life = [i \in Instance |-> 0]
  /\ working = [i \in Instance |-> {}]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

Signal(type, i, e)  == [type |-> type, instance |-> i, epoch |-> e]
Call(type, i, e, r) == [type |-> type, instance |-> i, epoch |-> e, request |-> r]

Send(m)    == msgs' = msgs \cup {m}
Consume(m) == msgs' = msgs \ {m}

IsOldest(r) == \A other \in queue : r.id <= other.id
IsFree(i)   == route[i] = "on" /\ assigned[i] = {}

\* Whether m belongs to an epoch that has not ended, as far as the gateway
\* knows.
IsCurrent(m) == m.epoch = epoch[m.instance] /\ route[m.instance] # "off"

-----------------------------------------------------------------------------
(* The gateway.                                                            *)

\* The gateway accepts a request, whether or not an instance is running.
Accept(v) ==
  /\ accepted' = accepted + 1
  /\ queue' = queue \cup {[id |-> accepted + 1, body |-> v]}
  /\ UNCHANGED <<route, epoch, assigned, answers, instanceVars, msgs>>

NoneIsFree == \A i \in Instance : ~ IsFree(i)

\* No instance is free, so the gateway starts one for the oldest request.
ColdStart(i, r) ==
  /\ route[i] = "off"
  /\ NoneIsFree
  /\ IsOldest(r)
  /\ queue' = queue \ {r}
  /\ route' = [route EXCEPT ![i] = "on"]
  /\ epoch' = [epoch EXCEPT ![i] = @ + 1]
  /\ assigned' = [assigned EXCEPT ![i] = {r}]
  /\ Send(Call("Start", i, epoch[i] + 1, r))
  /\ UNCHANGED <<accepted, answers, instanceVars>>

\* The gateway gives the oldest request to a free instance.
Forward(i, r) ==
  /\ IsFree(i)
  /\ IsOldest(r)
  /\ queue' = queue \ {r}
  /\ assigned' = [assigned EXCEPT ![i] = {r}]
  /\ Send(Call("Invoke", i, epoch[i], r))
  /\ UNCHANGED <<accepted, route, epoch, answers, instanceVars>>

Admits(m) == IsCurrent(m)

\* The gateway passes a result on to the client.
Answer(m) ==
  /\ m.type = "Result"
  /\ Admits(m)
  /\ answers' = Append(answers, [request |-> m.request, value |-> m.value])
  /\ assigned' = [assigned EXCEPT ![m.instance] = {}]
  /\ Consume(m)
  /\ UNCHANGED <<accepted, queue, route, epoch, instanceVars>>

\* The gateway stops routing to an instance that has reported itself idle.
Drain(m) ==
  /\ m.type = "Idle"
  /\ Admits(m)
  /\ route' = [route EXCEPT ![m.instance] = "draining"]
  /\ Consume(m)
  /\ UNCHANGED <<accepted, queue, epoch, assigned, answers, instanceVars>>

IsDrained(i) == assigned[i] = {}

\* The instance owes no result, so the gateway lets it stop.
Release(i) ==
  /\ route[i] = "draining"
  /\ IsDrained(i)
  /\ route' = [route EXCEPT ![i] = "stopping"]
  /\ Send(Signal("Stop", i, epoch[i]))
  /\ UNCHANGED <<accepted, queue, epoch, assigned, answers, instanceVars>>

\* The instance has stopped, so the gateway may start it again.
Reclaim(m) ==
  /\ m.type = "Stopped"
  /\ route' = [route EXCEPT ![m.instance] = "off"]
  /\ Consume(m)
  /\ UNCHANGED <<accepted, queue, epoch, assigned, answers, instanceVars>>

Unanswered(i) == assigned[i]

\* The instance has crashed, so any request that it had returns to the queue.
Requeue(m) ==
  /\ m.type = "Crashed"
  /\ queue' = queue \cup Unanswered(m.instance)
  /\ route' = [route EXCEPT ![m.instance] = "off"]
  /\ assigned' = [assigned EXCEPT ![m.instance] = {}]
  /\ Consume(m)
  /\ UNCHANGED <<accepted, epoch, answers, instanceVars>>

\* The gateway discards a message from an epoch that has ended.
Discard(m) ==
  /\ m.type \in {"Result", "Idle"}
  /\ ~ Admits(m)
  /\ Consume(m)
  /\ UNCHANGED <<gatewayVars, instanceVars>>

-----------------------------------------------------------------------------
(* An instance and its host.                                               *)

IsAlive(i, e) == phase[i] # "stopped" /\ life[i] = e

\* The instance boots, and begins the request for which it was started.
Boot(i, m) ==
  /\ m.type = "Start"
  /\ m.instance = i
  /\ phase' = [phase EXCEPT ![i] = "running"]
  /\ life' = [life EXCEPT ![i] = m.epoch]
  /\ working' = [working EXCEPT ![i] = {m.request}]
  /\ Consume(m)
  /\ UNCHANGED gatewayVars

\* The instance begins a request, even if it has already reported itself idle.
Execute(i, m) ==
  /\ m.type = "Invoke"
  /\ m.instance = i
  /\ IsAlive(i, m.epoch)
  /\ working' = [working EXCEPT ![i] = {m.request}]
  /\ Consume(m)
  /\ UNCHANGED <<gatewayVars, phase, life>>

\* The function returns v.
Finish(i, v) ==
  \E r \in working[i] :
    /\ working' = [working EXCEPT ![i] = {}]
    /\ Send([type |-> "Result", instance |-> i, epoch |-> life[i], request |-> r, value |-> v])
    /\ UNCHANGED <<gatewayVars, phase, life>>

\* The idle timeout fires.  The instance tells the gateway, and keeps running.
ReportIdle(i) ==
  /\ phase[i] = "running"
  /\ working[i] = {}
  /\ phase' = [phase EXCEPT ![i] = "retiring"]
  /\ Send(Signal("Idle", i, life[i]))
  /\ UNCHANGED <<gatewayVars, life, working>>

\* The host ends the instance, whatever it is doing.
ShutDown(i, m) ==
  /\ m.type = "Stop"
  /\ m.instance = i
  /\ IsAlive(i, m.epoch)
  /\ phase' = [phase EXCEPT ![i] = "stopped"]
  /\ working' = [working EXCEPT ![i] = {}]
  /\ msgs' = (msgs \ {m}) \cup {Signal("Stopped", i, life[i])}
  /\ UNCHANGED <<gatewayVars, life>>

\* The host ignores a message for an epoch that has ended.
Ignore(i, m) ==
  /\ m.type \in {"Invoke", "Stop"}
  /\ m.instance = i
  /\ ~ IsAlive(i, m.epoch)
  /\ Consume(m)
  /\ UNCHANGED <<gatewayVars, instanceVars>>

\* The instance crashes and loses its work.  Its host tells the gateway.
Crash(i) ==
  /\ phase[i] # "stopped"
  /\ phase' = [phase EXCEPT ![i] = "stopped"]
  /\ working' = [working EXCEPT ![i] = {}]
  /\ Send(Signal("Crashed", i, life[i]))
  /\ UNCHANGED <<gatewayVars, life>>

-----------------------------------------------------------------------------
(* The specification.                                                      *)

Dispatch == \E i \in Instance, r \in queue : ColdStart(i, r) \/ Forward(i, r)

Receive(m) ==
  \/ Answer(m) \/ Drain(m) \/ Reclaim(m) \/ Requeue(m) \/ Discard(m)
  \/ \E i \in Instance : Boot(i, m) \/ Execute(i, m) \/ ShutDown(i, m) \/ Ignore(i, m)

Next ==
  \/ \E v \in Value : Accept(v)
  \/ Dispatch
  \/ \E m \in msgs : Receive(m)
  \/ \E i \in Instance : Release(i) \/ ReportIdle(i) \/ Crash(i)
  \/ \E i \in Instance, v \in Value : Finish(i, v)

\* The gateway keeps working, messages arrive, the function returns, and the
\* timeout of an instance that stays idle fires.
Fairness ==
  /\ WF_vars(Dispatch)
  /\ \A i \in Instance :
       /\ WF_vars(\E m \in msgs : m.instance = i /\ Receive(m))
       /\ WF_vars(\E v \in Value : Finish(i, v))
       /\ WF_vars(ReportIdle(i))
       /\ WF_vars(Release(i))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

IsAnswered(n) == \E k \in 1..Len(answers) : answers[k].request.id = n

\* Whether i is executing r, or a message in flight will lead to its execution,
\* its answer or its return to the queue.
IsInProgress(i, r) ==
  \/ r \in working[i]
  \/ Call("Start", i, epoch[i], r) \in msgs
  \/ Call("Invoke", i, epoch[i], r) \in msgs /\ phase[i] # "stopped"
  \/ \E m \in msgs : m.type = "Result" /\ m.instance = i /\ IsCurrent(m) /\ m.request = r
  \/ Signal("Crashed", i, epoch[i]) \in msgs

\* Every accepted request is queued, in progress or answered.  An entry in the
\* gateway's table alone does not count as progress.
NoRequestLost ==
  \A n \in 1..accepted :
    \/ \E r \in queue : r.id = n
    \/ \E i \in Instance : \E r \in assigned[i] : r.id = n /\ IsInProgress(i, r)
    \/ IsAnswered(n)

\* No request is answered twice, not even with the same value.
AnsweredOnce ==
  \A j, k \in 1..Len(answers) : answers[j].request.id = answers[k].request.id => j = k

\* Unless it crashes, an instance stops only if it executes no request and none
\* is on its way to it.
StopsOnlyWhenDrained ==
  [][\A i \in Instance :
       phase[i] # "stopped" /\ phase'[i] = "stopped" /\ ~ Crash(i) =>
         /\ working[i] = {}
         /\ \A m \in msgs : ~ (m.type = "Invoke" /\ m.instance = i /\ m.epoch = life[i])]_vars

\* The gateway assigns only the oldest queued request, so newer requests cannot
\* starve it.
OldestFirst ==
  [][\A i \in Instance : \A r \in assigned'[i] \ assigned[i] :
       r \in queue /\ \A other \in queue : r.id <= other.id]_vars

\* An instance is started only for a queued request, and only if none is free.
StartsOnDemand ==
  [][\A i \in Instance :
       route[i] = "off" /\ route'[i] # "off" =>
         queue # {} /\ \A j \in Instance : route[j] = "on" => assigned[j] # {}]_vars

\* A retried request keeps its body, and an answer passes on a result for an
\* assigned request.  No answer is changed or withdrawn.
NothingIsAltered ==
  [][/\ \A r \in queue' \ queue : r.id > accepted \/ \E i \in Instance : r \in assigned[i]
     /\ answers' # answers =>
          \E m \in msgs : /\ m.type = "Result" /\ m.request \in assigned[m.instance]
                          /\ answers' = Append(answers, [request |-> m.request, value |-> m.value])]_vars

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

CrashesEnd  == <>[][\A i \in Instance : ~ Crash(i)]_vars
RequestsEnd == <>[][accepted' = accepted]_vars

\* If the crashes end, every accepted request is eventually answered.
EveryRequestAnswered == CrashesEnd => \A n \in Id : (n <= accepted) ~> IsAnswered(n)

\* If the requests end too, all instances eventually stop and stay stopped.
ScalesToZero == CrashesEnd /\ RequestsEnd => <>[](\A i \in Instance : phase[i] = "stopped")
=============================================================================
