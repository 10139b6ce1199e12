------------------------ MODULE EventualObjectForLogs -----------------------
(***************************************************************************)
(* EventualObject for the validation of logs: the object is a set that     *)
(* only grows, unless a configuration says otherwise.                      *)
(***************************************************************************)
EXTENDS EventualObject

EvalForLogs(updates) == updates
=============================================================================
