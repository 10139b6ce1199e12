------------------------- MODULE MCShardHandoffFree -------------------------
(***************************************************************************)
(* Models of ShardHandoff in which every node may do everything.  Only     *)
(* counts bound them.                                                      *)
(***************************************************************************)
EXTENDS ShardHandoff, FiniteSets

CONSTANTS
  MaxEpoch,                 \* how often the directory assigns the shard
  MaxOperations,            \* how many operations each client begins
  MaxMessages               \* how many messages are in flight

MCAssign(s)   == assigned.epoch < MaxEpoch /\ Assign(s)
MCRead(c)     == number[c] < MaxOperations /\ Read(c)
MCWrite(c, v) == number[c] < MaxOperations /\ Write(c, v)

MCNext ==
  \/ \E s \in Server : MCAssign(s) \/ LoadAgain(s) \/ Crash(s) \/ Restart(s)
  \/ \E n \in Server \cup Client : Publish(n)
  \/ \E m \in msgs : RcvLoad(m) \/ StoreWrite(m) \/ ConfirmRead(m) \/ Refuse(m) \/ LoseMessage(m)
  \/ \E s \in Server, m \in msgs :
       \/ TakeOver(s, m) \/ RcvLoaded(s, m) \/ StepDown(s, m)
       \/ Forward(s, m) \/ RcvWritten(s, m) \/ RcvConfirmed(s, m) \/ Redirect(s, m)
  \/ \E c \in Client : MCRead(c) \/ Retry(c)
  \/ \E c \in Client, v \in Value : MCWrite(c, v)
  \/ \E c \in Client, m \in msgs : Reroute(c, m) \/ RcvAnswer(c, m)

MCSpec == Init /\ [][MCNext]_vars

FewMessages == Cardinality(msgs) <= MaxMessages
=============================================================================
