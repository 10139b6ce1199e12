------------------------ MODULE TwoPhaseLockingProof ------------------------
(***************************************************************************)
(* Proof that the committed transactions are serializable, for any finite  *)
(* number of transactions and any keys. A transaction keeps its locks      *)
(* until it commits, so every dependency points from an earlier commit to  *)
(* a later one. A history variable numbers the commits.                    *)
(***************************************************************************)
EXTENDS TwoPhaseLockingInvariants, FiniteSets

ASSUME IsFiniteSet(Txn)

VARIABLES
  commits,                  \* the number of commits so far
  turn                      \* turn[t]: the number of t's commit, or 0

HistoryInit == commits = 0 /\ turn = [t \in Txn |-> 0]

HistoryNext ==
  /\ commits' = IF Committed' \subseteq Committed THEN commits ELSE commits + 1
  /\ turn' = [t \in Txn |-> IF t \in Committed' \ Committed THEN commits + 1 ELSE turn[t]]

History == HistoryInit /\ [][HistoryNext]_<<vars, commits, turn>>

ProofTypeOK ==
  /\ commits \in Nat
  /\ turn \in [Txn -> 0..commits]
  /\ DOMAIN lock = Key
  /\ DOMAIN seen = Txn

-----------------------------------------------------------------------------
(* The search for deadlocks ends. Safety does not depend on what it finds, *)
(* provided that only a waiting transaction becomes a victim.              *)

ReachedRequires(txns)  == txns \subseteq Txn
ReachedDecreases(txns) == Cardinality(Txn \ txns)
ReachedRange(txns)     == {more \in SUBSET Txn : txns = {} => more = {}}
ReachedUses == <<TypeOK, ProofTypeOK>>

-----------------------------------------------------------------------------
(* Dependencies follow the order of the commits.                           *)

\* Transaction t has committed, and u has not committed before it.
Precedes(t, u) == t \in Committed /\ (u \in Committed => turn[t] < turn[u])

OpenWritesAreLocked ==
  \A k \in Key : \A t \in Range(store[k]) \ Committed :
    t \in Holders(k) /\ lock[k][t] = "exclusive"

OpenReadsAreLocked == \A t \in Txn \ Committed : \A r \in seen[t] : t \in Holders(r.key)

WritesAreOrdered ==
  \A k \in Key : \A i, j \in DOMAIN store[k] : i < j => Precedes(store[k][i], store[k][j])

SeenWritesPrecede == \A t \in Txn : \A r \in seen[t] : \A u \in Range(r.value) : Precedes(u, t)

MissedWritesFollow ==
  \A t \in Txn : \A r \in seen[t] : \A u \in Range(store[r.key]) \ {t} :
    u \in Range(r.value) \/ Precedes(t, u)

BeforeFollowsTurns == \A pair \in Before : turn[pair[1]] < turn[pair[2]]

LEMMA WritesAreOrdered /\ SeenWritesPrecede /\ MissedWritesFollow => BeforeFollowsTurns

\* Each round of HasNoCycle removes the pairs that begin with the earliest commit.
Earliest(order) ==
  LET turns == {n \in 0..commits : \E pair \in order : turn[pair[1]] = n}
  IN  CHOOSE n \in turns : \A m \in turns : n <= m

HasNoCycleRequires(order) ==
  /\ \A pair \in order : pair \in Txn \X Txn /\ turn[pair[1]] < turn[pair[2]]
  /\ \A pair \in order : Earliest(order) <= turn[pair[1]]
HasNoCycleDecreases(order) == IF order = {} THEN 0 ELSE commits + 1 - Earliest(order)
HasNoCycleEquals(order)    == TRUE
HasNoCycleUses == <<ProofTypeOK>>

Inductive ==
  /\ TypeOK /\ ProofTypeOK /\ OnlyActiveLock /\ HoldersOnlyUpgrade /\ WriterIsAlone
  /\ OpenWritesAreLocked /\ OpenReadsAreLocked
  /\ WritesAreOrdered /\ SeenWritesPrecede /\ MissedWritesFollow /\ BeforeFollowsTurns

LEMMA SeenWritesPrecede => Recoverable
LEMMA OnlyActiveLock /\ OpenWritesAreLocked => AbortLeavesNothing

THEOREM Spec /\ History =>
  /\ [](Inductive /\ Serializable /\ Recoverable /\ AbortLeavesNothing)
  /\ ReadsStay /\ OneVictimAtATime /\ GrantsServe /\ NoOvertaking /\ JoinsAtEnd

-----------------------------------------------------------------------------
(* The protocol solves SerializableCommit.                                 *)

HasWritten(t, k) == t \in Range(store[k])
HasSeen(t, k)    == \E r \in seen[t] : r.key = k

\* Both transactions have used a key, and the second one has written it.
Disturbs(t, u) == \E k \in Key : HasWritten(u, k) /\ (HasWritten(t, k) \/ HasSeen(t, k))

Conflicts ==
  {pair \in Committed \X Committed :
     turn[pair[1]] < turn[pair[2]] /\ (Disturbs(pair[1], pair[2]) \/ Disturbs(pair[2], pair[1]))}

\* Two committed transactions that conflict depend on each other in the order of
\* their commits, and there are no other dependencies.
BeforeIsConflicts == Before = Conflicts

LEMMA WritesAreOrdered /\ SeenWritesPrecede /\ MissedWritesFollow /\ BeforeFollowsTurns
      => BeforeIsConflicts

\* Each non-empty set of transactions has one that committed first.
FirstOf(some) == CHOOSE t \in some : \A u \in some : turn[t] <= turn[u]

FirstExists ==
  \A some \in SUBSET Committed : \A t \in some :
    FirstOf(some) \in some /\ turn[FirstOf(some)] <= turn[t]

LEMMA ProofTypeOK => FirstExists

\* No step changes what a committed transaction has read or written.
KeepsCommitted ==
  \A t \in Committed, k \in Key :
    HasWritten(t, k)' = HasWritten(t, k) /\ HasSeen(t, k)' = HasSeen(t, k)

CommittedStay == [][KeepsCommitted]_status

ByConflicts == INSTANCE SerializableCommit WITH committed <- Committed, before <- Conflicts

\* This is SerializableCommitSpec, with a simpler expression for Before.
SerializableCommitSafety == []BeforeIsConflicts /\ ByConflicts!Spec

SerializableCommitSafetyUses == <<KeepsCommitted, FirstExists'>>

THEOREM Spec /\ History => []FirstExists /\ CommittedStay /\ SerializableCommitSafety
=============================================================================
