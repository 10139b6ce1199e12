-------------------------------- MODULE Crdt --------------------------------
(***************************************************************************)
(* Two conflict-free replicated data types (CRDTs): a counter that can be  *)
(* incremented and decremented, and a set of items, such as a shopping     *)
(* cart, in which an addition wins over a concurrent removal.              *)
(*                                                                         *)
(* Each replica accepts updates on its own.  It periodically sends its     *)
(* state to another replica, which merges that state into its own.  The    *)
(* result does not depend on the order of merges, and merging the same     *)
(* state again changes nothing.  The network may therefore lose, duplicate *)
(* and reorder messages.                                                   *)
(*                                                                         *)
(* Solves:  EventualObject, as CrdtHistory shows.                          *)
(* Sources: M. Shapiro, N. Preguica, C. Baquero and M. Zawirski, "A        *)
(*          Comprehensive Study of Convergent and Commutative Replicated   *)
(*          Data Types", INRIA RR-7506, 2011: the counter. A. Bieniusa et  *)
(*          al., "An Optimized Conflict-free Replicated Set", INRIA        *)
(*          RR-8083, 2012: the set.  That paper counts only additions.     *)
(*          This spec also counts removals, so that replicas with the same *)
(*          counts have the same items.                                    *)
(*                                                                         *)
(* Disk:    a replica writes its state to disk before it sends a message.  *)
(*                                                                         *)
(* Left out: crashes, because a crashed replica behaves like one that      *)
(*           exchanges no messages; sending only part of the state, which  *)
(*           only makes messages smaller; and removing the counts of a     *)
(*           replica that has left.                                        *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
  Replica,
  Item                      \* the possible elements of the set

\* Maps each replica to the number of its updates that are known.
Counts == [Replica -> Nat]

Counter == [up : Counts, down : Counts]

\* An entry records that the replica `writer` added an item. The field `number`
\* is the position of this addition among all updates that `writer` has made to
\* the set.
Entry == [item : Item, writer : Replica, number : Nat \ {0}]

\* The state of the set.  The clock counts all additions and removals, including
\* those that have left no entry.
Items == [clock : Counts, entries : SUBSET Entry]

Message == [from : Replica, to : Replica, counter : Counter, items : Items]

-----------------------------------------------------------------------------
VARIABLES
  counter,                  \* counter[r]: the counter as r knows it, on disk
  items,                    \* items[r]: the set as r knows it, on disk
  msgs                      \* the messages in flight

vars == <<counter, items, msgs>>

(***************************************************************************)
(* The network is a set of messages.  Receiving a message does not remove  *)
(* it, so it can be received again at any later time.  Only LoseMessage    *)
(* removes a message.                                                      *)
(***************************************************************************)

-----------------------------------------------------------------------------
TypeOK ==
  /\ counter \in [Replica -> Counter]
  /\ items \in [Replica -> Items]
  /\ msgs \subseteq Message

Init ==
  /\ counter = [r \in Replica |-> [up |-> [s \in Replica |-> 0], down |-> [s \in Replica |-> 0]]]
  /\ items = [r \in Replica |-> [clock |-> [s \in Replica |-> 0], entries |-> {}]]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers. *)

\* The replicas to which r sends its state. Every replica must be able to reach
\* every other replica through a chain of neighbours.
Neighbours(r) == Replica \ {r}

Sum(counts) == Cardinality(UNION {{r} \X (1 .. counts[r]) : r \in Replica})

\* The value of a counter and the items of a set, as users see them.
Value(c)   == Sum(c.up) - Sum(c.down)
Shown(set) == {e.item : e \in set.entries}

\* The pointwise maximum of two functions in Counts.
Greater(a, b) == [r \in Replica |-> IF a[r] > b[r] THEN a[r] ELSE b[r]]

MergedCounters(a, b) == [up |-> Greater(a.up, b.up), down |-> Greater(a.down, b.down)]

\* Whether entry e was removed from `set`. This is the case if the set's clock
\* shows that the set has seen e, but e is not among its entries.
HasRemoved(set, e) == e.number <= set.clock[e.writer] /\ e \notin set.entries

\* Merges two sets. If only one of them has an entry, there are two cases. If
\* the other set has not seen the entry yet, the merge keeps it. If the other
\* set has removed the entry, the merge drops it.
MergedItems(a, b) ==
  [clock |-> Greater(a.clock, b.clock),
   entries |-> {e \in a.entries \cup b.entries : ~ HasRemoved(a, e) /\ ~ HasRemoved(b, e)}]

\* The set after replica r has updated item i. The update advances r's count in
\* the clock, and replaces all entries of item i with `entries`.
Replaced(set, r, i, entries) ==
  [clock |-> [set.clock EXCEPT ![r] = @ + 1],
   entries |-> {e \in set.entries : e.item # i} \cup entries]

\* Makes `messages` the set of messages in flight in the next state.
InFlight(messages) == msgs' = messages

-----------------------------------------------------------------------------
(* Users of a replica. *)

\* Whether a user wants to update the counter or the set.  Models override these
\* guards to bound the search.
WantsToCount(r)  == TRUE
WantsToChange(r) == TRUE

\* Replica r adds one to its own count of increments.
Increment(r) ==
  /\ WantsToCount(r)
  /\ counter' = [counter EXCEPT ![r].up[r] = @ + 1]
  /\ UNCHANGED items
  /\ InFlight(msgs)

\* Replica r adds one to its own count of decrements.
\* Decrements are counted separately, in `down`. If a decrement lowered `up`
\* instead, a merge would mistake the lower count for an outdated one and
\* discard it.
Decrement(r) ==
  /\ WantsToCount(r)
  /\ counter' = [counter EXCEPT ![r].down[r] = @ + 1]
  /\ UNCHANGED items
  /\ InFlight(msgs)

\* Replica r adds item i. Even if the item is already in the set, it gets a new
\* entry. The item therefore survives a concurrent removal by a replica that has
\* seen only the old entry.
Add(r, i) ==
  /\ WantsToChange(r)
  /\ items' =
       [items EXCEPT
          ![r] = Replaced(@, r, i, {[item |-> i, writer |-> r, number |-> @.clock[r] + 1]})]
  /\ UNCHANGED counter
  /\ InFlight(msgs)

\* Replica r removes item i.  This affects only the entries that r has seen.
Remove(r, i) ==
  /\ WantsToChange(r)
  /\ i \in Shown(items[r])
  /\ items' = [items EXCEPT ![r] = Replaced(@, r, i, {})]
  /\ UNCHANGED counter
  /\ InFlight(msgs)

-----------------------------------------------------------------------------
(* The exchange of states between replicas. *)

\* Replica r periodically sends its whole state to neighbour s.
SendState(r, s) ==
  /\ s \in Neighbours(r)
  /\ UNCHANGED <<counter, items>>
  /\ InFlight(msgs \cup {[from |-> r, to |-> s, counter |-> counter[r], items |-> items[r]]})

\* Replica r merges a received state into its own.  The message may be stale or
\* a duplicate.
\* If nothing changes: r already has all that the message contains.
Merge(r, m) ==
  /\ m \in msgs
  /\ m.to = r
  /\ counter' = [counter EXCEPT ![r] = MergedCounters(@, m.counter)]
  /\ items' = [items EXCEPT ![r] = MergedItems(@, m.items)]
  /\ InFlight(msgs)

\* The network loses message m.
LoseMessage(m) ==
  /\ m \in msgs
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<counter, items>>

-----------------------------------------------------------------------------
Next ==
  \/ \E r \in Replica :
       \/ Increment(r)
       \/ Decrement(r)
       \/ \E i \in Item :
            \/ Add(r, i)
            \/ Remove(r, i)
       \/ \E s \in Replica : SendState(r, s)
  \/ \E m \in msgs :
       \/ Merge(m.to, m)
       \/ LoseMessage(m)

\* Replica s receives a state from replica r.
Hears(s, r) == \E m \in msgs : m.from = r /\ Merge(s, m)

\* Each replica keeps sending its state to each neighbour, and a message that is
\* sent repeatedly is eventually received.
Fairness ==
  \A r \in Replica : \A s \in Neighbours(r) :
    /\ WF_vars(SendState(r, s))
    /\ SF_vars(Hears(s, r))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety properties. The values that users expect to see are specified
   separately, in CrdtHistory. *)

\* Replicas whose sets have the same clock have the same items.
StrongConvergence ==
  \A r, s \in Replica : items[r].clock = items[s].clock => items[r] = items[s]

\* The clock of a set counts exactly the updates that the replica has made or
\* merged. Replicas that know the same updates therefore have the same clock,
\* and StrongConvergence applies to them.
ClocksCountUpdates ==
  [][\A r \in Replica :
       LET old == items[r].clock
           new == items'[r].clock
       IN  IF \E i \in Item : Add(r, i) \/ Remove(r, i)
             THEN new = [old EXCEPT ![r] = @ + 1]
             ELSE \/ items'[r] = items[r]
                  \/ \E m \in msgs : Merge(r, m) /\ new = Greater(old, m.items.clock)]_vars

\* An entry that was removed does not come back.
RemovedForGood ==
  [][\A r \in Replica : \A e \in items'[r].entries : ~ HasRemoved(items[r], e)]_vars

AtMost(a, b) == \A r \in Replica : a[r] <= b[r]

\* No replica forgets an update.
OnlyGrows ==
  [][\A r \in Replica :
       /\ AtMost(counter[r].up, counter'[r].up)
       /\ AtMost(counter[r].down, counter'[r].down)
       /\ AtMost(items[r].clock, items'[r].clock)]_vars

-----------------------------------------------------------------------------
(* Liveness. *)

UserActs ==
  \E r \in Replica :
    \/ Increment(r)
    \/ Decrement(r)
    \/ \E i \in Item : Add(r, i) \/ Remove(r, i)

\* If users stop making updates, all replicas eventually become equal and stay
\* equal.
Convergence ==
  <>[][~ UserActs]_vars =>
    <>[](\A r, s \in Replica : counter[r] = counter[s] /\ items[r] = items[s])

THEOREM Spec => /\ []TypeOK
                /\ []StrongConvergence
                /\ RemovedForGood
                /\ OnlyGrows
                /\ Convergence
=============================================================================
