---------------------- MODULE QuorumRegisterInvariants ----------------------
(***************************************************************************)
(* What the invariants of QuorumRegisterProof say about the present state, *)
(* without a history.  A wrong step breaks them long before a client reads *)
(* an old value.                                                           *)
(***************************************************************************)
EXTENDS QuorumRegister

\* Not the spec's own definition, so that a mistake in that one shows.
AreMost(replicas) == Cardinality(replicas) > Cardinality(Replica \ replicas)

AtLeast(a, b) == ~ Newer(b, a)

\* An answer copies the id of its request, so a new operation has no messages.
IdsAreUsed ==
  \A m \in msgs :
    /\ m.type \in {"Query", "Store"} => m.id <= id[m.from]
    /\ m.type \in {"AckQuery", "AckStore"} => m.id <= id[m.to]

\* An operation picks its version once, and a retry sends the same again.
StoresOneVersion ==
  \A m \in msgs : m.type = "Store" /\ IsFor(m.from, m) =>
    phase[m.from] # "query" /\ m.version = newest[m.from]

\* A replica stores before it acknowledges, and never goes back.
AckedIsStored ==
  /\ \A m \in msgs : m.type = "AckStore" /\ IsFor(m.to, m) =>
       phase[m.to] # "query" /\ AtLeast(stored[m.from], newest[m.to])
  /\ \A c \in Client : phase[c] = "store" =>
       \A r \in heard[c] : AtLeast(stored[r], newest[c])

\* A replica reports what it has, and never goes back.
ReportedIsStored ==
  \A m \in msgs : m.type = "AckQuery" => AtLeast(stored[m.from], m.version)

\* The rank makes the version of a writer differ from those of all others.
WritesOwnVersion ==
  \A c \in Client : \A v \in wanted[c] :
    phase[c] # "query" => newest[c].val = v /\ newest[c].rank = Rank[c]

\* A read, too, ends only when a majority has its version.
ResultIsOnMajority ==
  \A c \in Client : phase[c] = "idle" =>
    AreMost({r \in Replica : AtLeast(stored[r], newest[c])})

ClaimsAreTrue ==
  /\ IdsAreUsed /\ StoresOneVersion /\ AckedIsStored
  /\ ReportedIsStored /\ WritesOwnVersion /\ ResultIsOnMajority

-----------------------------------------------------------------------------
\* A state does not show when an answer was given, so this is about steps.

TakesIn(c, m) ==
  /\ m.type = "AckQuery" /\ m.to = c /\ m.id = id[c]
  /\ heard'[c] \subseteq heard[c] \cup {m.from}
  /\ phase'[c] # "query" => AreMost(heard[c] \cup {m.from})
  /\ \A v \in {newest[c], m.version} :
       IF phase'[c] # "query" /\ wanted[c] # {} THEN Newer(newest'[c], v)
       ELSE AtLeast(newest'[c], v)

\* The first phase finds all that a majority had when the operation began.
QueriesAreFresh ==
  [][/\ \A m \in msgs' \ msgs : m.type = "AckQuery" => m.version = stored[m.from]
     /\ \A c \in Client : phase'[c] # phase[c] \/ heard'[c] # heard[c] =>
          /\ phase[c] = "idle" => id'[c] > id[c] /\ heard'[c] = {}
          /\ phase[c] = "query" => \E m \in msgs : TakesIn(c, m)]_vars
=============================================================================
