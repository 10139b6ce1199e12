----------------------- MODULE RaftPreVoteInvariants ------------------------
(***************************************************************************)
(* What pre-vote and check quorum add to RaftInvariants.  These properties *)
(* fail in the step that is wrong, and hold with lost messages, too.       *)
(***************************************************************************)
EXTENDS RaftPreVote, RaftInvariants

-----------------------------------------------------------------------------
\* A pre-vote for a later election could be saved up until there is a leader.
PreVotesAreForNextTerm ==
  /\ \A m \in OfType("RequestPreVote") : m.term <= currentTerm[m.from] + 1
  /\ \A m \in OfType("PreVoteGranted") : m.term <= currentTerm[m.to] + 1

\* A server that has stopped asking counts no late answers.
OnlyAskersCount == \A i \in Server : preVotes[i] # {} => i \in preVotes[i]

\* Being in touch is about the present term.
TouchIsOfThisTerm ==
  \A i \in Server :
    /\ heard[i] => \E j \in Server \ {i} : MayHaveLed(j, currentTerm[i])
    /\ \A j \in contacts[i] : currentTerm[j] >= currentTerm[i]

PreVoteInv == RaftInv /\ PreVotesAreForNextTerm /\ OnlyAskersCount /\ TouchIsOfThisTerm

-----------------------------------------------------------------------------
\* PreVotesWereSent and ContactsAnswered, at the moment of counting.
CountsWhoAnswered(i) ==
  /\ currentTerm'[i] # currentTerm[i] => preVotes'[i] = {}
  /\ \A j \in preVotes'[i] \ (preVotes[i] \cup {i}) :
       [type |-> "PreVoteGranted", term |-> currentTerm[i] + 1, from |-> j, to |-> i] \in msgs
  /\ \A j \in contacts'[i] \ (contacts[i] \cup votesGranted[i]) :
       \E m \in OfType("Appended") \cup OfType("Refused") :
         m.from = j /\ m.to = i /\ m.term = currentTerm[i]

\* Within a term, only time or a crash ends the touch with its leader.
HearsItsLeader(i) ==
  /\ heard'[i] /\ (~ heard[i] \/ currentTerm'[i] # currentTerm[i]) => AppendsTo(i) # {}
  /\ heard[i] /\ ~ heard'[i] => UNCHANGED vars \/ ~ Up(i)' \/ currentTerm'[i] > currentTerm[i]

\* A leader takes a confirmation for support, and a voter judges by the request.
SaysWhatIsSo(m) ==
  /\ Up(m.from)
  /\ m.type = "Appended" => heard'[m.from]
  /\ m.type \in PreVoteMessageType \cup {"Vote"} => ~ Leader(m.from) /\ ~ heard[m.from]
  /\ m.type = "RequestPreVote" => m.lastIndex = LastIndex(m.from) /\ m.lastTerm = LastTerm(m.from)

PreVoteStepsHaveReasons ==
  [][/\ \A i \in Server : CountsWhoAnswered(i) /\ HearsItsLeader(i)
     /\ \A m \in JustSent : SaysWhatIsSo(m)]_preVoteVars
=============================================================================
