----------------------- MODULE SessionGuaranteesProof -----------------------
(***************************************************************************)
(* Proof of the four session guarantees, for any number of replicas and    *)
(* clients. A log contains the entries of each replica without gaps, so    *)
(* its vector tells which entries it contains. The token of a request      *)
(* covers every entry that the client has read or written. A replica that  *)
(* serves the request therefore has all these entries.                     *)
(***************************************************************************)
EXTENDS SessionGuaranteesHistory, FiniteSets

VARIABLE causes             \* <<e, d>>: d was in the log when e was created

Created(r) == {e \in log'[r] \ log[r] : e.replica = r}

PastInit == causes = {}
PastNext == causes' = causes \cup UNION {Created(r) \X log[r] : r \in Replica}
Past     == PastInit /\ [][PastNext]_<<historyVars, causes>>

\* Whether P holds for all messages in the channel from n to m.
AllIn(n, m, P(_)) == \A i \in DOMAIN msgs[n][m] : P(msgs[n][m][i])

\* Each kind of channel carries its own types of messages.
ChannelTypeOK ==
  /\ \A c \in Client, r \in Replica :
       /\ AllIn(c, r, LAMBDA m : m.type = "Request")
       /\ AllIn(r, c, LAMBDA m : m.type \in {"Done", "Behind"})
  /\ \A r, s \in Replica : AllIn(r, s, LAMBDA m : m.type = "Update")

\* Whether P holds for every log, and for every copy of a log in an update.
AllLogs(P(_)) ==
  /\ \A r \in Replica : P(log[r])
  /\ \A r, s \in Replica : AllIn(r, s, LAMBDA m : P(m.entries))

\* The logs are finite, so their vectors are defined.
LogTypeOK == AllLogs(LAMBDA entries : IsFiniteSet(entries))

SessionTypeOK ==
  /\ session \in [Client -> Seq([op : {"read", "write"}, entries : SUBSET Entry])]
  /\ causes \subseteq Entry \X Entry

-----------------------------------------------------------------------------
\* An entry is first in the log of the replica that created it.
CreatorsKeepEntries ==
  /\ AllLogs(LAMBDA entries : \A e \in entries : e \in log[e.replica])
  /\ \A c \in Client : \A i \in DOMAIN session[c] :
       \A e \in session[c][i].entries : e \in log[e.replica]

\* A replica gives each new entry a greater number than all its earlier ones,
\* and it always sends its whole log.
LogsAreWhole ==
  AllLogs(LAMBDA entries :
    \A e \in entries : \A d \in log[e.replica] :
      d.replica = e.replica /\ d.number <= e.number => d \in entries)

Count(c, r) == Len(msgs[c][r]) + Len(msgs[r][c])

\* A client sends a request only when it has no other request or response in
\* flight.
ClientsWait ==
  \A c \in Client :
    /\ refused[c] => asked[c] # "nothing"
    /\ \A r \in Replica : Count(c, r) > 0 =>
         /\ Count(c, r) = 1 /\ asked[c] # "nothing" /\ ~ refused[c]
         /\ \A s \in Replica \ {r} : Count(c, s) = 0
         /\ AllIn(c, r, LAMBDA m : m.op = asked[c])

\* A client counts an operation before it sends the request.
RequestsAreCounted ==
  \A c \in Client :
    /\ asked[c] # "nothing" \/ refused[c] => requests[c] > 0
    /\ \A r \in Replica : AllIn(c, r, LAMBDA m : m.request > 0)

RequestsAreCountedUses == <<ClientsWait>>
TypeOKUses             == <<RequestsAreCounted, ClientsWait>>
SessionTypeOKUses      == <<RequestsAreCounted, ClientsWait>>

Counts(vector, e) == e.number <= vector[e.replica]

\* The vector of a response covers its entries, and the client merges this
\* vector into one of its own.
SessionsAreCounted ==
  \A c \in Client : \A i \in DOMAIN session[c] : \A e \in session[c][i].entries :
    \/ Counts(readVector[c], e) \/ Counts(writeVector[c], e)
    \/ \E r \in Replica : Arrives("Done", c, r) /\ Counts(Incoming(c, r).vector, e)

\* A token merges both vectors of the client, and no response is in flight when
\* the client sends it.
TokensCountSessions ==
  \A c \in Client, r \in Replica : msgs[c][r] # <<>> =>
    \A i \in DOMAIN session[c] : \A e \in session[c][i].entries :
      Counts(Incoming(r, c).token, e)

\* A replica that may serve a request has every entry of the client's session.
ServersHaveSessions ==
  \A c \in Client, r \in Replica : msgs[c][r] # <<>> /\ HasCaughtUp(r, c) =>
    \A i \in DOMAIN session[c] : session[c][i].entries \subseteq log[r]

LEMMA CreatorsKeepEntries /\ LogsAreWhole /\ TokensCountSessions => ServersHaveSessions
LEMMA CreatorsKeepEntries /\ LogsAreWhole => NoGaps

-----------------------------------------------------------------------------
\* A read returns a log that has all entries of the session.
ReadsHaveSessions ==
  \A c \in Client : \A i, j \in DOMAIN session[c] :
    j < i /\ session[c][i].op = "read" =>
      session[c][j].entries \subseteq session[c][i].entries

\* A write goes into a log that has all entries of the session.
WritesHaveSessions ==
  \A c \in Client : \A i, j \in DOMAIN session[c] :
    j < i /\ session[c][i].op = "write" =>
      session[c][i].entries \X session[c][j].entries \subseteq causes

\* A new entry has a greater number than all entries of its log.
CausesAreEarlier ==
  \A pair \in causes : pair[1] \in log[pair[1].replica] /\ Before(pair[2], pair[1])

HasCauses(entries) == \A pair \in causes : pair[1] \in entries => pair[2] \in entries

\* A new entry is only in the log that has its causes, and logs are merged as a
\* whole.
LogsHaveCauses == AllLogs(HasCauses)

\* A read returns a log.
ReadsHaveCauses ==
  \A c \in Client : \A i \in DOMAIN session[c] :
    session[c][i].op = "read" => HasCauses(session[c][i].entries)

LEMMA ReadsHaveSessions => ReadYourWrites /\ MonotonicReads
LEMMA WritesHaveSessions /\ CausesAreEarlier /\ ReadsHaveCauses
      => MonotonicWrites /\ WritesFollowReads

Inv ==
  /\ TypeOK /\ ChannelTypeOK /\ LogTypeOK /\ SessionTypeOK /\ ClientsWait
  /\ RequestsAreCounted
  /\ CreatorsKeepEntries /\ LogsAreWhole /\ SessionsAreCounted
  /\ TokensCountSessions /\ ServersHaveSessions /\ ReadsHaveSessions
  /\ WritesHaveSessions /\ CausesAreEarlier /\ LogsHaveCauses /\ ReadsHaveCauses

THEOREM HistorySpec /\ Past =>
  /\ [](Inv /\ NoGaps)
  /\ [](ReadYourWrites /\ MonotonicReads /\ MonotonicWrites /\ WritesFollowReads)
=============================================================================
