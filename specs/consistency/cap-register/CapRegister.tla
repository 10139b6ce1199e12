----------------------------- MODULE CapRegister ----------------------------
(***************************************************************************)
(* A register that is replicated on several nodes, over a network that may *)
(* be partitioned ("cut") in two.  It illustrates the CAP theorem.         *)
(*                                                                         *)
(* A client sends its request to the node that it is connected to.  That   *)
(* node sends its copy of the register to all other nodes.  Each of them   *)
(* keeps the newer of the two copies, and replies with the copy that it    *)
(* kept.  This round trip is called an exchange.  The constant Available   *)
(* determines when the client gets its answer:                             *)
(*                                                                         *)
(*   consistent   when a majority has the copy.  A node that is cut off    *)
(*                from the majority cannot answer.                         *)
(*   available    immediately.  The exchange continues in the background,  *)
(*                and merges the copies.                                   *)
(*                                                                         *)
(* In the consistent register, only one fixed node, the home node, accepts *)
(* writes.  It knows the version numbers of all writes and need not ask    *)
(* for the latest one, so a write takes one exchange.  A read that learns  *)
(* of a newer version needs a second exchange, in which a majority         *)
(* confirms the version that the read returns.                             *)
(*                                                                         *)
(* Solves:  LinearObject, for the consistent register, as                  *)
(*          CapRegisterHistory shows.                                      *)
(* Source:  S. Gilbert, N. Lynch, "Brewer's Conjecture and the Feasibility *)
(*          of Consistent, Available, Partition-Tolerant Web Services",    *)
(*          ACM SIGACT News 33(2), 2002.                                   *)
(*                                                                         *)
(* Left out: crashes, because a node that is down behaves like one that is *)
(*           cut off; and values, because each write has a unique version. *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Rank,                     \* Rank[n]: breaks ties between equal version numbers
  Available                 \* whether a node answers without a majority

Node == DOMAIN Rank

ASSUME RankIsOrder ==
  \A n, m \in Node : Rank[n] \in Nat /\ (Rank[n] = Rank[m] => n = m)

ASSUME Available \in BOOLEAN

\* The home node, which has the lowest rank.
Home == CHOOSE n \in Node : \A m \in Node : Rank[n] <= Rank[m]

Version == [number : Nat, writer : Node]

Message ==
  [type : {"Ask", "Reply"}, from : Node, to : Node, round : Nat, copy : Version]

-----------------------------------------------------------------------------
VARIABLES
  copy,                     \* copy[n]: the newest version that node n has seen
  asked,                    \* asked[n]: the pending operation of n's client
  round,                    \* round[n]: the number of requests that n has received
  offered,                  \* offered[n]: the version that n last broadcast
  heard,                    \* heard[n]: the nodes that n knows to have offered[n] or a newer
                            \* version
  cut,                      \* the nodes that are cut off from the others
  msgs                      \* msgs[n][m]: the messages from n to m, oldest first

vars == <<copy, asked, round, offered, heard, cut, msgs>>

(***************************************************************************)
(* The network has a FIFO channel in each direction between any two nodes, *)
(* and loses no messages.  A message that would cross a cut waits until    *)
(* the cut is healed.                                                      *)
(***************************************************************************)

-----------------------------------------------------------------------------
TypeOK ==
  /\ copy \in [Node -> Version]
  /\ asked \in [Node -> {"nothing", "read", "confirmation", "write"}]
  /\ round \in [Node -> Nat]
  /\ offered \in [Node -> Version]
  /\ heard \in [Node -> SUBSET Node]
  /\ cut \subseteq Node
  /\ msgs \in [Node -> [Node -> Seq(Message)]]

Init ==
  /\ copy = [n \in Node |-> [number |-> 0, writer |-> Home]]
  /\ asked = [n \in Node |-> "nothing"]
  /\ round = [n \in Node |-> 0]
  /\ offered = copy
  /\ heard = [n \in Node |-> {}]
  /\ cut = {}
  /\ msgs = [n \in Node |-> [m \in Node |-> <<>>]]

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

\* Whether version a is newer than version b (last writer wins).  If their
\* numbers are equal, the writer with the higher rank wins.
Newer(a, b) ==
  \/ a.number > b.number
  \/ a.number = b.number /\ Rank[a.writer] > Rank[b.writer]

Newest(a, b) == IF Newer(b, a) THEN b ELSE a

\* The version that node n writes, which is newer than any that n has seen.
Successor(n) == [number |-> copy[n].number + 1, writer |-> n]

\* Whether node n may answer its client once all nodes in the set `nodes` have
\* its copy.
AreEnough(n, nodes) == ~ Available => 2 * Cardinality(nodes) > Cardinality(Node)

TakesWrites(n) == ~ Available => n = Home

\* Whether the read at node n needs a second exchange.  Only the consistent
\* register has a second exchange.  The read needs one if n has seen a version
\* that is newer than the one that n sent to the other nodes when the read
\* began.
MustConfirm(n) == ~ Available /\ asked[n] = "read" /\ copy[n] # offered[n]

Passes(n, m) == (m \in cut) = (n \in cut)

\* Whether the next message from node m to node n has the given type and is not
\* blocked by a cut in the network.
Arrives(type, n, m) ==
  /\ msgs[m][n] # <<>>
  /\ Head(msgs[m][n]).type = type
  /\ Passes(n, m)

Incoming(n, m) == Head(msgs[m][n])

Msg(type, n, m, r, version) ==
  [type |-> type, from |-> n, to |-> m, round |-> r, copy |-> version]

\* Node n starts an exchange by sending the given version to all other nodes.
\* The round r identifies the client request that the exchange serves.
Begin(n, r, version) ==
  /\ copy' = [copy EXCEPT ![n] = version]
  /\ round' = [round EXCEPT ![n] = r]
  /\ offered' = [offered EXCEPT ![n] = version]
  /\ heard' = [heard EXCEPT ![n] = {n}]
  /\ msgs' = [msgs EXCEPT ![n] =
                [m \in Node |->
                   IF m = n THEN @[m]
                            ELSE Append(@[m], Msg("Ask", n, m, r, version))]]

-----------------------------------------------------------------------------
(* A node and its client.                                                  *)

\* Whether n's client has another request.  Models override this guard to limit
\* the number of requests.
Wants(n) == TRUE

\* The client of n asks to read. Node n sends its copy to all other nodes.
Read(n) ==
  /\ asked[n] = "nothing"
  /\ Wants(n)
  /\ asked' = [asked EXCEPT ![n] = "read"]
  /\ Begin(n, round[n] + 1, copy[n])
  /\ UNCHANGED cut

\* The client of n asks to write. Node n creates a newer version, and sends it
\* to all other nodes.
Write(n) ==
  /\ asked[n] = "nothing"
  /\ TakesWrites(n)
  /\ Wants(n)
  /\ asked' = [asked EXCEPT ![n] = "write"]
  /\ Begin(n, round[n] + 1, Successor(n))
  /\ UNCHANGED cut

\* Node n starts the second exchange of a read.  There is never a third one,
\* even if n sees a still newer version, so writes cannot starve a read.
Confirm(n) ==
  /\ MustConfirm(n)
  /\ AreEnough(n, heard[n])
  /\ asked' = [asked EXCEPT ![n] = "confirmation"]
  /\ Begin(n, round[n], copy[n])
  /\ UNCHANGED cut

\* Node n answers its client.  A read returns the version that n has offered.
Answer(n) ==
  /\ asked[n] # "nothing"
  /\ AreEnough(n, heard[n])
  /\ ~ MustConfirm(n)
  /\ asked' = [asked EXCEPT ![n] = "nothing"]
  /\ heard' = [heard EXCEPT ![n] = {}]
  /\ UNCHANGED <<copy, round, offered, cut, msgs>>

Returned(n) == offered[n]

-----------------------------------------------------------------------------
(* A node receives a message from m.                                       *)

\* Node n keeps the newer of its own copy and that of m, and replies with it.
RcvAsk(n, m) ==
  /\ Arrives("Ask", n, m)
  /\ LET newest == Newest(copy[n], Incoming(n, m).copy)
     IN  /\ copy' = [copy EXCEPT ![n] = newest]
         /\ msgs' = [msgs EXCEPT ![m][n] = Tail(@),
                                 ![n][m] = Append(@, Msg("Reply", n, m, Incoming(n, m).round, newest))]
  /\ UNCHANGED <<asked, round, offered, heard, cut>>

\* Whether a reply belongs to the pending request of n's client.
IsAwaited(n, reply) == asked[n] # "nothing" /\ reply.round = round[n]

\* Whether a reply carries the version that n last sent out, or a newer one.
\* The check matters in the second exchange of a read, because a late reply from
\* the first exchange may carry an older version.
HasOffered(n, reply) == ~ Newer(offered[n], reply.copy)

\* Node n keeps the newer of its own copy and that of m. It counts the reply if
\* the reply is for the pending request and is not older than the offered
\* version.
\* If nothing changes: the reply has no newer copy, and adds no confirmation.
RcvReply(n, m) ==
  /\ Arrives("Reply", n, m)
  /\ copy' = [copy EXCEPT ![n] = Newest(@, Incoming(n, m).copy)]
  /\ heard' = IF IsAwaited(n, Incoming(n, m)) /\ HasOffered(n, Incoming(n, m))
                \* Node n counts the reply of m, and keeps the newer of the two copies.
                THEN [heard EXCEPT ![n] = @ \cup {m}]
                \* Node n keeps the newer of the two copies, but does not count this outdated reply.
                ELSE heard
  /\ msgs' = [msgs EXCEPT ![m][n] = Tail(@)]
  /\ UNCHANGED <<asked, round, offered, cut>>

-----------------------------------------------------------------------------
(* The network.                                                            *)

\* Node n is cut off from all other nodes.  With three nodes, this covers every
\* way to partition the network in two.
Cut(n) ==
  /\ cut = {}
  /\ cut' = {n}
  /\ UNCHANGED <<copy, asked, round, offered, heard, msgs>>

\* The cut ends, so all nodes can reach each other again.
Heal ==
  /\ cut # {}
  /\ cut' = {}
  /\ UNCHANGED <<copy, asked, round, offered, heard, msgs>>

-----------------------------------------------------------------------------
Next ==
  \/ \E n \in Node :
       \/ Read(n)
       \/ Write(n)
       \/ Confirm(n)
       \/ Answer(n)
       \/ \E m \in Node : RcvAsk(n, m) \/ RcvReply(n, m)
       \/ Cut(n)
  \/ Heal

\* Every cut is eventually healed.
CutsEnd == WF_vars(Heal)

\* Nodes eventually confirm and answer, and a message that is deliverable
\* infinitely often is eventually received.
Fairness ==
  /\ CutsEnd
  /\ \A n \in Node :
       /\ WF_vars(Confirm(n))
       /\ WF_vars(Answer(n))
       /\ \A m \in Node \ {n} : SF_vars(RcvAsk(n, m) \/ RcvReply(n, m))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.  CapRegisterHistory checks the values that reads return.        *)

\* A node never goes back to an older version.
OnlyGrows == [][\A n \in Node : ~ Newer(copy[n], copy'[n])]_vars

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* Every client eventually gets an answer.  If the constant Available is TRUE,
\* this holds even if the network cut is never healed.
Answered == \A n \in Node : asked[n] # "nothing" ~> asked[n] = "nothing"

\* A node that stays in the majority eventually answers its client, even if the
\* cut is never healed.  The property applies only if there are more than two
\* nodes, because one node out of two is not a majority.
MajorityAnswered ==
  \A n \in Node :
    Cardinality(Node) > 2 /\ <>[](n \notin cut) => (asked[n] # "nothing" ~> asked[n] = "nothing")

\* Once writes stop, all copies eventually become equal and stay equal.
AllEqual ==
  <>[][~ \E n \in Node : Write(n)]_vars => <>[](\A n, m \in Node : copy[n] = copy[m])

THEOREM Spec => []TypeOK /\ OnlyGrows /\ Answered /\ MajorityAnswered /\ AllEqual
=============================================================================
