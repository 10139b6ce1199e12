----------------------------- MODULE Percolator -----------------------------
(***************************************************************************)
(* Optimistic transactions with snapshot isolation, on a store that can    *)
(* change only one row atomically.  A client buffers its writes, locks     *)
(* their rows, and commits by replacing its first lock, the primary, with  *)
(* a version.  Every lock names the primary, so any reader can finish or   *)
(* undo the transaction of a client that has crashed.                      *)
(*                                                                         *)
(* Source: D. Peng and F. Dabek, "Large-scale Incremental Processing Using *)
(* Distributed Transactions and Notifications", OSDI 2010.                 *)
(*                                                                         *)
(* Network: each message arrives once, after any delay and in any order.   *)
(*                                                                         *)
(* Left out: crashes of rows and of the oracle, deletions, scans, garbage  *)
(* collection and notifications.                                           *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Txn,                      \* the clients, each of which runs one transaction
  Key,                      \* the rows, whose initial value is 0
  Value                     \* the values that can be written

ASSUME Value \subseteq Nat

\* A start timestamp identifies a transaction.  The commit timestamp 0 means
\* that it is rolled back.
Lock    == [start : Nat, primary : Key, value : Value]
Version == [start : Nat, commit : Nat, value : Value]

Message ==
       [type : {"GetTime"}, txn : Txn]
  \cup [type : {"Time"}, txn : Txn, time : Nat]
  \cup [type : {"Get"}, txn : Txn, key : Key, start : Nat]
  \cup [type : {"Got"}, txn : Txn, key : Key, value : Value \cup {0}]
  \cup [type : {"Locked", "Prewrite"}, txn : Txn, key : Key, lock : Lock]
  \cup [type : {"Vote"}, txn : Txn, key : Key, granted : BOOLEAN]
  \cup [type : {"Settle", "Outcome"}, txn : Txn, key : Key, start : Nat, commit : Nat]

Ended   == {"committed", "aborted", "crashed"}
Waiting == {"starting", "reading", "blocked", "cleaning", "prewriting", "locking", "stamping", "committing"}

VARIABLES
  clock,                    \* the latest timestamp that the oracle has issued
  lock,                     \* lock[k]: the lock on row k, as a set of at most one
  versions,                 \* versions[k]: the committed versions of row k
  phase,                    \* phase[t]: what client t is doing
  startTs,                  \* startTs[t]: the timestamp of its snapshot, or 0
  reads,                    \* reads[t]: the keys and values that it has read
  writes,                   \* writes[t]: the keys and values that it has buffered
  locked,                   \* locked[t]: the keys that it has locked, the primary first
  blocker,                  \* blocker[t]: the Locked message that holds up its read, if any
  msgs                      \* the messages in flight

rowVars    == <<lock, versions>>
clientVars == <<phase, startTs, reads, writes, locked, blocker>>
vars       == <<clock, rowVars, clientVars, msgs>>

TypeOK ==
  /\ clock \in Nat
  /\ lock \in [Key -> SUBSET Lock]
  /\ versions \in [Key -> SUBSET Version]
  /\ phase \in [Txn -> {"idle", "active"} \cup Waiting \cup Ended]
  /\ startTs \in [Txn -> Nat]
  /\ reads \in [Txn -> SUBSET [key : Key, value : Value \cup {0}]]
  /\ writes \in [Txn -> SUBSET [key : Key, value : Value]]
  /\ locked \in [Txn -> Seq(Key)]
  /\ blocker \in [Txn -> SUBSET Message]
  /\ \A m \in msgs : m \in Message

Init ==
  /\ clock = 0
  /\ lock = [k \in Key |-> {}]
  /\ versions = [k \in Key |-> {}]
  /\ phase = [t \in Txn |-> "idle"]
  /\ startTs = [t \in Txn |-> 0]
  /\ reads = [t \in Txn |-> {}]
  /\ writes = [t \in Txn |-> {}]
  /\ locked = [t \in Txn |-> <<>>]
  /\ blocker = [t \in Txn |-> {}]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

Send(m)        == msgs' = msgs \cup {m}
Reply(m, sent) == msgs' = (msgs \ {m}) \cup sent

GetTime(t)         == [type |-> "GetTime", txn |-> t]
Get(t, k)          == [type |-> "Get", txn |-> t, key |-> k, start |-> startTs[t]]
Settle(t, k, s, c) == [type |-> "Settle", txn |-> t, key |-> k, start |-> s, commit |-> c]
Vote(m, granted)   == [type |-> "Vote", txn |-> m.txn, key |-> m.key, granted |-> granted]
Outcome(m, c)      == [m EXCEPT !.type = "Outcome", !.commit = c]

KeysOf(cells) == {c.key : c \in cells}
LockedKeys(t) == {locked[t][i] : i \in 1..Len(locked[t])}

\* The value of the latest of these versions that was committed before the
\* timestamp s.
ValueAt(all, s) ==
  LET older == {v \in all : v.commit < s} IN
  IF older = {} THEN 0 ELSE (CHOOSE v \in older : \A u \in older : u.commit <= v.commit).value

-----------------------------------------------------------------------------
(* The oracle.                                                             *)

NextTime == clock + 1

\* The oracle issues a timestamp that is greater than all earlier ones.
IssueTime(m) ==
  /\ m.type = "GetTime"
  /\ clock' = NextTime
  /\ Reply(m, {[type |-> "Time", txn |-> m.txn, time |-> NextTime]})
  /\ UNCHANGED <<rowVars, clientVars>>

-----------------------------------------------------------------------------
(* A row.                                                                  *)

IsRequest(k, m, type) == m.type = type /\ m.key = k

\* The locks of transactions that may still commit before the timestamp s.
Blocking(k, s) == {l \in lock[k] : l.start < s}

\* The row returns its value in the reader's snapshot.
ServeRead(k, m) ==
  /\ IsRequest(k, m, "Get")
  /\ Blocking(k, m.start) = {}
  /\ Reply(m, {[type |-> "Got", txn |-> m.txn, key |-> k, value |-> ValueAt(versions[k], m.start)]})
  /\ UNCHANGED <<clock, rowVars, clientVars>>

\* The value in the snapshot is not known yet, so the row returns its lock.
ReportLock(k, m) ==
  /\ IsRequest(k, m, "Get")
  /\ \E l \in Blocking(k, m.start) :
       Reply(m, {[type |-> "Locked", txn |-> m.txn, key |-> k, lock |-> l]})
  /\ UNCHANGED <<clock, rowVars, clientVars>>

MayLock(k, s) == lock[k] = {} /\ \A v \in versions[k] : v.commit < s

\* The row is free and unchanged since the snapshot, so it stores the lock.
GrantLock(k, m) ==
  /\ IsRequest(k, m, "Prewrite")
  /\ MayLock(k, m.lock.start)
  /\ lock' = [lock EXCEPT ![k] = {m.lock}]
  /\ Reply(m, {Vote(m, TRUE)})
  /\ UNCHANGED <<clock, versions, clientVars>>

\* Another transaction has locked or changed the row.
RefuseLock(k, m) ==
  /\ IsRequest(k, m, "Prewrite")
  /\ ~ MayLock(k, m.lock.start)
  /\ Reply(m, {Vote(m, FALSE)})
  /\ UNCHANGED <<clock, rowVars, clientVars>>

LocksOf(k, s) == {l \in lock[k] : l.start = s}

\* The row replaces the lock with a version.  At the primary, this step commits
\* the whole transaction.
CommitLock(k, m) ==
  /\ IsRequest(k, m, "Settle")
  /\ m.commit > 0
  /\ \E l \in LocksOf(k, m.start) :
       versions' = [versions EXCEPT ![k] = @ \cup {[start |-> m.start, commit |-> m.commit, value |-> l.value]}]
  /\ lock' = [lock EXCEPT ![k] = {}]
  /\ Reply(m, {Outcome(m, m.commit)})
  /\ UNCHANGED <<clock, clientVars>>

\* The row erases the lock.  At the primary, this step aborts the whole
\* transaction.
RollBackLock(k, m) ==
  /\ IsRequest(k, m, "Settle")
  /\ m.commit = 0
  /\ LocksOf(k, m.start) # {}
  /\ lock' = [lock EXCEPT ![k] = {}]
  /\ Reply(m, {Outcome(m, 0)})
  /\ UNCHANGED <<clock, versions, clientVars>>

Recorded(k, m) ==
  LET own == {v \in versions[k] : v.start = m.start} IN
  IF own = {} THEN 0 ELSE (CHOOSE v \in own : TRUE).commit

\* The lock is already gone, so the row reports what became of it.
ReportOutcome(k, m) ==
  /\ IsRequest(k, m, "Settle")
  /\ LocksOf(k, m.start) = {}
  /\ Reply(m, {Outcome(m, Recorded(k, m))})
  /\ UNCHANGED <<clock, rowVars, clientVars>>

-----------------------------------------------------------------------------
(* A client that reads.                                                    *)

Move(t, from, to)      == phase[t] = from /\ phase' = [phase EXCEPT ![t] = to]
IsResponse(t, m, type) == m.type = type /\ m.txn = t

\* The client asks for its start timestamp.
Begin(t) ==
  /\ Move(t, "idle", "starting")
  /\ Send(GetTime(t))
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

\* The start timestamp fixes the client's snapshot.
RcvStart(t, m) ==
  /\ IsResponse(t, m, "Time")
  /\ Move(t, "starting", "active")
  /\ startTs' = [startTs EXCEPT ![t] = m.time]
  /\ Reply(m, {})
  /\ UNCHANGED <<clock, rowVars, reads, writes, locked, blocker>>

\* The client asks for a key whose value it does not have yet.
Read(t, k) ==
  /\ k \notin KeysOf(reads[t] \cup writes[t])
  /\ Move(t, "active", "reading")
  /\ Send(Get(t, k))
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

\* The read returns.
RcvValue(t, m) ==
  /\ IsResponse(t, m, "Got")
  /\ Move(t, "reading", "active")
  /\ reads' = [reads EXCEPT ![t] = @ \cup {[key |-> m.key, value |-> m.value]}]
  /\ Reply(m, {})
  /\ UNCHANGED <<clock, rowVars, startTs, writes, locked, blocker>>

\* The read has met a lock.  The client gives its owner time to finish.
RcvLocked(t, m) ==
  /\ IsResponse(t, m, "Locked")
  /\ Move(t, "reading", "blocked")
  /\ blocker' = [blocker EXCEPT ![t] = {m}]
  /\ Reply(m, {})
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked>>

DecidingKey(b) == b.lock.primary

\* The client stops waiting, and tries to roll back the owner's primary.  The
\* owner may still be running.
CleanUp(t) ==
  /\ Move(t, "blocked", "cleaning")
  /\ \E b \in blocker[t] : Send(Settle(t, DecidingKey(b), b.lock.start, 0))
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

\* The client passes the primary's outcome on to the row that it wants to read.
Resolve(t, m) ==
  /\ IsResponse(t, m, "Outcome")
  /\ phase[t] = "cleaning"
  /\ \E b \in blocker[t] : b.key # m.key /\ Reply(m, {Settle(t, b.key, m.start, m.commit)})
  /\ UNCHANGED <<clock, rowVars, clientVars>>

\* The lock is gone, so the client repeats its read.
ReadAgain(t, m) ==
  /\ IsResponse(t, m, "Outcome")
  /\ m.key \in KeysOf(blocker[t])
  /\ Move(t, "cleaning", "reading")
  /\ blocker' = [blocker EXCEPT ![t] = {}]
  /\ Reply(m, {Get(t, m.key)})
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked>>

-----------------------------------------------------------------------------
(* A client that writes.                                                   *)

\* The client buffers a write, which replaces an earlier write to the same key.
Write(t, k, v) ==
  /\ phase[t] = "active"
  /\ writes' = [writes EXCEPT ![t] = {c \in @ : c.key # k} \cup {[key |-> k, value |-> v]}]
  /\ UNCHANGED <<clock, rowVars, phase, startTs, reads, locked, blocker, msgs>>

\* The client asks to lock the next key.  The first key becomes the primary.
Prewrite(t, k) ==
  /\ phase[t] \in {"active", "locking"}
  /\ k \notin LockedKeys(t)
  /\ \E c \in writes[t] :
       /\ c.key = k
       /\ Send([type |-> "Prewrite", txn |-> t, key |-> k,
                lock |-> [start |-> startTs[t], primary |-> Head(Append(locked[t], k)), value |-> c.value]])
  /\ phase' = [phase EXCEPT ![t] = "prewriting"]
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

\* The client has one more lock.
RcvGrant(t, m) ==
  /\ IsResponse(t, m, "Vote")
  /\ m.granted
  /\ Move(t, "prewriting", "locking")
  /\ locked' = [locked EXCEPT ![t] = Append(@, m.key)]
  /\ Reply(m, {})
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, blocker>>

\* A row has refused, so the client aborts and releases any locks that it has.
Abort(t, m) ==
  /\ IsResponse(t, m, "Vote")
  /\ ~ m.granted
  /\ Move(t, "prewriting", "aborted")
  /\ Reply(m, {Settle(t, k, startTs[t], 0) : k \in LockedKeys(t)})
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

HasAllLocks(t) == LockedKeys(t) = KeysOf(writes[t])

\* All keys are locked, so the client asks for its commit timestamp.
AskCommitTime(t) ==
  /\ HasAllLocks(t)
  /\ Move(t, "locking", "stamping")
  /\ Send(GetTime(t))
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

\* The client asks the primary to commit.
CommitPrimary(t, m) ==
  /\ IsResponse(t, m, "Time")
  /\ Move(t, "stamping", "committing")
  /\ Reply(m, {Settle(t, Head(locked[t]), startTs[t], m.time)})
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

\* The client learns the outcome from the primary, and passes it on to the other
\* rows.
Finish(t, m) ==
  /\ IsResponse(t, m, "Outcome")
  \* THEN: The primary has committed, so the client tells any other rows to commit.
  \* ELSE: The primary was rolled back, so the client tells any other rows to roll back.
  /\ Move(t, "committing", IF m.commit > 0 THEN "committed" ELSE "aborted")
  /\ Reply(m, {Settle(t, k, m.start, m.commit) : k \in LockedKeys(t) \ {m.key}})
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker>>

\* The client has ended, so it discards the response.
Discard(t, m) ==
  /\ phase[t] \in Ended
  /\ m.txn = t
  /\ m.type \in {"Time", "Got", "Locked", "Vote", "Outcome"}
  /\ Reply(m, {})
  /\ UNCHANGED <<clock, rowVars, clientVars>>

\* The client stops for ever.  Its variables remain only for the properties.
Crash(t) ==
  /\ phase[t] \notin Ended \cup {"idle"}
  /\ phase' = [phase EXCEPT ![t] = "crashed"]
  /\ UNCHANGED <<clock, rowVars, startTs, reads, writes, locked, blocker, msgs>>

-----------------------------------------------------------------------------
(* The specification.                                                      *)

Receive(m) ==
  \/ IssueTime(m)
  \/ \E k \in Key :
       \/ ServeRead(k, m) \/ ReportLock(k, m) \/ GrantLock(k, m) \/ RefuseLock(k, m)
       \/ CommitLock(k, m) \/ RollBackLock(k, m) \/ ReportOutcome(k, m)
  \/ \E t \in Txn :
       \/ RcvStart(t, m) \/ RcvValue(t, m) \/ RcvLocked(t, m) \/ Resolve(t, m) \/ ReadAgain(t, m)
       \/ RcvGrant(t, m) \/ Abort(t, m) \/ CommitPrimary(t, m) \/ Finish(t, m) \/ Discard(t, m)

Next ==
  \/ \E m \in msgs : Receive(m)
  \/ \E t \in Txn : Begin(t) \/ CleanUp(t) \/ AskCommitTime(t) \/ Crash(t)
  \/ \E t \in Txn, k \in Key : Read(t, k) \/ Prewrite(t, k) \/ \E v \in Value : Write(t, k, v)

\* Messages arrive, a blocked reader's timeout fires, and a client that has
\* begun to commit continues unless it crashes.
Fairness ==
  \A t \in Txn :
    /\ WF_vars(\E m \in msgs : m.txn = t /\ Receive(m))
    /\ WF_vars(CleanUp(t) \/ AskCommitTime(t) \/ (phase[t] = "locking" /\ \E k \in Key : Prewrite(t, k)))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

\* The commit timestamps with which any row has committed t.
CommitTimes(t) == UNION {{v.commit : v \in {u \in versions[k] : u.start = startTs[t]}} : k \in Key}

\* The versions that row k would have if each transaction took effect on all its
\* rows at once.  They are computed from what the clients wrote.
Ideal(k) ==
  UNION {[start : {startTs[t]}, commit : CommitTimes(t), value : {c.value : c \in {d \in writes[t] : d.key = k}}] : t \in Txn}

\* If one write of a transaction is committed, each of its writes is committed
\* with the same timestamp, or has a lock whose primary is.  Rows have no other
\* versions.
Atomicity ==
  /\ \A t \in Txn : \A c, d \in CommitTimes(t) : c = d
  /\ \A k \in Key :
       /\ versions[k] \subseteq Ideal(k)
       /\ \A v \in Ideal(k) \ versions[k] : \E l \in lock[k] :
            /\ l.start = v.start /\ l.value = v.value
            /\ \E u \in versions[l.primary] : u.start = v.start

\* A read returns the latest write with a commit timestamp below the reader's
\* start.  Reads are kept, so no later commit may change that either.
\* The formula does not use ValueAt, so that it notices a mistake there.
SnapshotReads ==
  \A t \in Txn : \A c \in reads[t] :
    LET visible == {v \in Ideal(c.key) : v.commit < startTs[t]} IN
    IF visible = {} THEN c.value = 0
    ELSE \E v \in visible : v.value = c.value /\ \A u \in visible : v.commit >= u.commit

\* Of two committed transactions that write the same key, one has committed
\* before the other started.
NoLostUpdate ==
  \A t, u \in Txn :
    t # u /\ KeysOf(writes[t]) \cap KeysOf(writes[u]) # {} =>
      \A c \in CommitTimes(t), d \in CommitTimes(u) : c < startTs[u] \/ d < startTs[t]

\* The outcome that a client reports is true, and stays true.
OutcomeIsTrue ==
  \A t \in Txn :
    /\ phase[t] = "committed" => CommitTimes(t) # {}
    /\ phase[t] = "aborted" => CommitTimes(t) = {}

\* A client that has committed or aborted leaves no lock behind: a request to
\* settle each remaining one is in flight.
LocksAreReleased ==
  \A t \in Txn, k \in Key :
    phase[t] \in {"committed", "aborted"} /\ (\E l \in lock[k] : l.start = startTs[t]) =>
      \E m \in msgs : IsRequest(k, m, "Settle") /\ m.start = startTs[t]

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* Every begin, read and commit returns unless its own client crashes.
EveryCallReturns == \A t \in Txn : (phase[t] \in Waiting) ~> (phase[t] \notin Waiting)
=============================================================================
