---------------------- MODULE MCSessionGuaranteesWalk -----------------------
(***************************************************************************)
(* The bound of the random walk that checks liveness.  It is a guard,      *)
(* because a constraint would cut off behaviours before they settle.       *)
(***************************************************************************)
EXTENDS MCSessionGuarantees

CONSTANT MaxRequests  \* the number of operations of each client

WantsFew(c, op, r) == requests[c] < MaxRequests
=============================================================================
