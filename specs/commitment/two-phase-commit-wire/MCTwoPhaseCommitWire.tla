------------------------ MODULE MCTwoPhaseCommitWire ------------------------
(***************************************************************************)
(* The twins and the probe of TwoPhaseCommitWire.                          *)
(***************************************************************************)
EXTENDS TwoPhaseCommitWire

\* Twins drop a rule.
Always       == TRUE
AlwaysFor(r) == TRUE

\* Probe: one participant commits while another one has only read.
NeverMixed == ~ \E r, s \in RM : said[r] = "committed" /\ said[s] = "readOnly"
=============================================================================
