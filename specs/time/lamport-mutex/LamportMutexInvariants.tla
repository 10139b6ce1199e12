----------------------- MODULE LamportMutexInvariants -----------------------
(***************************************************************************)
(* Why a process that has all acknowledgements knows every request before  *)
(* its own.  A wrong step breaks one of these invariants at once, while it *)
(* can take 30 more until two processes are inside.                        *)
(***************************************************************************)
EXTENDS LamportMutex

OwnRequest(p) == requests[p][p]

\* The messages of this type from p to q, and their places in the channel.
UnderWay(type, p, q) == SelectSeq(msgs[p][q], LAMBDA m : m.type = type)
PlacesOf(type, p, q) == {i \in DOMAIN msgs[p][q] : msgs[p][q][i].type = type}

\* Each message has the number of a new event of its sender.
ChannelsAreSorted ==
  \A p, q \in Process : \A i \in DOMAIN msgs[p][q] :
    LET m == msgs[p][q][i]
    IN  /\ p # q /\ m.from = p /\ m.to = q
        /\ m.clock <= clock[p]
        /\ i > 1 => msgs[p][q][i - 1].clock < m.clock

\* A request is on its way, or its acknowledgement is, or that is counted.
\* A process leaves only after all three, so nothing of an old one remains.
EachRequestHasOneAck ==
  \A p \in Process : \A q \in Process \ {p} :
    Len(UnderWay("Request", p, q)) + Len(UnderWay("Ack", q, p))
      = IF OwnRequest(p) > 0 /\ q \notin acks[p] THEN 1 ELSE 0

\* Every change of a request is sent to all, and channels keep the order.  So
\* the last word about it, under way or in a list, is the truth.
ListsCatchUp ==
  \A p \in Process : \A q \in Process \ {p} :
    LET news == SelectSeq(msgs[p][q], LAMBDA m : m.type # "Ack")
        last == news[Len(news)]
    IN  /\ OwnRequest(p) = IF news = <<>> THEN requests[q][p]
                           ELSE IF last.type = "Request" THEN last.clock ELSE 0
        /\ requests[q][p] > 0 => clock[q] > requests[q][p]

\* A request behind an acknowledgement took its number from a clock that had
\* passed the acknowledged request.
UnseenIsLater ==
  \A p, q \in Process : \A i \in PlacesOf("Request", q, p) :
    (q \in acks[p] \/ \E j \in PlacesOf("Ack", q, p) : j < i) =>
      OwnRequest(p) < OwnRequest(q)

\* So whoever has heard all, and is first in its list, is first of all.
InsideIsFirst ==
  \A p \in Process : inside[p] =>
    /\ OwnRequest(p) > 0
    /\ \A q \in Process \ {p} :
         q \in acks[p] /\ (OwnRequest(q) > 0 => M!Before(p, q))

RequestsAreKnown ==
  /\ ChannelsAreSorted /\ EachRequestHasOneAck /\ ListsCatchUp
  /\ UnseenIsLater /\ InsideIsFirst

=============================================================================
