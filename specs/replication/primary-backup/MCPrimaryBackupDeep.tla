------------------------- MODULE MCPrimaryBackupDeep ------------------------
(***************************************************************************)
(* Walks (random searches) that check linearizability with long logs.      *)
(***************************************************************************)
EXTENDS MCPrimaryBackupFreeHistory

\* The history variable grows exponentially with the number of open requests.
FewOpen == Cardinality({c \in Client : asked[c] # {}}) < 2

MayReadIfFewOpen(n) == FewOpen

MayWriteIfFewOpen(n, v) == FewOpen
=============================================================================
