------------------------- MODULE ShardMigrationTwins ------------------------
(***************************************************************************)
(* Weak twins of ShardMigration: the protocol with one mistake each.       *)
(* Every operator below is a wrong version of the one whose name it starts *)
(* with; models.json says what is wrong with it.                           *)
(***************************************************************************)
EXTENDS MCShardMigration

ServesReadsUntilCleanUp(s) == role[s] \in Owning \cup {"released"}
ServesWritesIfFrozen(s)    == role[s] \in Owning
IsTrackedIfCopied(s, k)    == role[s] = "donor" /\ k \notin uncopied[s]
RedirectNever(s, m)        == FALSE

-----------------------------------------------------------------------------
(* The donor.                                                              *)

IsOtherOrSelf(s, r)  == TRUE
IsLatestAlways(s, m) == TRUE
HasCaughtUpAlways(s) == TRUE
SessionsNone(s)      == NoneApplied
CommitAgainNever(s)  == FALSE

HasLeftIfReleased(s, e) ==
  e <= epoch[s] /\ (e = epoch[s] => role[s] \in {"owner", "idle", "released"})

LosesProgressIfReleased(s) == role[s] \in Donating \cup {"released"}

-----------------------------------------------------------------------------
(* The recipient.                                                          *)

IsNewIfIdle(s, m)          == m.epoch >= epoch[s] /\ (m.epoch = epoch[s] => role[s] = "idle")
IsCurrentOrOld(s, m)       == m.epoch <= epoch[s]
NewestByArrival(own, item) == item
LosesCopyIfPrepared(s)     == role[s] \in Receiving
InquireNever(s)            == FALSE
=============================================================================
