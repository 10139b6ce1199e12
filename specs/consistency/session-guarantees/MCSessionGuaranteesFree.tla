----------------------- MODULE MCSessionGuaranteesFree ----------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS SessionGuarantees, FiniteSets, TLC

CONSTANT MaxOperations      \* how many operations all clients begin together

Symmetry == Permutations(Replica) \cup Permutations(Client)

InBounds == Cardinality(UNION {{c} \X (1..requests[c]) : c \in Client}) <= MaxOperations
=============================================================================
