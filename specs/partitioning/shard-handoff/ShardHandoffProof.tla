-------------------------- MODULE ShardHandoffProof -------------------------
(***************************************************************************)
(* No acknowledged write is lost in a move, for any number of servers,     *)
(* clients and moves.  An epoch has one owner.  Its load raises the fence  *)
(* and returns all that was written before, and from then on the store     *)
(* tells nobody else anything new.  Linearizability is left to the models. *)
(***************************************************************************)
EXTENDS ShardHandoff

VARIABLE issued   \* all assignments so far

HistoryInit == issued = {assigned}
HistoryNext == issued' = issued \cup {assigned'}
History == HistoryInit /\ [][HistoryNext]_<<vars, issued>>

Copy == [version : Nat, val : Nat]

\* The domains and fields that TypeOK leaves open.
DomainTypeOK == DOMAIN cache = Server /\ DOMAIN told = Client
FieldTypeOK ==
  /\ issued \subseteq Assignment
  /\ \A m \in msgs :
       /\ m.type = "Loaded" =>
            m \in [type : {"Loaded"}, to : Server, epoch : Nat, copy : Copy]
       /\ m.type = "Written" =>
            m \in [type : {"Written"}, to : Server, client : Client,
                   number : Nat, copy : Copy]
       /\ m.type = "Answer" =>
            m \in [type : {"Answer"}, from : Server, to : Client,
                   number : Nat, copy : Copy]

\* Each assignment takes the next epoch.
EpochsAreUnique ==
  /\ \A a \in issued : a.epoch <= assigned.epoch
  /\ \A a, b \in issued : a.epoch = b.epoch => a.owner = b.owner

\* A server is sent only its own assignments, and works only under those.
OnlyOwnersWork ==
  /\ \A m \in msgs : m.type = "Assigned" /\ m.to \in Server => m.owner = m.to
  /\ \A s \in Server : role[s] \in {"loading", "serving"} => known[s].owner = s

\* All else only copies assignments.
AssignmentsAreIssued ==
  /\ assigned \in issued /\ fence \in issued
  /\ \A s \in Server : known[s] \in issued
  /\ \A c \in Client : route[c] \in issued
  /\ \A m \in msgs :
       /\ m.type \in {"Assigned", "Fenced", "Moved"} => News(m) \in issued
       /\ m.type \in {"Load", "Access"} => Claim(m) \in issued

\* A server takes an epoch, then raises the fence to it, and only then serves.
FenceComesFirst ==
  /\ \A s \in Server : Serves(s) => known[s].epoch <= fence.epoch
  /\ \A m \in msgs :
       /\ m.type = "Load" => m.epoch <= known[m.from].epoch
       /\ m.type = "Loaded" =>
            m.epoch <= known[m.to].epoch /\ m.epoch <= fence.epoch

\* Neither a client nor a server other than s has, or is being sent, a copy
\* that is newer than d.
NoneIsAhead(s, d) ==
  /\ \A c \in Client : told[c].version <= d.version
  /\ \A r \in Server \ {s} : cache[r].version <= d.version
  /\ \A m \in msgs : m.type \in {"Loaded", "Written", "Answer"} /\ m.to # s =>
       m.copy.version <= d.version

\* Every copy comes from the store, whose version only rises.
StoreIsNewest ==
  /\ \A c \in Client : told[c].version <= stored.version
  /\ \A s \in Server : cache[s].version <= stored.version
  /\ \A m \in msgs : m.type \in {"Loaded", "Written", "Answer"} =>
       m.copy.version <= stored.version

\* So a load returns the newest copy, and the fence keeps the others behind it.
LoadIsNewest ==
  \A m \in msgs :
    /\ m.type = "Loaded" /\ ~ IsFenced(m)
    /\ role[m.to] = "loading" /\ IsCurrent(m.to, m)
    => NoneIsAhead(m.to, m.copy)

\* From then on a client hears of a write only through the owner's cache.
OwnerIsNewest ==
  \A s \in Server :
    Serves(s) /\ known[s].epoch >= fence.epoch => NoneIsAhead(s, cache[s])

Inv ==
  /\ DomainTypeOK /\ FieldTypeOK /\ TypeOK
  /\ EpochsAreUnique /\ OnlyOwnersWork /\ AssignmentsAreIssued
  /\ FenceComesFirst /\ StoreIsNewest /\ LoadIsNewest /\ OwnerIsNewest

LEMMA EpochsAreUnique /\ OnlyOwnersWork /\ AssignmentsAreIssued =>
        OneOwnerPerEpoch
LEMMA StoreIsNewest /\ OwnerIsNewest => AcknowledgedKept

THEOREM Spec /\ History => [](Inv /\ OneOwnerPerEpoch /\ AcknowledgedKept)
=============================================================================
