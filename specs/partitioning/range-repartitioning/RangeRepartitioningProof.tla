---------------------- MODULE RangeRepartitioningProof ----------------------
(***************************************************************************)
(* Proof that each key has one owner, only the owner serves it, and no     *)
(* write is lost, for any number of servers, keys and changes.             *)
(*                                                                         *)
(* Keys move from a source server to a target server only when a change is *)
(* committed. At that moment, both servers have the latest routing table,  *)
(* the source has frozen the moving keys, and the target has the source's  *)
(* data. Neither server serves these keys until it gets a newer table, and *)
(* every newer table includes the committed change.                        *)
(***************************************************************************)
EXTENDS RangeRepartitioning

VARIABLES
  moves,                    \* the key moves that have ever begun, each with the generation in which
                            \* it began
  owner                     \* owner[k]: the last server to get k in a commit

\* The record that the history variable `moves' holds for one change of the
\* ranges. The change began in generation g. The argument c is either the change
\* itself or one of its Copy messages.
Move(g, c) ==
  [generation |-> g, lo |-> c.lo, hi |-> c.hi, from |-> c.from, to |-> c.to]

MovesOf(t) == {Move(t.generation, c) : c \in t.change}

HistoryInit == moves = {} /\ owner = [k \in Key |-> First]

HistoryNext ==
  /\ moves' = moves \cup MovesOf(directory')
  /\ owner' = IF IsChanging /\ directory'.ranges # directory.ranges
              THEN LET c == CHOOSE d \in directory.change : TRUE
                   IN  [k \in Key |-> IF k \in Keys(c) THEN c.to ELSE owner[k]]
              ELSE owner

History == HistoryInit /\ [][HistoryNext]_<<vars, moves, owner>>

HistoryTypeOK ==
  /\ moves \subseteq [generation : Nat, lo : Boundary, hi : Boundary,
                      from : Server, to : Server]
  /\ owner \in [Key -> Server]

Generation(s) == known[s].generation
Sent(type)    == {m \in msgs : m.type = type}

IsWellFormed(t) ==
  /\ t.generation \in Nat /\ t.ranges \subseteq Range
  /\ t.change \subseteq Change /\ \A c, d \in t.change : c = d

\* TypeOK with additional facts about messages, in a form that is cheaper for
\* the prover to assume.
StateTypeOK ==
  /\ IsWellFormed(directory) /\ \A s \in Server : IsWellFormed(known[s])
  /\ frozen \in [Server -> BOOLEAN] /\ up \in [Server -> BOOLEAN]
  /\ data \in [Server -> [Key -> Nat]]
  /\ \A m \in msgs :
       IF m.type # "Update" THEN IsMessage(m)
       ELSE /\ DOMAIN m = {"type", "to", "table"}
            /\ m.to \in Server /\ IsWellFormed(m.table)
  /\ \A m \in Sent("Copy") : Len(m.values) = m.hi - m.lo

-----------------------------------------------------------------------------
\* Each key has one owner.

\* The change in progress matches the current ranges, because the ranges stay
\* the same until the change ends.
ChangeFits ==
  \A c \in directory.change : \E r \in directory.ranges :
    /\ r.server = c.from /\ r.hi = c.hi
    /\ IF c.kind = "split" THEN r.lo < c.lo
       ELSE /\ r.lo = c.lo
            /\ \E l \in directory.ranges : l.hi = c.lo /\ l.server = c.to

\* Ranges never overlap, because a commit replaces ranges with others that cover
\* the same keys.
NoOverlap ==
  \A q, r \in directory.ranges : q = r \/ q.hi <= r.lo \/ r.hi <= q.lo

\* The ranges agree with the history variable `owner', because a commit
\* reassigns only the keys that its change moves.
RangesShowOwner ==
  \A r \in directory.ranges : \A k \in Keys(r) : owner[k] = r.server

\* Every key is in a range of its owner.
NoHole == \A k \in Key : Owns(directory, owner[k], k)

\* The keys of a change lie in a single range, which belongs to the source.
SourceIsOwner ==
  \A c \in directory.change : \A k \in Keys(c) : owner[k] = c.from

LEMMA ChangeFits /\ RangesShowOwner => SourceIsOwner
LEMMA NoOverlap /\ NoHole => EveryKeyInOneRange

THEOREM Spec /\ History =>
  [](/\ StateTypeOK /\ HistoryTypeOK /\ ChangeFits /\ NoOverlap
     /\ RangesShowOwner /\ NoHole /\ EveryKeyInOneRange)

-----------------------------------------------------------------------------
\* At most one change of the ranges begins in each generation.

\* Each change begins in a new generation.
OneMove ==
  /\ \A v \in moves : v.generation <= directory.generation
  /\ \A v, w \in moves : v.generation = w.generation => v = w

\* Whether routing table t agrees with the history variable `moves'. If a move
\* of keys began in the generation of t, then t records that move as its pending
\* change, and still assigns those keys to the source server.
IsIssued(t) ==
  /\ t.generation <= directory.generation
  /\ t.generation = directory.generation => t.change = directory.change
  /\ MovesOf(t) \subseteq moves
  /\ \A v \in moves : v.generation = t.generation =>
       /\ t.change # {}
       /\ \A r \in t.ranges : r.server = v.from \/ r.hi <= v.lo \/ v.hi <= r.lo

\* Only the directory creates tables.
TablesAreIssued ==
  /\ IsIssued(directory)
  /\ \A m \in Sent("Update") : IsIssued(m.table)
  /\ \A s \in Server : IsIssued(known[s])

\* During a change, no server other than the source of the change freezes its
\* keys.
OnlySourceFreezes ==
  \A s \in Server : frozen[s] => \A c \in known[s].change : c.from = s

\* Whether the source of move v has frozen its keys or knows that v has ended.
HasFrozen(v) ==
  \/ Generation(v.from) = v.generation /\ frozen[v.from]
  \/ Generation(v.from) > v.generation

\* The source server freezes the moving keys when it sends its first copy of
\* them. It unfreezes them only when it gets a newer routing table.
CopiedIsFrozen ==
  \A m \in Sent("Copy") :
    Move(m.generation, m) \in moves /\ HasFrozen(m)

-----------------------------------------------------------------------------
\* Only the owner serves.

\* If the Ready message that the directory is waiting for is in flight, then the
\* source is frozen, and both the source and the target have the directory's
\* current table. The reason is that the target sends Ready only for a copy with
\* the same generation as its own table, and no newer generation exists.
ReadyMeansFrozen ==
  \A m \in Sent("Ready") :
    /\ m.generation <= directory.generation
    /\ IsAwaited(m) => \A c \in directory.change :
         /\ IsCurrent(c.from, m) /\ IsCurrent(c.to, m)
         /\ frozen[c.from] /\ c \in known[c.from].change

\* Suppose that a routing table is in flight to a server whose own table is
\* older. Then the table in flight says correctly which keys that server owns.
\* This follows from the invariant ReadyMeansFrozen, which ensures that a server
\* neither gains nor loses a key while its own table is stale.
NewsIsTrue ==
  \A m \in Sent("Update"), k \in Key : IsNewer(m.to, m) =>
    (Owns(m.table, m.to, k) <=> owner[k] = m.to)

NewsIsTrueUses == <<SourceIsOwner, ReadyMeansFrozen, TablesAreIssued,
                    RangesShowOwner', NoHole'>>

\* If a server's own table assigns a key to that server, and the key is not
\* frozen, then the server really owns the key. The reason is that the table is
\* correct when the server receives it, and only frozen keys move away.
UnfrozenIsOwned ==
  \A s \in Server, k \in Key :
    Owns(known[s], s, k) /\ ~ IsFrozen(s, k) => owner[k] = s

UnfrozenIsOwnedUses == <<SourceIsOwner, ReadyMeansFrozen, NewsIsTrue>>

LEMMA UnfrozenIsOwned /\ NoHole /\ RangesShowOwner => OnlyOwnerServes

THEOREM Spec /\ History =>
  [](/\ OneMove /\ TablesAreIssued /\ OnlySourceFreezes /\ CopiedIsFrozen
     /\ ReadyMeansFrozen /\ NewsIsTrue /\ UnfrozenIsOwned /\ OnlyOwnerServes)

-----------------------------------------------------------------------------
\* No write is lost.

\* Frozen keys accept no writes, so a copy stays equal to the data at its
\* source.
CopyIsExact ==
  \A m \in Sent("Copy") : IsCurrent(m.from, m) =>
    \A k \in Keys(m) : m.values[k - m.lo] = data[m.from][k]

\* If a Ready message that the directory is waiting for is in flight, the target
\* has stored an exact copy of the moving keys. Like the source, the target
\* accepts no writes to these keys.
ReadyMeansStored ==
  \A m \in Sent("Ready"), c \in directory.change : IsAwaited(m) =>
    \A k \in Keys(c) : data[c.to][k] = data[c.from][k]

\* After a move of keys is committed, its source and target servers still have
\* equal data for these keys. This holds until one of the two servers learns of
\* the commit.
NewOwnerHasData ==
  \A v \in moves : \A k \in Keys(v) :
    v.from # v.to /\ IsCurrent(v.to, v) /\ owner[k] = v.to =>
      /\ HasFrozen(v)
      /\ IsCurrent(v.from, v) => data[v.to][k] = data[v.from][k]

\* A copy that arrives after the commit changes nothing. This follows from the
\* invariant NewOwnerHasData.
LateCopyIsHarmless ==
  \A m \in Sent("Copy") : \A k \in Keys(m) :
    IsCurrent(m.to, m) /\ owner[k] = m.to =>
      m.values[k - m.lo] = data[m.to][k]

\* Stored(k), the value that the spec regards as stored for key k, equals the
\* value that the owner of k has. The reason is that the ranges assign each key
\* to its owner and to no other server.
StoredAtOwner == \A k \in Key : Stored(k) = data[owner[k]][k]

LEMMA RangesShowOwner /\ NoHole => StoredAtOwner

\* These invariants show that the data stored by a key's owner is never lost.
\* They cover four kinds of step: a write, an update of a routing table, a copy
\* and a commit.
OwnerKeepsData ==
  UnfrozenIsOwned /\ NewsIsTrue /\ LateCopyIsHarmless /\ ReadyMeansStored

NothingLostUses ==
  <<OwnerKeepsData, SourceIsOwner, StoredAtOwner, StoredAtOwner'>>
OneMapSpecUses == NothingLostUses

THEOREM Spec /\ History =>
  /\ [](/\ CopyIsExact /\ ReadyMeansStored
        /\ NewOwnerHasData /\ LateCopyIsHarmless)
  /\ NothingLost /\ OneMapSpec
=============================================================================
