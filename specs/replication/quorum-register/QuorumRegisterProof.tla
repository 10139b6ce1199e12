------------------------- MODULE QuorumRegisterProof ------------------------
(***************************************************************************)
(* Versions respect real time, for any number of replicas, clients and     *)
(* operations: an operation's version is at least that of each operation   *)
(* that ended before it began, and a write's is higher.                    *)
(*                                                                         *)
(* An operation ends when a majority has its version, or a newer one.  A   *)
(* later operation asks a majority, and the two share a replica.  This     *)
(* holds for two writes of one client too, so a version has one value.     *)
(*                                                                         *)
(* That is why the register is linearizable: order the operations by their *)
(* versions, each write before its reads.  This last step is not proved    *)
(* here.  Models check it, as LinearObjectSpec of QuorumRegisterHistory.   *)
(***************************************************************************)
EXTENDS QuorumRegisterInvariants

ASSUME Rank \in [Client -> Nat] /\ IsFiniteSet(Replica)

\* Values are compared with Initial, which is a number.
ASSUME Value \subseteq Nat

VARIABLES
  written,                  \* First, and every version that a writer made
  finished,                 \* the versions of the operations that have ended
  earlier,                  \* earlier[c]: finished, when c's operation began
  snapshot                  \* snapshot[c]: stored, at that time

Writes(c) == wanted[c] # {}

Begins(c) == phase[c] = "idle" /\ phase'[c] = "query"
Picks(c)  == phase[c] = "query" /\ phase'[c] = "store"
Ends(c)   == phase[c] = "store" /\ phase'[c] = "idle"

HistoryInit ==
  /\ written = {First}
  /\ finished = {}
  /\ earlier = [c \in Client |-> {}]
  /\ snapshot = [c \in Client |-> stored]

HistoryNext ==
  /\ written' = written \cup
       {newest'[c] : c \in {d \in Client : Picks(d) /\ Writes(d)}}
  /\ finished' = finished \cup {newest[c] : c \in {d \in Client : Ends(d)}}
  /\ earlier' = [c \in Client |-> IF Begins(c) THEN finished ELSE earlier[c]]
  /\ snapshot' = [c \in Client |-> IF Begins(c) THEN stored ELSE snapshot[c]]

History ==
  HistoryInit /\ [][HistoryNext]_<<vars, written, finished, earlier, snapshot>>

\* What TypeOK takes for granted when it counts wanted[c].
WantedTypeOK ==
  DOMAIN wanted = Client /\ \A c \in Client : IsFiniteSet(wanted[c])

HistoryTypeOK ==
  /\ written \subseteq Version /\ finished \subseteq Version
  /\ earlier \in [Client -> SUBSET Version]
  /\ snapshot \in [Client -> [Replica -> Version]]

Majority == {q \in SUBSET Replica : IsMajority(q)}

-----------------------------------------------------------------------------
\* The second phase leaves a version where every majority finds it.

IsVisible(v, disks) == \A q \in Majority : \E r \in q : AtLeast(disks[r], v)

\* Every majority shares a replica with the one that has acknowledged.
FinishedIsVisible == \A v \in finished : IsVisible(v, stored)

-----------------------------------------------------------------------------
\* The first phase of a later operation finds it.

\* This is FinishedIsVisible at the time when the operation began.
EarlierWasVisible ==
  \A c \in Client : \A v \in earlier[c] : IsVisible(v, snapshot[c])

\* An answer with the operation's id was given after it began, and the client
\* keeps the newest of the answers.
AnswersAreFresh ==
  /\ \A c \in Client, r \in Replica : AtLeast(stored[r], snapshot[c][r])
  /\ \A m \in msgs : m.type = "AckQuery" /\ IsFor(m.to, m) =>
       AtLeast(m.version, snapshot[m.to][m.from])
  /\ \A c \in Client : phase[c] = "query" =>
       \A r \in heard[c] : AtLeast(newest[c], snapshot[c][r])

\* After the first phase, newest[c] is the operation's version.  A majority
\* has answered, to which all earlier versions were visible; a writer adds 1.
RealTimeOrder ==
  \A c \in Client : phase[c] # "query" =>
    \A v \in earlier[c] :
      IF Writes(c) THEN Newer(newest[c], v) ELSE AtLeast(newest[c], v)

THEOREM Spec /\ History =>
  /\ [](/\ WantedTypeOK /\ TypeOK /\ HistoryTypeOK
        /\ IdsAreUsed /\ StoresOneVersion /\ AckedIsStored /\ FinishedIsVisible
        /\ EarlierWasVisible /\ AnswersAreFresh /\ RealTimeOrder)
  /\ StoredGrows

-----------------------------------------------------------------------------
\* A version has one value, the one that its writer gave it.

\* Replicas and readers only copy versions.
VersionsAreWritten ==
  /\ First \in written
  /\ \A r \in Replica : stored[r] \in written
  /\ \A c \in Client : newest[c] \in written
  /\ \A m \in msgs : m.type \in {"AckQuery", "Store"} => m.version \in written

\* Only c writes with its rank, and it ends one operation before the next.
OwnWritesAreEarlier ==
  \A c \in Client, v \in written : v.rank = Rank[c] =>
    /\ v \in finished \/ (phase[c] = "store" /\ v = newest[c])
    /\ phase[c] = "query" => v \in earlier[c]

\* So by RealTimeOrder, a new version is above all others of its rank.
WrittenOnce ==
  \A a, b \in written : a.number = b.number /\ a.rank = b.rank => a = b

WrittenOnceUses == <<OwnWritesAreEarlier, RealTimeOrder'>>

LEMMA VersionsAreWritten /\ WrittenOnce => OneValue

THEOREM Spec /\ History =>
  [](VersionsAreWritten /\ OwnWritesAreEarlier /\ WrittenOnce /\ OneValue)

\* The clients of the runs in which TLC checks these invariants.
TwoClients == [c1 |-> 1, c2 |-> 2]
=============================================================================
