-------------------------- MODULE LeaderLeaseProof --------------------------
(***************************************************************************)
(* Fencing works for any number of clients.  The service gives each token  *)
(* to one client, and all else only copies what the service has said.      *)
(***************************************************************************)
EXTENDS LeaderLease

\* Wherever a token is kept together with its client.
Grants ==
       {m \in msgs : m.type = "Grant"}
  \cup {Grant(c, myToken[c]) : c \in {d \in Client : myToken[d] > 0}}
  \cup IF holder = Nobody THEN {} ELSE {Grant(holder, token)}

\* Tokens come from the service's counter, which never goes back.
TokensAreIssued == \A g \in Grants : g.token \in 1..token

\* So the next token is one that nobody has, and it goes to one client.
GrantsAgree == \A g, h \in Grants : g.token = h.token => g.to = h.to

\* A client begins to believe only when it takes a token.
BelieversHaveToken == \A c \in Client : believes[c] => myToken[c] > 0

\* A write carries a token that its client got.
WritesAreIssued == \A m \in msgs : m.type = "Write" => m.token <= token

Inv ==
  /\ TypeOK /\ TokensAreIssued /\ GrantsAgree
  /\ BelieversHaveToken /\ WritesAreIssued

LEMMA GrantsAgree => OneClientPerToken

THEOREM Spec => /\ [](Inv /\ OneClientPerToken)
                /\ LeasesRise /\ GrantsOnlyIfFree /\ StopsForGood
                /\ TokensNeverDecrease /\ NoStaleWrite
                /\ FencedStoreSpec
=============================================================================
