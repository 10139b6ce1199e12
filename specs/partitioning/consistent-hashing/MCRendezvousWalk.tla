-------------------------- MODULE MCRendezvousWalk --------------------------
(***************************************************************************)
(* Walks (random searches) with too many nodes and keys to try every hash  *)
(* function.                                                               *)
(***************************************************************************)
EXTENDS Rendezvous

\* These hash functions have ties, and rank the nodes differently for each key.
Hash(a, b) == [n \in Node |-> [k \in Key |-> (a * n * k + b * n * n + k) % 13]]

WalkInit ==
  /\ score \in {Hash(a, b) : a, b \in Score}
  /\ members = Node

WalkSpec == WalkInit /\ [][Next]_vars
=============================================================================
