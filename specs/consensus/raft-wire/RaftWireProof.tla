---------------------------- MODULE RaftWireProof ---------------------------
(***************************************************************************)
(* Proof that RaftPromises implements ReplicatedLog, for any number of     *)
(* servers, terms and entries.  The claim that RaftWire implements         *)
(* RaftPromises is model checked but not proved.  RaftOnWireProof proves   *)
(* that Raft implements RaftWire.                                          *)
(***************************************************************************)
EXTENDS RaftPromises

VARIABLES
  firstToLack,              \* [t][n]: the first term after t whose leader has no entry of term t at
                            \* index n, or 0
  before,                   \* the value of chosen in the previous state
  committed                 \* <<t, n>>: IsCommitted(t, n) has been true at some time

Lacks(u, t, n) == t < u /\ TermAt(u, n) # t

PastInit == firstToLack = [t \in Term |-> [n \in Index |-> 0]] /\ before = <<>> /\ committed = {}

PastNext ==
  LET new == CHOOSE u \in elected' \ elected : TRUE
      isFirst(t, n) ==
        /\ t < new /\ (IF n \in DOMAIN found'[new] THEN found'[new][n] ELSE new) # t
        /\ firstToLack[t][n] = 0 \/ new < firstToLack[t][n]
  IN  /\ firstToLack' =
           IF elected' \ elected = {} THEN firstToLack
           ELSE [t \in Term |-> [n \in Index |-> IF isFirst(t, n) THEN new ELSE firstToLack[t][n]]]
      /\ before' = chosen
      /\ committed' = committed \cup {c \in Term \X Index : IsCommitted(c[1], c[2])'}

Past == PastInit /\ [][PastNext]_<<vars, firstToLack, before, committed>>

PromisesTypeOK ==
  /\ firstToLack \in [Term -> [Index -> Nat]]
  /\ before \in Seq(Term)
  /\ committed \subseteq Term \X Index
  /\ elected \subseteq Term
  /\ found \in [Term -> Seq(Term)]
  /\ voted \subseteq Server \X Term
  /\ confirmed \subseteq Server \X Term \X Index
  /\ unanimous \subseteq Term \X Index
  /\ chosen \in Seq(Term)

ElectedByQuorum == \A u \in elected : \E q \in Quorum : \A j \in q : <<j, u>> \in voted

\* Every entry that a leader has in its log when it is elected was written by
\* the leader of an earlier term.
FoundWasWritten ==
  \A u \in elected : \A n \in DOMAIN found[u] : found[u][n] < u /\ IsOwn(found[u][n], n)

\* Consider an entry e that a leader has in its log when it is elected.  An
\* earlier leader wrote e.  The entries before e are the same in the logs of
\* both leaders.
FoundIsCopied ==
  \A u \in elected : \A k, n \in DOMAIN found[u] : k <= n => found[u][k] = TermAt(found[u][n], k)

\* firstToLack[t][n] is the lowest term after t whose leader has no entry of
\* term t at index n.  Leaders can become known in any order.  The invariant
\* still holds, because each step reveals at most one leader.
OneLacksFirst ==
  \A t \in Term, n \in Index :
    LET w == firstToLack[t][n]
    IN  /\ w # 0 => w \in elected /\ Lacks(w, t, n)
        /\ \A u \in elected : Lacks(u, t, n) => w # 0 /\ w <= u

\* A leader has every entry that one of its voters confirmed, unless an earlier
\* leader already lacked that entry.  The reason is that the leader's log is at
\* least as up to date as a log that ends with the entry.  The leader's log
\* therefore either ends in the entry's term, or was copied from the leader of a
\* term later than the entry's.
LeaderHasConfirmed ==
  \A <<j, t, n>> \in confirmed, u \in elected :
    <<j, u>> \in voted /\ IsOwn(t, n) /\ KeptUntil(u, t, n) => ~Lacks(u, t, n)

LEMMA VotersCompare /\ FoundWasWritten /\ FoundIsCopied => LeaderHasConfirmed

CommittedStays == \A <<t, n>> \in committed : IsCommitted(t, n)

CommittedHasLeader == \A <<t, n>> \in committed : t \in elected

LEMMA CommittedStays => CommittedHasLeader

FirstHasNoConfirmer ==
  \A <<j, t, n>> \in confirmed :
    IsOwn(t, n) /\ firstToLack[t][n] # 0 => <<j, firstToLack[t][n]>> \notin voted

LEMMA LeaderHasConfirmed /\ OneLacksFirst => FirstHasNoConfirmer

\* If a quorum has confirmed an entry, every later leader has that entry.
\* Suppose not, and consider the first later leader that lacks the entry.  One
\* of the servers that voted for this leader would belong to the confirming
\* quorum, which contradicts FirstHasNoConfirmer.
QuorumIsInherited ==
  \A t \in Term, n \in Index, q \in Quorum :
    IsOwn(t, n) /\ (\A j \in q : <<j, t, n>> \in confirmed) => firstToLack[t][n] = 0

LEMMA FirstHasNoConfirmer /\ OneLacksFirst /\ ElectedByQuorum => QuorumIsInherited

CommittedIsInherited ==
  \A <<t, n>> \in committed, u \in elected : t <= u => TermAt(u, n) = TermAt(t, n)

LEMMA QuorumIsInherited /\ OneLacksFirst /\ UnanimousIsKept /\ CommittedStays
        => CommittedIsInherited

PrefixIsInherited ==
  \A <<t, n>> \in committed, u \in elected :
    t <= u => \A k \in 1..n : TermAt(u, k) = TermAt(t, k)

LEMMA CommittedIsInherited /\ CommittedHasLeader /\ FoundIsCopied => PrefixIsInherited

CommitsAgree ==
  \A <<t, n>> \in committed, <<u, m>> \in committed :
    \A k \in 1..n : k <= m => TermAt(t, k) = TermAt(u, k)

LEMMA PrefixIsInherited /\ CommittedHasLeader => CommitsAgree

IsCommittedLog(l) ==
  Len(l) > 0 =>
    \E <<t, n>> \in committed :
      Len(l) <= n /\ \A k \in DOMAIN l : l[k] = TermAt(t, k)

ChosenIsCommitted == IsCommittedLog(chosen)
ChosenIsCommittedUses == <<CommittedHasLeader>>

BeforeIsCommitted == IsCommittedLog(before)
BeforeIsCommittedUses == <<ChosenIsCommitted, CommittedHasLeader>>

ChosenStays == \A k \in DOMAIN before : k <= Len(chosen) => chosen[k] = before[k]

LEMMA ChosenIsCommitted /\ BeforeIsCommitted /\ CommitsAgree => ChosenStays

Inv ==
  /\ PromisesTypeOK /\ VotersCompare /\ UnanimousIsKept /\ ElectedByQuorum
  /\ FoundWasWritten /\ FoundIsCopied /\ OneLacksFirst
  /\ CommittedStays /\ ChosenIsCommitted /\ BeforeIsCommitted

PromisesImplementLogUses == <<ChosenStays'>>

THEOREM Spec /\ Past => []Inv /\ PromisesImplementLog
=============================================================================
