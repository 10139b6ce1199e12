------------------------- MODULE AlternatingBitProof ------------------------
(***************************************************************************)
(* One bit suffices for any number of messages and channels of any length. *)
(* The two channels form a ring, from the sender to the receiver and back. *)
(* The sender's bit goes round it and drives the old bit out.  The sender  *)
(* flips it only when it has come back, and so no old bit is left.         *)
(***************************************************************************)
EXTENDS AlternatingBitInvariants

LEMMA AtMostOneAhead => NothingInvented

FDSafety == FD!Init /\ [][FD!Next]_(FD!vars)

THEOREM Spec => [](Inv /\ InOrder /\ NothingInvented) /\ FDSafety
=============================================================================
