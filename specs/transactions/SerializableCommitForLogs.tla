---------------------- MODULE SerializableCommitForLogs ---------------------
(***************************************************************************)
(* SerializableCommit for the validation of logs: a commit has the         *)
(* transactions that must come before and after it as arguments, so that   *)
(* nobody has to try all relations.                                        *)
(***************************************************************************)
EXTENDS SerializableCommit

RECURSIVE Reach(_)
Reach(txns) ==
  LET more == {pair[2] : pair \in {q \in before : q[1] \in txns}}
  IN  IF more \subseteq txns THEN txns ELSE Reach(txns \cup more)

\* There was no cycle, so a new one would lead through t.
CommitBetween(t, earlier, later) ==
  /\ t \notin committed
  /\ Reach(later) \cap earlier = {}
  /\ committed' = committed \cup {t}
  /\ before' = before \cup (earlier \X {t}) \cup ({t} \X later)

CommitForLogs(t) == \E earlier, later \in SUBSET committed : CommitBetween(t, earlier, later)
=============================================================================
