----------------------------- MODULE MCPaxosWire ----------------------------
(***************************************************************************)
(* Models of PaxosWire, its twins and its probe.                           *)
(***************************************************************************)
EXTENDS PaxosWire, TLC

Symmetry == Permutations(Acceptor) \cup Permutations(Value)

\* What is begun only decides how a message is refused, and no rule counts a
\* promise for ballot 1, or one that reports a vote in its ballot or above.
OnlyWhatCounts == begun = {} /\ \A p \in promised : p[3] < p[2] /\ p[2] > 1

\* Twins drop a rule.
AnyOfTwo(i, b)      == TRUE
AnyOfThree(i, b, v) == TRUE

DecidedOnOneVote(i, j, val) ==
  /\ \E u \in accepted : u[3] = val
  /\ announced' = announced \cup {val}
  /\ UNCHANGED <<begun, promised, proposed, accepted>>

\* Probe: a value is announced after another one has had a vote.
NeverOutvoted == \A v \in announced, u \in accepted : u[3] = v
=============================================================================
