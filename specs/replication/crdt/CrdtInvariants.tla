--------------------------- MODULE CrdtInvariants ---------------------------
(***************************************************************************)
(* Why any two copies can be merged, be they at a replica or in a message. *)
(* A wrong step breaks this before a user sees a wrong value.              *)
(***************************************************************************)
EXTENDS Crdt

Sets == {items[r] : r \in Replica} \cup {m.items : m \in msgs}

\* Only a replica itself raises its counts; the others copy them.
OwnerKnowsMost ==
  \A r, w \in Replica :
    /\ counter[r].up[w] <= counter[w].up[w]
    /\ counter[r].down[w] <= counter[w].down[w]
    /\ items[r].clock[w] <= items[w].clock[w]

\* A message is an earlier state of its sender.
SenderKnowsMessage ==
  \A m \in msgs :
    /\ AtMost(m.counter.up, counter[m.from].up)
    /\ AtMost(m.counter.down, counter[m.from].down)
    /\ AtMost(m.items.clock, items[m.from].clock)

CountsAreTrue == OwnerKnowsMost /\ SenderKnowsMessage

-----------------------------------------------------------------------------
\* An addition takes the next number of its writer, and replaces the entries
\* for its item that the writer has.
EntriesAreNumbered ==
  \A a \in Sets : \A e \in a.entries :
    /\ e.number <= a.clock[e.writer]
    /\ \A d \in a.entries :
         d.writer = e.writer /\ (d.item = e.item \/ d.number = e.number) => d = e

\* A removal is counted, so whoever has the counts of a copy has its removals.
RemovalsFollowClock ==
  \A a, b \in Sets : AtMost(a.clock, b.clock) =>
    \A e \in b.entries \ a.entries : e.number > a.clock[e.writer]

ClocksExplainEntries == EntriesAreNumbered /\ RemovalsFollowClock
=============================================================================
