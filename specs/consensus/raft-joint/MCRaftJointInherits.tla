------------------------ MODULE MCRaftJointInherits -------------------------
(***************************************************************************)
(* A log for BetweenInit with five servers: the second change is under     *)
(* way, and moves from three voters to three others, of which one is       *)
(* shared.                                                                 *)
(***************************************************************************)
EXTENDS MCRaftJoint

SecondChangeLog ==
  LET old == {S[1], S[2], S[3]}
  IN  <<Entry(1, NoOp), Entry(1, [from |-> {S[1]}, to |-> old]), Entry(1, Only(old)),
        Entry(1, [from |-> old, to |-> {S[3], S[4], S[5]}])>>
=============================================================================
