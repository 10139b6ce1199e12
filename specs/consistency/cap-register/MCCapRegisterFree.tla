-------------------------- MODULE MCCapRegisterFree -------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS MCCapRegister

CONSTANT MaxOperations      \* how many operations all clients begin together

Four == [n1 |-> 1, n2 |-> 2, n3 |-> 3, n4 |-> 4]

AnyNode == [n \in Node |-> MaxOperations]

InBounds == Cardinality(UNION {{n} \X (1..round[n]) : n \in Node}) <= MaxOperations
=============================================================================
