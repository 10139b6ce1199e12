------------------------ MODULE MCSwimMembershipFree ------------------------
(***************************************************************************)
(* SwimMembership with all its actions, in which every observer probes     *)
(* whenever it likes.                                                      *)
(***************************************************************************)
EXTENDS SwimMembership, TLC

CONSTANTS
  LastIncarnation,          \* the bound of the subject's incarnation
  MaxInFlight               \* how many messages of probes can be in flight

WithinBounds ==
  /\ incarnation <= LastIncarnation
  /\ BagCardinality([m \in UNION {OfProbe(o) : o \in Observer} |-> msgs[m]]) <= MaxInFlight

Symmetry == Permutations(Observer \ Cut)
=============================================================================
