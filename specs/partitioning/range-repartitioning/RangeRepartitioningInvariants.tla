-------------------- MODULE RangeRepartitioningInvariants -------------------
(***************************************************************************)
(* The invariants of the proof, for models without its history.  The       *)
(* directory tells the owner of each key.  Of all changes that ever began, *)
(* the state shows those that are still in a table or a copy, and what is  *)
(* true of all is true of these.                                           *)
(***************************************************************************)
EXTENDS RangeRepartitioning

AllTables ==
  {directory} \cup {known[s] : s \in Server} \cup {m.table : m \in {u \in msgs : u.type = "Update"}}

VisibleMoves ==
  LET Move(g, c) == [generation |-> g, lo |-> c.lo, hi |-> c.hi, from |-> c.from, to |-> c.to]
  IN  UNION {{Move(t.generation, c) : c \in t.change} : t \in AllTables}
        \cup {Move(m.generation, m) : m \in {c \in msgs : c.type = "Copy"}}

Proof == INSTANCE RangeRepartitioningProof WITH
           moves <- VisibleMoves,
           owner <- [k \in Key |-> CHOOSE s \in Server : Owns(directory, s, k)]

\* The first two parts make sure that the others can be evaluated.
Inv ==
  /\ Proof!StateTypeOK /\ EveryKeyInOneRange
  /\ Proof!ChangeFits /\ Proof!OneMove /\ Proof!TablesAreIssued
  /\ Proof!OnlySourceFreezes /\ Proof!CopiedIsFrozen /\ Proof!ReadyMeansFrozen
  /\ Proof!NewsIsTrue /\ Proof!UnfrozenIsOwned
  /\ Proof!CopyIsExact /\ Proof!ReadyMeansStored
  /\ Proof!NewOwnerHasData /\ Proof!LateCopyIsHarmless
=============================================================================
