--------------------------- MODULE MCTokenRingWalk --------------------------
(***************************************************************************)
(* A ring whose liveness is checked by a random walk.  It has too many     *)
(* states to start in each of them, so it starts in a sample.              *)
(***************************************************************************)
EXTENDS MCTokenRing

Six == [n0 |-> 0, n1 |-> 1, n2 |-> 2, n3 |-> 3, n4 |-> 4, n5 |-> 5]

SomeInit ==
  /\ \E a, b \in Number : counter = [p \in Node |-> (a * Place[p] * Place[p] + b * Place[p]) % K]
  /\ msgs = [p \in Node |-> [q \in Node |-> <<>>]]
=============================================================================
