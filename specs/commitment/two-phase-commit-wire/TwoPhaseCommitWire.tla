------------------------- MODULE TwoPhaseCommitWire -------------------------
(***************************************************************************)
(* What the nodes of any correct two-phase commit may send in one          *)
(* transaction, given all that was sent before.  A step is the sending of  *)
(* one message between the coordinator and the participant r.              *)
(*                                                                         *)
(* Logs, timers and crashes do not appear.  A node may forget a            *)
(* transaction that has ended for it, and then answer by presumption, as   *)
(* long as the recipient can no longer act on the answer.                  *)
(*                                                                         *)
(* Solves: AtomicCommit.  TwoPhaseCommit refines it                        *)
(* (TwoPhaseCommitOnWire).                                                 *)
(***************************************************************************)
EXTENDS Reasons

CONSTANT RM                 \* the participants

ASSUME SomeRM == RM # {}

VARIABLES
  said,                     \* said[r]: how far r is, by its own messages
  order                     \* what the coordinator has ordered

vars == <<said, order>>

Yes == {"prepared", "readOnly", "committed"}
No  == {"refused", "aborted"}

TypeOK ==
  /\ said \in [RM -> {"working"} \cup Yes \cup No]
  /\ order \in {"none", "commit", "abort"}

Init == said = [r \in RM |-> "working"] /\ order = "none"

-----------------------------------------------------------------------------
(* The rules.                                                              *)

\* r may know of an abort from the coordinator, or from another participant.
OthersAbort(r) == order = "abort" \/ \E s \in RM \ {r} : said[s] \in No

LineOfNo(r) == LineOf(IF said[r] = "refused" THEN "Refused" ELSE "Aborted", [r |-> r])

KeepsNo(r) ==
  Require(said[r] \in No => OthersAbort(r),
          <<r, " aborted at ", LineOfNo(r), ", and votes yes at ", ThisLine>>)

KeepsYes(r) ==
  Require(said[r] \in {"prepared", "committed"} => OthersAbort(r),
          <<r, " voted yes at ", LineOf("Prepared", [r |-> r]), ", and aborts on its own at ",
            ThisLine>>)

AllVotedYes ==
  \A s \in RM :
    /\ Require(said[s] \notin No,
               <<s, " aborted at ", LineOfNo(s), ", and the coordinator orders a commit at ",
                 ThisLine>>)
    /\ Require(said[s] # "working",
               <<"the coordinator orders a commit at ", ThisLine, ", but ", s, " has not voted">>)

NoAbortOrdered ==
  Require(order # "abort",
          <<"the coordinator ordered an abort at ", LineOf("Abort", <<>>),
            ", and orders a commit at ", ThisLine>>)

NoCommitOrdered ==
  Require(order # "commit",
          <<"the coordinator ordered a commit at ", LineOf("Commit", <<>>),
            ", and orders an abort at ", ThisLine>>)

CommitOrdered(r) ==
  Require(order = "commit", <<r, " commits at ", ThisLine, ", but nobody has ordered that">>)

\* In any other state than those of `from`, the message says nothing new.
Say(r, from, state) ==
  /\ said' = [said EXCEPT ![r] = IF @ \in from THEN state ELSE @]
  /\ UNCHANGED order

-----------------------------------------------------------------------------
(* The coordinator's messages.                                             *)

Prepare(r) == UNCHANGED vars

\* Presumed commit: it has forgotten an abort, and r is done.
Commit(r) ==
  /\ IF order = "abort" /\ said[r] \in No \cup {"readOnly"}
       THEN UNCHANGED order
       ELSE NoAbortOrdered /\ AllVotedYes /\ order' = "commit"
  /\ UNCHANGED said

\* Presumed abort: it has forgotten a commit, and r is done.
Abort(r) ==
  /\ IF order = "commit" /\ said[r] \in {"committed", "readOnly"}
       THEN UNCHANGED order
       ELSE NoCommitOrdered /\ order' = "abort"
  /\ UNCHANGED said

-----------------------------------------------------------------------------
(* A participant's messages.                                               *)

Prepared(r) ==
  /\ KeepsNo(r)
  /\ Say(r, {"working", "readOnly"}, "prepared")

\* r has changed nothing, so both outcomes are the same to it.
ReadOnly(r) ==
  /\ KeepsNo(r)
  /\ Say(r, {"working"}, "readOnly")

\* After a commit, r may have forgotten the transaction, and no vote counts.
Refused(r) ==
  /\ order # "commit" => KeepsYes(r)
  /\ Say(r, IF order = "commit" THEN {} ELSE {"working", "prepared"}, "refused")

Inquire(r) == UNCHANGED vars

Committed(r) ==
  /\ said[r] # "readOnly" => CommitOrdered(r)
  /\ Say(r, {"prepared"}, "committed")

Aborted(r) ==
  /\ KeepsYes(r)
  /\ Say(r, {"working", "prepared"}, "aborted")

Next ==
  \E r \in RM :
    \/ Prepare(r) \/ Commit(r) \/ Abort(r)
    \/ Prepared(r) \/ ReadOnly(r) \/ Refused(r) \/ Inquire(r) \/ Committed(r) \/ Aborted(r)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

CommitOnlyIfAllVotedYes == order = "commit" => \A r \in RM : said[r] \in Yes

OrderStable == [][order # "none" => order' = order]_vars

AC == INSTANCE AtomicCommit WITH
        rmState <- [r \in RM |-> IF said[r] \in No THEN "aborted"
                                 ELSE IF said[r] = "readOnly" THEN "prepared"
                                 ELSE said[r]]

ACSpec == AC!Spec
=============================================================================
