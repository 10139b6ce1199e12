-------------------------- MODULE ShardHandoffProof -------------------------
(***************************************************************************)
(* No acknowledged write is lost in a move, for any number of servers,     *)
(* clients and moves.  An epoch has one owner.  Its load raises the fence  *)
(* and returns all that was written before, and from then on the store     *)
(* tells nobody else anything new.  Linearizability is left to the models. *)
(***************************************************************************)
EXTENDS ShardHandoffInvariants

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

\* All else only copies assignments.
AssignmentsAreIssued ==
  /\ assigned \in issued /\ fence \in issued
  /\ \A s \in Server : known[s] \in issued
  /\ \A c \in Client : route[c] \in issued
  /\ \A m \in msgs :
       /\ m.type \in {"Assigned", "Fenced", "Moved"} => News(m) \in issued
       /\ m.type \in {"Load", "Access"} => Claim(m) \in issued

Inv ==
  /\ DomainTypeOK /\ FieldTypeOK /\ TypeOK
  /\ EpochsAreUnique /\ OnlyOwnersWork /\ AssignmentsAreIssued
  /\ FenceComesFirst /\ StoreIsNewest /\ LoadIsNewest /\ OwnerIsNewest

LEMMA EpochsAreUnique /\ OnlyOwnersWork /\ AssignmentsAreIssued =>
        OneOwnerPerEpoch
LEMMA StoreIsNewest /\ OwnerIsNewest => AcknowledgedKept

THEOREM Spec /\ History => [](Inv /\ OneOwnerPerEpoch /\ AcknowledgedKept)
=============================================================================
