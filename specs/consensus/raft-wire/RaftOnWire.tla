----------------------------- MODULE RaftOnWire -----------------------------
(***************************************************************************)
(* Raft implements RaftWire, whose variables are a history of its messages.*)
(* A message first waits in an outbox, and leaves it with a step of        *)
(* RaftWire, in any order.  So WireSpec holds by construction; what needs  *)
(* checking is AllAllowed: RaftWire never holds a message back, and would  *)
(* allow it again at any later time.                                       *)
(***************************************************************************)
EXTENDS Raft

VARIABLES
  outbox,                   \* the messages that are decided and not yet sent
  lacking,                  \* the refusals that answer a request of their own term
  start, ballots, stood, restarted, leaders, values, images, committed, unanimous

wireVars == <<start, ballots, stood, restarted, leaders, values, images, committed, unanimous>>

Wire == INSTANCE RaftWire

OnWire(m) ==
  CASE m.type = "RequestVote" -> Wire!RequestVote(m.from, m.to, m.term, m.lastIndex, m.lastTerm)
    [] m.type = "Vote" -> Wire!Vote(m.from, m.to, m.term, m.granted)
    [] m.type = "AppendEntries" ->
         Wire!AppendEntries(m.from, m.to, m.term, m.prevIndex, m.prevTerm, m.entries, m.commit)
    [] m.type = "Appended" -> Wire!Appended(m.from, m.to, m.term, m.matchIndex)
    [] m.type = "Refused" ->
         Wire!Refused(m.from, m.to, m.term, IF m \in lacking THEN m.term ELSE 0, m.prevIndex)

\* Takes the place of InFlight.
HasLeft(m, type, to) == m.type = type /\ m.to = to /\ m \in msgs \ outbox

Lacks(refusal) ==
  \E m \in msgs :
    /\ HasLeft(m, "AppendEntries", refusal.from)
    /\ m.term = refusal.term /\ m.prevIndex = refusal.prevIndex
    /\ ~Matches(m.to, m.prevIndex, m.prevTerm)

\* Goes with each step of Raft.  A message that is lost in the outbox is never seen.
Post ==
  /\ outbox' = (outbox \cap msgs') \cup (msgs' \ msgs)
  /\ lacking' = (lacking \cap msgs') \cup {m \in msgs' \ msgs : m.type = "Refused" /\ Lacks(m)}
  /\ UNCHANGED wireVars

Transmit(m) == OnWire(m) /\ outbox' = outbox \ {m} /\ UNCHANGED <<vars, lacking>>

OnWireInit == Init /\ Wire!Init /\ outbox = {} /\ lacking = {}

OnWireNext == (Next /\ Post) \/ \E m \in outbox : Transmit(m)

OnWireSpec == OnWireInit /\ [][OnWireNext]_<<vars, outbox, lacking, wireVars>>

WireSpec == Wire!Spec

AllAllowed == \A m \in msgs : ENABLED OnWire(m)

THEOREM OnWireSpec => WireSpec /\ []AllAllowed
=============================================================================
