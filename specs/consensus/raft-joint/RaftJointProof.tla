--------------------------- MODULE RaftJointProof ---------------------------
(***************************************************************************)
(* Proof that Raft with joint consensus is safe for any number of servers, *)
(* terms, entries and changes.                                             *)
(*                                                                         *)
(* RaftChangesProof has the part of the argument that does not depend on   *)
(* how the voters change. This module shows that two logs that contain     *)
(* each other's anchors have a set of voters in common. After the later    *)
(* anchor, each log has at most one change, and a change keeps the new     *)
(* voters of the configuration before it.                                  *)
(***************************************************************************)
EXTENDS RaftJoint, RaftPast, RaftChangesProof

\* A client cannot submit a configuration as an ordinary value.
ASSUME ValueIsNoConfiguration == Value \cap TwoSets = {}

VotersInit == oldVoters = Everywhere(InitialVoters) /\ newVoters = Everywhere(InitialVoters)

VotersNext ==
  /\ oldVoters' = Inherited(oldVoters, Written.from)
  /\ newVoters' = Inherited(newVoters, Written.to)

Past ==
  /\ PastInit /\ VotersInit /\ BeginPast
  /\ [][PastNext /\ VotersNext /\ RecordPast]_<<vars, pastVars, pastLeaders, pastCommits>>

-----------------------------------------------------------------------------
\* The types of the values in the logs follow from ChangesSetVoters.
RolesTypeOK == role \in [Server -> Role] /\ \A m \in msgs : m.type \in MessageType

\* The tree records the voters of each configuration.
ChangesSetVoters ==
  /\ oldVoters[0][0] = InitialVoters /\ newVoters[0][0] = InitialVoters
  /\ \A <<t, n>> \in created : IsChange(valueOf[t][n]) =>
       /\ IsConfiguration(valueOf[t][n])
       /\ oldVoters[t][n] = valueOf[t][n].from /\ newVoters[t][n] = valueOf[t][n].to

\* The same is true of the configurations in a log.
LogsSetVoters ==
  \A i \in Server : \A n \in DOMAIN log[i] :
    /\ IsChange(log[i][n].value) <=> IsConfiguration(log[i][n].value)
    /\ IsChange(log[i][n].value) =>
         /\ oldVoters[log[i][n].term][n] = log[i][n].value.from
         /\ newVoters[log[i][n].term][n] = log[i][n].value.to

\* So the last entry of a log has the voters that the server uses.
LatestIsRecorded ==
  \A i \in Server :
    /\ AtEnd(lastChange, i) <= ConfigurationIndex(i)
    /\ AtEnd(oldVoters, i) = ConfigurationOf(i).from
    /\ AtEnd(newVoters, i) = ConfigurationOf(i).to

SizesAreRecorded ==
  \A i \in Server :
    /\ Cardinality(AtEnd(oldVoters, i)) = Cardinality(ConfigurationOf(i).from)
    /\ Cardinality(AtEnd(newVoters, i)) = Cardinality(ConfigurationOf(i).to)

ChangesSetVotersUses == <<NextIsNew, LogsEndInTree, LatestIsRecorded>>

LEMMA ChangesSetVoters /\ ValuesAreCopied /\ LogsAreInTree => LogsSetVoters
LEMMA ChangesSetVoters /\ LogsSetVoters /\ LogsInheritVoters => LatestIsRecorded
LEMMA LatestIsRecorded => SizesAreRecorded
LEMMA LatestIsRecorded /\ SizesAreRecorded => VotersAreRecorded

\* From the anchor of an entry on, the voters change at most once, and the new
\* voters before that change are the old voters after it.
OneChangeAfterAnchor ==
  \A <<t, n>> \in created, <<s, k>> \in created :
    OnPath(t, n, s, k) /\ anchor[t][n] <= k /\ k < lastChange[t][n] =>
      newVoters[s][k] = oldVoters[t][n]

\* If a leader may change the voters, all its entries from the commit index on
\* have its current voters.
SettledSinceCommit ==
  \A i \in Server : MayChange(i) =>
    /\ commitIndex[i] = 0 => newVoters[0][0] = ConfigurationOf(i).to
    /\ \A k \in DOMAIN log[i] : k >= commitIndex[i] =>
         newVoters[log[i][k].term][k] = ConfigurationOf(i).to

\* The invariant for the last entry of a log, which is the next entry's parent.
LogsChangeOnce ==
  \A i \in Server :
    /\ AtEnd(lastChange, i) <= Len(log[i])
    /\ AtEnd(anchor, i) = 0 /\ AtEnd(lastChange, i) > 0 => newVoters[0][0] = AtEnd(oldVoters, i)
    /\ \A k \in DOMAIN log[i] : AtEnd(anchor, i) <= k /\ k < AtEnd(lastChange, i) =>
         newVoters[log[i][k].term][k] = AtEnd(oldVoters, i)

LEMMA LatestIsRecorded /\ LogsInheritVoters => SettledSinceCommit
LEMMA OneChangeAfterAnchor /\ LogsAreInTree /\ LogsEndInTree /\ LogsInheritVoters => LogsChangeOnce

OneChangeAfterAnchorUses ==
  <<NextIsNew, LogsEndInTree, AnchorsAreInLogs, CommitIndexIsAnchored, SettledSinceCommit,
    LogsChangeOnce>>

\* If two logs contain each other's anchors, both contain the later one.
LaterAnchorIsShared ==
  \A <<s, m>> \in created, <<t, n>> \in created : Related(s, m, t, n) =>
    LET k == Max(anchor[s][m], anchor[t][n])
    IN  k <= m /\ k <= n /\ termAt[s][k] = termAt[t][k] /\ <<termAt[s][k], k>> \in created

\* So both logs need a majority of the new voters of that anchor.
SideOf(t, n, k) == IF k < lastChange[t][n] THEN oldVoters[t][n] ELSE newVoters[t][n]

RelatedShareSide ==
  \A <<s, m>> \in created, <<t, n>> \in created : Related(s, m, t, n) =>
    LET k == Max(anchor[s][m], anchor[t][n]) IN SideOf(s, m, k) = SideOf(t, n, k)

LEMMA AnchorsAreOnPath /\ CreatedIsTree /\ PathsRise => LaterAnchorIsShared
LEMMA LaterAnchorIsShared /\ OneChangeAfterAnchor /\ VotersAreInherited => RelatedShareSide
LEMMA RelatedShareSide => RelatedAreClose

Inv ==
  /\ ServerTypeOK /\ MessageTypeOK /\ PastTypeOK /\ Elections /\ Tree /\ Holding /\ Quorums
  /\ AnnouncedIsCommitted /\ CommitIndexIsCommitted /\ ChangesSetVoters /\ OneChangeAfterAnchor

THEOREM JointSpec /\ Past =>
  /\ [](RolesTypeOK /\ Inv)
  /\ []ElectionSafety /\ LeaderAppendOnly /\ []LogMatching
  /\ []LeaderCompleteness /\ []KnownCommitsAgree /\ []CommittedIsInLog
  /\ VoteOnce /\ CommitGrows

-----------------------------------------------------------------------------
\* Leaders and commits that a crash could hide.  These facts have a theorem of
\* their own, so that the solver does not consider them in the proof above.

PastLeadersWereElected == pastLeaders \subseteq elected

PastLeadersWereElectedUses == <<LeadersWereElected'>>

\* The commits in the set name entries of the tree, with their values.
AreInTree(commits) == \A c \in commits : c.index > 0 /\ <<c.entry.term, c.index>> \in created
HaveValues(commits) == \A c \in commits : c.entry.value = valueOf[c.entry.term][c.index]

\* Each lies on the path to an entry that a leader had committed by then.
AreCommitted(commits) ==
  \A c \in commits : \E <<t, n>> \in committed :
    t <= c.term /\ c.index <= n /\ termAt[t][c.index] = c.entry.term

PresentAreInTree    == AreInTree(PresentCommits)
PresentHaveValues   == HaveValues(PresentCommits)
PresentAreCommitted == AreCommitted(PresentCommits)
PastAreInTree       == AreInTree(pastCommits)
PastHaveValues      == HaveValues(pastCommits)
PastAreCommitted    == AreCommitted(pastCommits)

\* The premise PastLeadersWereElected only keeps these lemmas out of the first theorem.
LEMMA PastLeadersWereElected /\ LogsAreInTree => PresentAreInTree
LEMMA PastLeadersWereElected /\ ValuesAreCopied => PresentHaveValues
LEMMA PastLeadersWereElected /\ CommitIndexIsCommitted => PresentAreCommitted

PastAreInTreeUses    == <<PresentAreInTree'>>
PastHaveValuesUses   == <<NextIsNew, PastAreInTree, PresentHaveValues'>>
PastAreCommittedUses == <<Writing, PastAreInTree, CreatedIsTree, PresentAreCommitted'>>

LEMMA /\ PastLeadersWereElected /\ OneLeaderPerTerm /\ PastAreInTree /\ PastHaveValues
      /\ PastAreCommitted /\ CommitsAgree /\ PrefixIsInherited /\ LeaderHasItsPath
      /\ LeadersWereElected /\ ValuesAreCopied
      => SafeAcrossCrashes

THEOREM JointSpec /\ Past =>
  [](/\ PastLeadersWereElected /\ PresentAreInTree /\ PresentHaveValues /\ PresentAreCommitted
     /\ PastAreInTree /\ PastHaveValues /\ PastAreCommitted /\ SafeAcrossCrashes)
=============================================================================
