------------------------ MODULE CapRegisterInvariants -----------------------
(***************************************************************************)
(* What the invariants of CapRegisterProof say about the present state,    *)
(* without a history.  A wrong step breaks them long before a client reads *)
(* an old value.                                                           *)
(***************************************************************************)
EXTENDS CapRegister

Has(n, number)    == copy[n].number >= number
IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Node)

\* A node sends its own copy, which only grows, and only to other nodes.
SenderHasCopy ==
  \A n, m \in Node : \A i \in DOMAIN msgs[n][m] :
    n # m /\ Has(n, msgs[n][m][i].copy.number)

\* A reply counts only if it is at least as new as the offer.
HeardHaveOffer ==
  \A n \in Node : \A m \in heard[n] \cup {n} : Has(m, offered[n].number)

\* A reply repeats the round of its question, so a new round has none yet.
RoundsHaveBegun ==
  \A n, m \in Node : \A i \in DOMAIN msgs[n][m] :
    LET sent == msgs[n][m][i]
    IN  sent.round <= IF sent.type = "Ask" THEN round[n] ELSE round[m]

\* A writer stores its version first.  A consistent register has one writer.
WriterHasCopy ==
  \A n \in Node :
    /\ Has(copy[n].writer, copy[n].number)
    /\ ~ Available => copy[n].writer = Home

ClaimsAreTrue ==
  SenderHasCopy /\ HeardHaveOffer /\ RoundsHaveBegun /\ WriterHasCopy

-----------------------------------------------------------------------------
\* A state does not show when a reply was given, so this is about steps.

\* An operation has a new round, and offers at least what its node has.
BeginsAfresh(n) ==
  asked[n] = "nothing" /\ asked'[n] # "nothing" =>
    /\ round'[n] > round[n] /\ heard'[n] \subseteq {n}
    /\ IF asked'[n] = "write" THEN offered'[n].number > copy[n].number
       ELSE offered'[n] = copy[n]

\* Only a reply of this round counts, and its receiver keeps the newer copy.
CountsThisRound(n) ==
  \A m \in heard'[n] \ (heard[n] \cup {n}) :
    /\ Arrives("Reply", n, m) /\ Incoming(n, m).round = round[n]
    /\ copy'[n].number >= Incoming(n, m).copy.number

\* A phase of a consistent register ends with a majority, and a read goes on
\* with the newest version that it was told.
EndsWithMajority(n) ==
  ~ Available /\ asked[n] \notin {"nothing", asked'[n]} =>
    /\ IsMajority(heard[n])
    /\ asked[n] = "read" => offered'[n] = copy[n]
    /\ asked'[n] = "nothing" => \A m \in heard[n] : Has(m, Returned(n).number)

AnswersAreFresh ==
  [][\A n \in Node :
       BeginsAfresh(n) /\ CountsThisRound(n) /\ EndsWithMajority(n)]_vars
=============================================================================
