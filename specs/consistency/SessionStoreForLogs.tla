------------------------- MODULE SessionStoreForLogs ------------------------
(***************************************************************************)
(* SessionStore for the validation of logs: entries are numbers in their   *)
(* usual order, unless a configuration says otherwise.                     *)
(***************************************************************************)
EXTENDS SessionStore

\* A constant cannot be Nat.
EntryForLogs == 0 .. 2147483646

BeforeForLogs(d, e) == d < e
=============================================================================
