---------------------- MODULE FailureClassesInvariants ----------------------
(***************************************************************************)
(* What the answers and the copy of FailureClasses stand for.  A wrong     *)
(* step breaks one of these at once, before the client hears of it.        *)
(***************************************************************************)
EXTENDS FailureClasses

AnswersIn(bag) == {m \in BagToSet(bag) : m.type = "Answer"}

\* With a detector, a wrong answer does not even leave the server.
Inv == Detect => \A m \in AnswersIn(msgs) : m.right

\* An answer is as good as the copy from which it was read.
AnswerShowsCopy ==
  \A m \in AnswersIn(msgs') \ AnswersIn(msgs) :
    pending /\ copy = IF m.right THEN "good" ELSE "bad"

\* The client cannot tell right from wrong, and has no other source.
LatestWasHeard ==
  IF waiting /\ ~ waiting'
  THEN \E m \in AnswersIn(msgs) : latest' = IF m.right THEN "right" ELSE "wrong"
  ELSE latest' = latest

\* Serving leaves the copy alone, and only a corrector makes it better.
CopyChangesAlone ==
  copy' # copy => /\ UNCHANGED <<clientVars, pending, msgs>>
                  /\ copy' = "good" => Correct
                  /\ copy' = "bad" => copy = "good"

StepsHaveCauses == [][AnswerShowsCopy /\ LatestWasHeard /\ CopyChangesAlone]_vars
=============================================================================
