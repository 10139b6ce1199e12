------------------------- MODULE LinearObjectForLogs ------------------------
(***************************************************************************)
(* LinearObject for the validation of logs: the object is a register of    *)
(* numbers, unless a configuration names another one, as in Apply <-       *)
(* Queue.                                                                  *)
(***************************************************************************)
EXTENDS LinearObject, SequentialObjects

\* A constant cannot be Nat.
Number == 0 .. 2147483646

OperationForLogs == [kind : {"put", "get"}, val : Number]

ReplyForLogs == Number

InitialForLogs == <<>>

ApplyForLogs(op, state) == Register(op, state)
=============================================================================
