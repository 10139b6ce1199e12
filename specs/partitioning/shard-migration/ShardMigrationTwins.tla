------------------------- MODULE ShardMigrationTwins ------------------------
(***************************************************************************)
(* Weak twins (deliberately wrong variants) of ShardMigration. Each        *)
(* operator below is a wrong version of a correct operator, and its name   *)
(* starts with the name of that correct operator. A model substitutes the  *)
(* wrong operator for the correct one, and names the property that must    *)
(* then be violated.                                                       *)
(***************************************************************************)
EXTENDS MCShardMigration

\* The donor keeps serving reads after the cut-over, until it deletes its data.
ServesReadsUntilCleanUp(s) == role[s] \in Owning \cup {"released"}

\* The donor keeps accepting writes while it is frozen.
ServesWritesIfFrozen(s)    == role[s] \in Owning

\* The donor does not track a write to a key if the recipient has not yet
\* confirmed the first copy of that key.
IsTrackedIfCopied(s, k)    == role[s] = "donor" /\ k \notin uncopied[s]

\* A former owner never redirects clients.
RedirectNever(s, m)        == FALSE

-----------------------------------------------------------------------------
(* The donor.                                                              *)

\* A store may migrate the shard to itself.
IsOtherOrSelf(s, r)  == TRUE

\* The donor marks a key as clean when the recipient confirms any version of it,
\* even an older one.
IsLatestAlways(s, m) == TRUE

\* The donor asks for the vote while keys are still dirty.
HasCaughtUpAlways(s) == TRUE

\* The donor does not tell the recipient the sequence numbers of the clients'
\* writes that it has applied.
SessionsNone(s)      == NoneApplied

\* The donor never resends its decision.
CommitAgainNever(s)  == FALSE

\* After the donor has decided to commit, it still answers an Inquiry with
\* Refused, as if it had aborted.
HasLeftIfReleased(s, e) ==
  e <= epoch[s] /\ (e = epoch[s] => role[s] \in {"owner", "idle", "released"})

\* The donor keeps its decision only in memory, and restarts as the owner.
LosesProgressIfReleased(s) == role[s] \in Donating \cup {"released"}

-----------------------------------------------------------------------------
(* The recipient.                                                          *)

\* After a crash, the recipient rejoins the same migration.
IsNewIfIdle(s, m)          == m.epoch >= epoch[s] /\ (m.epoch = epoch[s] => role[s] = "idle")

\* A store accepts messages of an earlier migration.
IsCurrentOrOld(s, m)       == m.epoch <= epoch[s]

\* The recipient keeps whichever copy arrives last, even an older one.
NewestByArrival(own, item) == item

\* The recipient votes before its copy is on disk.
LosesCopyIfPrepared(s)     == role[s] \in Receiving

\* The recipient never asks whether the donor has aborted.
InquireNever(s)            == FALSE

\* A store also refuses a migration that it has not joined yet.
HasLeftOrNotJoined(s, e) == e = epoch[s] => role[s] \in {"owner", "idle"}

\* The donor does not send a key again after a write.
CatchUpNever(s, k) == FALSE

-----------------------------------------------------------------------------
(* The client.                                                             *)

\* A client ignores an assignment that skips an epoch.
RerouteToNextEpoch(c, m) ==
  /\ m.type = "Moved" /\ m.to = c
  /\ m.route.epoch = route[c].epoch + 1
  /\ route' = [route EXCEPT ![c] = m.route]
  /\ msgs' = msgs \cup {Request(c, m.route.owner, number[c], op) : op \in asked[c]}
  /\ UNCHANGED <<storeVars, number, asked, told>>
=============================================================================
