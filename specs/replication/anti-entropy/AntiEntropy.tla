----------------------------- MODULE AntiEntropy ----------------------------
(***************************************************************************)
(* Anti-entropy: each replica accepts writes on its own.  Pairs of         *)
(* replicas compare their data and repair the differences.                 *)
(*                                                                         *)
(* Each value has a version.  A replica sends its neighbours a digest,     *)
(* which lists its versions without their values.  A neighbour replies     *)
(* with the versions that are newer.  No replica tracks which versions it  *)
(* has sent, so a lost message needs no special handling: the next digest  *)
(* shows which versions are still missing.                                 *)
(*                                                                         *)
(* A replica that deletes a key keeps a version without a value, called a  *)
(* death certificate or tombstone.  Otherwise, other replicas would assume *)
(* that it had missed the write, and would bring the value back.           *)
(*                                                                         *)
(* Solves:  EventualObject, as AntiEntropyHistory shows.                   *)
(* Source:  A. Demers et al., "Epidemic Algorithms for Replicated Database *)
(*          Maintenance", PODC 1987.                                       *)
(*                                                                         *)
(* Disk:    a replica writes its store to disk before it sends a message.  *)
(*                                                                         *)
(* Left out: crashes, because a crashed replica behaves like one that      *)
(*           exchanges no messages; garbage collection of death            *)
(*           certificates, which are kept for ever; and pushing a new      *)
(*           value to other replicas immediately, which is only an         *)
(*           optimisation.                                                 *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Rank,                     \* Rank[r]: breaks ties between versions with the same number
  Key,
  Value

Replica == DOMAIN Rank

ASSUME RankIsOrder ==
  \A r, s \in Replica : Rank[r] \in Nat /\ (Rank[r] = Rank[s] => r = s)

\* A version has one value, or none if the key was deleted.
Version ==
  [key : Key, number : Nat \ {0}, writer : Replica, val : {{}} \cup {{v} : v \in Value}]

\* A version without its value, as it appears in a digest.
Stamp == [key : Key, number : Nat \ {0}, writer : Replica]

IsMessage(m) ==
  \/ m.type = "Digest" /\ m.digest \subseteq Stamp
  \/ m.type = "Delta" /\ m.delta \subseteq Version

-----------------------------------------------------------------------------
VARIABLES
  store,                    \* store[r]: for each key, the newest version that r has received or
                            \* written; kept on disk
  msgs                      \* the messages in flight

vars == <<store, msgs>>

(***************************************************************************)
(* The network is a set of messages.  Receiving a message does not remove  *)
(* it, so it can be received again at any later time.  Only LoseMessage    *)
(* removes a message.                                                      *)
(***************************************************************************)

-----------------------------------------------------------------------------
TypeOK ==
  /\ DOMAIN store = Replica
  /\ \A r \in Replica :
       /\ store[r] \subseteq Version
       /\ \A a, b \in store[r] : a.key = b.key => a = b
  /\ \A m \in msgs : IsMessage(m)

Init ==
  /\ store = [r \in Replica |-> {}]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers. *)

\* The replicas to which r sends its digest. A replica receives values only in
\* reply to its own digests, so the neighbour relation must contain a path from
\* every replica to every other replica.
Neighbours(r) == Replica \ {r}

\* Whether a is newer than b.  Both are versions or stamps of the same key.
Newer(a, b) ==
  \/ a.number > b.number
  \/ a.number = b.number /\ Rank[a.writer] > Rank[b.writer]

\* The newest version of each key.
Newest(versions) ==
  {a \in versions : \A b \in versions : b.key = a.key => ~ Newer(b, a)}

StampOf(a) == [key |-> a.key, number |-> a.number, writer |-> a.writer]

Digest(versions) == {StampOf(a) : a \in versions}

\* The members of `versions` that a replica lacks, given that replica's digest.
Lacking(versions, digest) ==
  {a \in versions : \A d \in digest : d.key = a.key => Newer(a, d)}

\* The number of r's version of key k, or 0 if r has none.
NumberOf(r, k) ==
  IF \E a \in store[r] : a.key = k
    THEN (CHOOSE a \in store[r] : a.key = k).number
    ELSE 0

\* The version that r creates when it writes or deletes key k.  It is newer than
\* every version of k that r has seen.
Successor(r, k, val) == [key |-> k, number |-> NumberOf(r, k) + 1, writer |-> r, val |-> val]

\* Sets the messages that are in flight in the next state.
InFlight(messages) == msgs' = messages

Send(m) == InFlight(msgs \cup {m})

-----------------------------------------------------------------------------
(* The actions of a replica's users. *)

\* Whether a user wants to write or delete.  Models override these guards to
\* bound the search.
WantsToWrite(r, k, v) == TRUE
WantsToDelete(r, k)   == TRUE

\* Replica r stores a newer version of key k with the value v, and sends
\* nothing.
Write(r, k, v) ==
  /\ WantsToWrite(r, k, v)
  /\ store' = [store EXCEPT ![r] = Newest(@ \cup {Successor(r, k, {v})})]
  /\ InFlight(msgs)

\* Replica r replaces the value of key k with a death certificate.
Delete(r, k) ==
  /\ \E a \in store[r] : a.key = k /\ a.val # {}
  /\ WantsToDelete(r, k)
  /\ store' = [store EXCEPT ![r] = Newest(@ \cup {Successor(r, k, {})})]
  /\ InFlight(msgs)

-----------------------------------------------------------------------------
(* The exchange of digests and deltas between replicas. *)

\* Replica r periodically sends its digest to neighbour s, to request newer
\* versions.
SendDigest(r, s) ==
  /\ s \in Neighbours(r)
  /\ UNCHANGED store
  /\ Send([type |-> "Digest", from |-> r, to |-> s, digest |-> Digest(store[r])])

\* Replica r replies with the versions that the sender of the digest lacks.  If
\* there are none, it sends no reply.
RcvDigest(r, m) ==
  /\ m \in msgs
  /\ m.type = "Digest"
  /\ m.to = r
  /\ UNCHANGED store
  /\ LET delta == Lacking(store[r], m.digest)
     IN  IF delta = {}
           \* The sender of the digest lacks nothing, so r does not reply.
           THEN InFlight(msgs)
           \* Replica r replies with the versions that m.from lacks.
           ELSE Send([type |-> "Delta", from |-> r, to |-> m.from, delta |-> delta])

\* Replica r merges a delta into its store.  The delta may be late, so some of
\* its versions can be older than those in the store.
\* If nothing changes: the delta has no newer version.
RcvDelta(r, m) ==
  /\ m \in msgs
  /\ m.type = "Delta"
  /\ m.to = r
  /\ store' = [store EXCEPT ![r] = Newest(@ \cup m.delta)]
  /\ InFlight(msgs)

\* The network loses message m.
LoseMessage(m) ==
  /\ m \in msgs
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED store

-----------------------------------------------------------------------------
Next ==
  \/ \E r \in Replica :
       \/ \E k \in Key :
            \/ \E v \in Value : Write(r, k, v)
            \/ Delete(r, k)
       \/ \E s \in Replica : SendDigest(r, s)
  \/ \E m \in msgs :
       \/ RcvDigest(m.to, m)
       \/ RcvDelta(m.to, m)
       \/ LoseMessage(m)

(***************************************************************************)
(* Each replica keeps sending its digest to each neighbour, and a message  *)
(* that is sent repeatedly is eventually received.  Fairness is required   *)
(* separately for each pair of neighbours.  Otherwise, the same two        *)
(* replicas could talk for ever while the others are ignored.              *)
(***************************************************************************)
\* s receives a digest from r.
Hears(s, r) == \E m \in msgs : m.from = r /\ RcvDigest(s, m)

\* r receives a delta from s.
HearsBack(r, s) == \E m \in msgs : m.from = s /\ RcvDelta(r, m)

Fairness ==
  \A r \in Replica : \A s \in Neighbours(r) :
    /\ WF_vars(SendDigest(r, s))
    /\ SF_vars(Hears(s, r))
    /\ SF_vars(HearsBack(r, s))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.  The properties that users observe are in AntiEntropyHistory. *)

\* A replica never goes back to an older version, and never forgets a key.
OnlyGrows ==
  [][\A r \in Replica : \A a \in store[r] :
       \E b \in store'[r] : b = a \/ (b.key = a.key /\ Newer(b, a))]_vars

Versions ==
  UNION ({store[r] : r \in Replica} \cup {m.delta : m \in {n \in msgs : n.type = "Delta"}})

\* A stamp identifies a version: two versions with the same stamp are equal.
OneValue == \A a, b \in Versions : StampOf(a) = StampOf(b) => a = b

\* OneValue compares only the versions that still exist. This property also
\* covers those that were overwritten: a new version appears at its writer, with
\* a higher number than the writer had for the key. By OnlyGrows, that number
\* never decreases, so no stamp is used twice.
StampsAreNew ==
  [][/\ \A m \in msgs' \ msgs : m.type = "Delta" => m.delta \subseteq store[m.from]
     /\ \A r \in Replica : \A a \in store'[r] \ store[r] :
          \/ \E m \in msgs : m.type = "Delta" /\ a \in m.delta
          \/ a.writer = r /\ \A b \in store[r] : b.key = a.key => b.number < a.number]_vars

\* The next write or deletion at a replica would create a version that is newer
\* than the version in the replica's store. This property is stated as an
\* invariant, because an action property could not detect a violation. A write
\* whose version is not newer than the stored one changes no variable. Such a
\* write is therefore a stuttering step, which satisfies every action property.
WritesWin ==
  \A r \in Replica : \A a \in store[r] :
    \A val \in {{}} \cup {{v} : v \in Value} : Newer(Successor(r, a.key, val), a)

-----------------------------------------------------------------------------
(* Liveness. *)

UserActs == \E r \in Replica, k \in Key : (\E v \in Value : Write(r, k, v)) \/ Delete(r, k)

\* If users stop writing and deleting, all replicas eventually become equal and
\* stay equal.
AllEqual ==
  <>[][~ UserActs]_vars => <>[](\A r, s \in Replica : store[r] = store[s])

THEOREM Spec => /\ []TypeOK
                /\ []OneValue
                /\ []WritesWin
                /\ OnlyGrows
                /\ AllEqual
=============================================================================
