------------------------ MODULE RangeRepartitioning -------------------------
(***************************************************************************)
(* Range repartitioning. The keys are divided into ranges, and each range  *)
(* is stored on one server. Ranges are split and merged while clients      *)
(* write.                                                                  *)
(*                                                                         *)
(* A split moves the right half of a range to any server. A merge moves    *)
(* the right one of two adjacent ranges to the server of the left one.     *)
(* Both kinds of change take the same steps. The directory announces the   *)
(* change. The source server freezes the moving keys and sends a copy of   *)
(* them. The target server stores the copy, and the directory commits.     *)
(* Until the commit, the directory may roll the change back.               *)
(*                                                                         *)
(* Source:  N. Benesch, "Range merges", a tech note of CockroachDB, for    *)
(*          the freeze and for generations. In that design, no data moves. *)
(*                                                                         *)
(* Time:    the directory may roll back at any moment, so no property      *)
(*          depends on timing.                                             *)
(*                                                                         *)
(* Left out: replicas, the consensus that keeps the directory available,   *)
(*           concurrent changes, and how a client finds a server.          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Server,                   \* the servers
  First,                    \* the server that initially has all keys
  KeyCount                  \* number of keys

ASSUME First \in Server /\ KeyCount \in Nat \ {0}

Key == 1..KeyCount

\* The boundary b lies between the keys b and b + 1.
Boundary == 0..KeyCount

\* The keys between the boundaries of a range, a change or a copy.
Keys(r) == (r.lo + 1)..r.hi

Range == {r \in [lo : Boundary, hi : Boundary, server : Server] : r.lo < r.hi}

\* A change moves the keys between lo and hi from the source to the target.
Change ==
  {c \in [kind : {"split", "merge"}, lo : Boundary, hi : Boundary,
          from : Server, to : Server] : c.lo < c.hi}

\* A routing table consists of the ranges, the split or merge in progress (if
\* any), and a generation number. The generation is incremented when a split or
\* merge begins, and again when it ends.
IsTable(t) ==
  /\ t.generation \in Nat
  /\ t.ranges \subseteq Range
  /\ t.change \in {{}} \cup {{c} : c \in Change}

IsMessage(m) ==
  IF m.type = "Update"
  THEN m.to \in Server /\ IsTable(m.table)
  ELSE m \in      [type : {"Copy"}, from : Server, to : Server, generation : Nat,
                   lo : Boundary, hi : Boundary, values : Seq(Nat)]
             \cup [type : {"Ready"}, from : Server, generation : Nat,
                   lo : Boundary, hi : Boundary]

-----------------------------------------------------------------------------
VARIABLES
  directory,                \* the directory's table, which is the authoritative one
  known,                    \* known[s]: the newest table that s has received
  frozen,                   \* frozen[s]: whether s has frozen the keys that it is moving
  data,                     \* data[s][k]: number of writes to k that are stored at s
  up,                       \* up[s]: whether s is running; all its other state is on disk
  msgs                      \* the messages in flight

serverVars == <<known, frozen, data, up>>
vars       == <<directory, serverVars, msgs>>

-----------------------------------------------------------------------------
TypeOK ==
  /\ IsTable(directory)
  /\ \A s \in Server : IsTable(known[s])
  /\ frozen \in [Server -> BOOLEAN]
  /\ data \in [Server -> [Key -> Nat]]
  /\ up \in [Server -> BOOLEAN]
  /\ \A m \in msgs : IsMessage(m)

Init ==
  /\ directory = [generation |-> 0,
                  ranges |-> {[lo |-> 0, hi |-> KeyCount, server |-> First]},
                  change |-> {}]
  /\ known = [s \in Server |-> directory]
  /\ frozen = [s \in Server |-> FALSE]
  /\ data = [s \in Server |-> [k \in Key |-> 0]]
  /\ up = [s \in Server |-> TRUE]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

\* Guards on the actions of the environment. They are always true in the spec,
\* and a model overrides them to limit the number of states.
MayChange      == TRUE
MayTake(s)     == TRUE
MayWrite(s, k) == TRUE
MayCrash(s)    == TRUE
MayLose        == TRUE

Update(s, t) == [type |-> "Update", to |-> s, table |-> t]

Copy(s, c) ==
  [type |-> "Copy", from |-> s, to |-> c.to, generation |-> known[s].generation,
   lo |-> c.lo, hi |-> c.hi, values |-> SubSeq(data[s], c.lo + 1, c.hi)]

Ready(s, m) ==
  [type |-> "Ready", from |-> s, generation |-> m.generation, lo |-> m.lo, hi |-> m.hi]

IsChanging == directory.change # {}

\* Whether table t assigns key k to server s.
Owns(t, s, k) == \E r \in t.ranges : r.server = s /\ k \in Keys(r)

\* Whether s has frozen key k. This is the write barrier: a key that has been
\* copied must not change any more.
IsFrozen(s, k) == frozen[s] /\ \E c \in known[s].change : k \in Keys(c)

\* Whether s serves reads and writes of key k. It rejects requests for all other
\* keys.
Serves(s, k) == up[s] /\ Owns(known[s], s, k) /\ ~ IsFrozen(s, k)

\* Whether range r can be split at this boundary. Each half needs at least one
\* key.
CanCut(r, at) == r.lo < at /\ at < r.hi

\* The ranges after change c has been committed. The left range is the one that
\* contains key c.lo.
RangesAfter(c) ==
  LET left == CHOOSE r \in directory.ranges : c.lo \in Keys(r)
      rest == {r \in directory.ranges : r.hi < c.lo \/ r.lo >= c.hi}
  IN  IF c.kind = "split"
      THEN rest \cup {[left EXCEPT !.hi = c.lo],
                      [lo |-> c.lo, hi |-> c.hi, server |-> c.to]}
      ELSE rest \cup {[left EXCEPT !.hi = c.hi]}

\* The directory moves to its next generation and sends the new table to all
\* servers.
Advance(ranges, change) ==
  LET t == [generation |-> directory.generation + 1, ranges |-> ranges, change |-> change]
  IN  /\ directory' = t
      /\ msgs' = msgs \cup {Update(s, t) : s \in Server}

\* A change is identified by its generation, because its keys and servers may be
\* the same as those of an earlier change.
IsAwaited(m)    == m.generation = directory.generation
IsNewer(s, m)   == m.table.generation > known[s].generation
IsCurrent(s, m) == m.generation = known[s].generation

-----------------------------------------------------------------------------
(* The directory.                                                          *)

\* The directory begins a split. The keys that lie to the right of the new
\* boundary will move to server s, which may be the server that already has
\* them.
Split(at, s) ==
  /\ MayChange /\ MayTake(s)
  /\ ~ IsChanging
  /\ \E r \in directory.ranges :
       /\ CanCut(r, at)
       /\ Advance(directory.ranges,
                  {[kind |-> "split", lo |-> at, hi |-> r.hi, from |-> r.server, to |-> s]})
  /\ UNCHANGED serverVars

\* The directory begins a merge, which removes a boundary. The left range will
\* absorb the right one.
Merge(at) ==
  /\ MayChange
  /\ ~ IsChanging
  /\ \E l, r \in directory.ranges :
       /\ l.hi = at /\ r.lo = at
       /\ Advance(directory.ranges,
                  {[kind |-> "merge", lo |-> at, hi |-> r.hi, from |-> r.server, to |-> l.server]})
  /\ UNCHANGED serverVars

\* The directory learns that the target has stored the data, and commits the
\* change. The keys change their owner in this step.
Commit(m) ==
  /\ m.type = "Ready"
  /\ IsAwaited(m)
  /\ \E c \in directory.change : Advance(RangesAfter(c), {})
  /\ UNCHANGED serverVars

\* The directory times out and abandons the change. The ranges stay as they are.
Rollback ==
  /\ IsChanging
  /\ Advance(directory.ranges, {})
  /\ UNCHANGED serverVars

\* The directory resends its table, because s may have missed it. The initial
\* table need not be sent, because all servers start with it.
Publish(s) ==
  /\ directory.generation > 0
  /\ msgs' = msgs \cup {Update(s, directory)}
  /\ UNCHANGED <<directory, serverVars>>

-----------------------------------------------------------------------------
(* A server.                                                               *)

\* A client writes to key k at server s, and gets its acknowledgement in the
\* same step. The client's table may be arbitrarily stale, so the client may
\* contact any server.
Write(s, k) ==
  /\ MayWrite(s, k)
  /\ Serves(s, k)
  /\ data' = [data EXCEPT ![s][k] = @ + 1]
  /\ UNCHANGED <<directory, known, frozen, up, msgs>>

\* Server s receives a newer table. If its old table showed a split or merge in
\* progress, that change has now ended, so s unfreezes its keys. It also deletes
\* all keys that it does not own. These are the keys that it has given to
\* another server, and the keys that it received for a change that was not
\* committed.
RcvUpdate(s, m) ==
  /\ up[s]
  /\ m.type = "Update" /\ m.to = s
  /\ IsNewer(s, m)
  /\ known' = [known EXCEPT ![s] = m.table]
  /\ frozen' = [frozen EXCEPT ![s] = FALSE]
  /\ data' = [data EXCEPT ![s] = [k \in Key |-> IF Owns(m.table, s, k) THEN @[k] ELSE 0]]
  /\ UNCHANGED <<directory, up, msgs>>

\* The source stops serving the moving keys and sends their data to the target.
Freeze(s) ==
  /\ up[s]
  /\ ~ frozen[s]
  /\ \E c \in known[s].change : c.from = s /\ msgs' = msgs \cup {Copy(s, c)}
  /\ frozen' = [frozen EXCEPT ![s] = TRUE]
  /\ UNCHANGED <<directory, known, data, up>>

\* The source times out and resends the copy, because the copy or the target's
\* Ready message may have been lost.
CopyAgain(s) ==
  /\ up[s]
  /\ frozen[s]
  /\ \E c \in known[s].change : msgs' = msgs \cup {Copy(s, c)}
  /\ UNCHANGED <<directory, serverVars>>

\* The target stores the copy and sends Ready to the directory. It does not
\* serve the keys yet.
\* If nothing changes: the target already has these values.
RcvCopy(s, m) ==
  /\ up[s]
  /\ m.type = "Copy" /\ m.to = s
  /\ IsCurrent(s, m)
  /\ data' = [data EXCEPT ![s] = [k \in Key |-> IF k \in Keys(m) THEN m.values[k - m.lo] ELSE @[k]]]
  /\ msgs' = msgs \cup {Ready(s, m)}
  /\ UNCHANGED <<directory, known, frozen, up>>

\* Server s crashes. Its table, its freeze and its data are on disk.
Crash(s) ==
  /\ MayCrash(s)
  /\ up[s]
  /\ up' = [up EXCEPT ![s] = FALSE]
  /\ UNCHANGED <<directory, known, frozen, data, msgs>>

\* Server s restarts. Frozen keys stay frozen, because the change may have been
\* committed in the meantime.
Restart(s) ==
  /\ ~ up[s]
  /\ up' = [up EXCEPT ![s] = TRUE]
  /\ UNCHANGED <<directory, known, frozen, data, msgs>>

-----------------------------------------------------------------------------
(* The network.                                                            *)

\* The network loses message m.
LoseMessage(m) ==
  /\ MayLose
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<directory, serverVars>>

-----------------------------------------------------------------------------
Next ==
  \/ \E at \in Key, s \in Server : Split(at, s)
  \/ \E at \in Key : Merge(at)
  \/ Rollback
  \/ \E s \in Server : Publish(s) \/ Freeze(s) \/ CopyAgain(s) \/ Crash(s) \/ Restart(s)
  \/ \E s \in Server, k \in Key : Write(s, k)
  \/ \E s \in Server, m \in msgs : RcvUpdate(s, m) \/ RcvCopy(s, m)
  \/ \E m \in msgs : Commit(m) \/ LoseMessage(m)

(***************************************************************************)
(* Timers eventually fire, and a message that is sent again and again      *)
(* eventually arrives. No write has to happen, and no new split or merge   *)
(* has to begin. A server may stay down for ever.                          *)
(***************************************************************************)
Fairness ==
  /\ WF_vars(Rollback)
  /\ SF_vars(\E m \in msgs : Commit(m))
  /\ \A s \in Server :
       /\ WF_vars(Publish(s))
       /\ WF_vars(Freeze(s))
       /\ WF_vars(CopyAgain(s))
       /\ SF_vars(\E m \in msgs : RcvUpdate(s, m))
       /\ SF_vars(\E m \in msgs : RcvCopy(s, m))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

\* The ranges leave no gap and do not overlap.
EveryKeyInOneRange ==
  \A k \in Key : \E r \in directory.ranges :
    {q \in directory.ranges : k \in Keys(q)} = {r}

\* A server serves only keys that it owns in the directory's table, however
\* stale its own table is.
OnlyOwnerServes == \A s \in Server, k \in Key : Serves(s, k) => Owns(directory, s, k)

\* The value of key k at its owner.
Stored(k) ==
  LET owners == {s \in Server : Owns(directory, s, k)}
  IN  IF owners = {} THEN 0 ELSE data[CHOOSE s \in owners : TRUE][k]

\* Each write to a key changes the data that the key's owner stores, and no
\* other step changes that data. So the owners of all keys together behave like
\* one map, in which splits and merges are invisible.
NothingLost ==
  [][\A k \in Key :
       Stored(k)' = Stored(k) + (IF \E s \in Server : Write(s, k) THEN 1 ELSE 0)]_vars

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* Every change is committed or rolled back.
RepartitioningEnds == IsChanging ~> ~ IsChanging

\* After the last change, no key stays frozen. An owner that stays up eventually
\* serves all its keys.
ServedAgain ==
  <>[](~ IsChanging) =>
    \A s \in Server, k \in Key : []<>(up[s] /\ Owns(directory, s, k) => Serves(s, k))

-----------------------------------------------------------------------------
(* Refinement: the owners' data together forms one map.                    *)

M == INSTANCE OneMap WITH map <- [k \in Key |-> Stored(k)]

\* The servers together behave like the single map of the module OneMap.
OneMapSpec == M!Spec

THEOREM Spec => /\ []TypeOK
                /\ []EveryKeyInOneRange
                /\ []OnlyOwnerServes
                /\ NothingLost
                /\ OneMapSpec
                /\ RepartitioningEnds
                /\ ServedAgain
=============================================================================
