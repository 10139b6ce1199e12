----------------------------- MODULE LeaderLogs -----------------------------
(***************************************************************************)
(* The terms of the entries in the logs of all leaders.  A leader's log is *)
(* that of an earlier leader up to some entry, its base, and has entries   *)
(* of its own term from there on.  So the logs are a tree: a table from    *)
(* terms to records with at least the fields of Branch.                    *)
(***************************************************************************)
EXTENDS Tables

\* The log of a term whose leader had entry base, of baseTerm, as its last.
\* baseTerm is 0 if no leader wrote that entry.  jump is an ancestor, 2^k - 1
\* levels up, so that TermAt takes logarithmic time and stack.
Branch(logs, term, base, baseTerm) ==
  LET parent == At(logs, baseTerm)
      far    == At(logs, parent.jump)
  IN  [base |-> base, baseTerm |-> baseTerm,
       depth |-> IF baseTerm = 0 THEN 0 ELSE parent.depth + 1,
       jump |-> IF baseTerm = 0 THEN term
                ELSE IF parent.depth - far.depth = far.depth - At(logs, far.jump).depth
                THEN far.jump
                ELSE baseTerm]

\* The term of entry n in the log of a term; 0 if no leader wrote it.
RECURSIVE TermAt(_, _, _)
TermAt(logs, term, n) ==
  LET own == At(logs, term)
  IN  IF n > own.base THEN term
      ELSE IF own.baseTerm = 0 THEN 0
      ELSE TermAt(logs, IF n <= At(logs, own.jump).base THEN own.jump ELSE own.baseTerm, n)
=============================================================================
