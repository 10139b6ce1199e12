---------------------- MODULE ShardMigrationInvariants ----------------------
(***************************************************************************)
(* Why ShardMigration is safe: what each role and each message says about  *)
(* the other side.  A mistake breaks these invariants when it is made, and *)
(* not only at the cut-over.                                               *)
(***************************************************************************)
EXTENDS ShardMigration

InFlight(types)   == {m \in msgs : m.type \in types}
IsIn(s, e, roles) == epoch[s] = e /\ role[s] \in roles

\* The holder has the newest epoch, so its next one is new.  If it does not
\* know the decision yet, the donor still does.
HolderIsAhead ==
  /\ \A s \in Store : known[s].epoch <= epoch[s] /\ epoch[s] <= epoch[Holder]
  /\ IF role[Holder] \in Owning THEN known[Holder] = Latest
     ELSE IsIn(Holder, Latest.epoch, {"prepared"}) /\ IsIn(peer[Holder], Latest.epoch, {"released"})

\* An epoch belongs to two stores, and the sender of a message has been in it.
EpochsArePairs ==
  /\ \A r, s \in Store : r # s /\ epoch[r] = epoch[s] /\ epoch[s] > 0 => peer[r] = s
  /\ \A m \in msgs \ InFlight({"Request", "Answer", "Moved"}) :
       m.epoch <= epoch[m.from] /\ (m.epoch = epoch[m.from] => m.to = peer[m.from])

\* A vote binds until the donor has left; a decision and a refusal are final.
MessagesBind ==
  /\ \A m \in InFlight({"Prepared"}) :
       IsIn(m.to, m.epoch, Donating) => IsIn(m.from, m.epoch, {"prepared"})
  /\ \A m \in InFlight({"Commit", "Done"}) : m.epoch <= known[m.from].epoch
  /\ \A m \in InFlight({"Refused"}) :
       ~ IsIn(m.from, m.epoch, Donating \cup Receiving \cup {"released"})

SidesAgree == HolderIsAhead /\ EpochsArePairs /\ MessagesBind

-----------------------------------------------------------------------------
\* A version names one value, and the shard has the newest.
IsOfShard(k, item) == item.version < Shard.data[k].version \/ item = Shard.data[k]

CopiesAreOfShard ==
  /\ \A s \in Store, k \in Key : IsOfShard(k, data[s][k])
  /\ \A m \in InFlight({"Copy"}) : IsOfShard(m.key, m.item)

\* A recipient that is still there has what it has confirmed.
ConfirmedIsHeld ==
  \A m \in InFlight({"Copied"}) :
    IsIn(m.from, m.epoch, Receiving) => m.version <= data[m.from][m.key].version

\* The donor knows each key in which the recipient, or a copy, may be behind.
DifferencesAreTracked ==
  \A s \in Store :
    IF role[s] \notin Donating THEN uncopied[s] = {} /\ dirty[s] = {}
    ELSE /\ up[s]
         /\ role[s] = "frozen" => uncopied[s] = {}
         /\ \A k \in Key \ (uncopied[s] \cup dirty[s]) :
              /\ epoch[peer[s]] = epoch[s]
              /\ role[peer[s]] \in Receiving => data[peer[s]][k] = data[s][k]
         /\ \A m \in InFlight({"Copy"}) :
              m.epoch = epoch[s] /\ m.key \in uncopied[s] \ dirty[s] => m.item = data[s][m.key]

\* From the request for the vote on, nothing changes at the donor.
VoteIsOnAll ==
  \A s \in {r \in Store : role[r] \in Donating} :
    LET IsFinal(numbers) == role[s] = "frozen" /\ dirty[s] = {} /\ numbers = applied[s]
    IN  /\ \A m \in InFlight({"Prepare"}) : m.epoch = epoch[s] => IsFinal(m.applied)
        /\ IsIn(peer[s], epoch[s], {"prepared"}) => IsFinal(applied[peer[s]])

\* A request can still take effect only while its client waits for it.
RequestsAreOpen ==
  \A m \in InFlight({"Request"}) :
    IF m.number = number[m.from] /\ asked[m.from] # {} THEN m.op \in asked[m.from]
    ELSE m.number <= IF m.op.kind = "put" THEN Shard.applied[m.from] ELSE number[m.from]

DataIsAccountedFor ==
  CopiesAreOfShard /\ ConfirmedIsHeld /\ DifferencesAreTracked /\ VoteIsOnAll /\ RequestsAreOpen
=============================================================================
