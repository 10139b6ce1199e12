------------------------- MODULE DurablePromiseProof ------------------------
(***************************************************************************)
(* A promise settles once, for any number of clients and promises.  The    *)
(* store answers and decides by the projection of a record to the present  *)
(* time.  Time never goes back and a timeout is dated at the deadline, so  *)
(* a settled projection stays the same, whether or not it has been         *)
(* written.                                                                *)
(***************************************************************************)
EXTENDS DurablePromise

IsTrue(p, id) == IsSettled(p) => p = Projected(id)

\* An answer is the projection when it is sent, and a settled one is frozen.
AnswersStayTrue == \A m \in msgs : m.type = "Answer" => IsTrue(m.promise, m.id)

\* A client knows only what an answer has told it.
ClientsCopyAnswers == \A c \in Client, id \in Id : IsTrue(known[c][id], id)

Inv == TypeOK /\ TimeoutWins /\ AnswersStayTrue /\ ClientsCopyAnswers

LEMMA AnswersStayTrue /\ ClientsCopyAnswers => KnownIsTrue

THEOREM Spec => /\ [](Inv /\ KnownIsTrue)
                /\ SettledIsFrozen /\ TermsAreFixed /\ NothingUnasked
                /\ InTimeCounts /\ AnswersAreTrue /\ KnownIsFrozen
                /\ PromiseSpec
=============================================================================
