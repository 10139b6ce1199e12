---------------------------- MODULE RaftPromises ----------------------------
(***************************************************************************)
(* Why RaftWire is safe, without messages and tables: terms get leaders    *)
(* and servers confirm entries, in any order that keeps two promises.      *)
(* Index and term identify an entry, so a log is a sequence of terms.      *)
(*                                                                         *)
(* Solves:  a replicated log; RaftWireProof proves it.                     *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, Sequences

CONSTANTS Server, Term, Index

ASSUME Sizes == IsFiniteSet(Server) /\ Term \subseteq Nat /\ Index \subseteq Nat

VARIABLES
  elected,                  \* the terms that have a leader
  found,                    \* found[t]: the log with which it was elected
  voted,                    \* <<j, t>>: j's vote counted for it
  confirmed,                \* <<j, t, n>>: j had its log up to n
  unanimous,                \* <<t, n>>: all servers had its log up to n
  chosen                    \* the committed log

vars == <<elected, found, voted, confirmed, unanimous, chosen>>

Init ==
  /\ elected = {} /\ voted = {} /\ confirmed = {} /\ unanimous = {}
  /\ found = [t \in Term |-> <<>>]
  /\ chosen = <<>>

-----------------------------------------------------------------------------
Quorum == {q \in SUBSET Server : 2 * Cardinality(q) > Cardinality(Server)}

\* After what it found, a leader's log has entries of its own term.
TermAt(t, n) == IF n \in DOMAIN found[t] THEN found[t][n] ELSE t
IsOwn(t, n)  == t \in elected /\ n > Len(found[t])
Prefix(t, n) == [k \in 1..n |-> TermAt(t, k)]

KeptUntil(u, t, n) == \A w \in elected : t < w /\ w < u => TermAt(w, n) = t

UpToDate(l, t, n) == Len(l) > 0 /\ (l[Len(l)] > t \/ (l[Len(l)] = t /\ Len(l) >= n))

\* Until a leader lacks what j confirmed, j votes only for logs that are as new.
VotersCompare ==
  \A <<j, t, n>> \in confirmed, u \in elected :
    <<j, u>> \in voted /\ t < u /\ IsOwn(t, n) /\ KeptUntil(u, t, n) => UpToDate(found[u], t, n)

\* Whoever leads later is one of those who had it.
UnanimousIsKept ==
  \A <<t, n>> \in unanimous, u \in elected : t < u => TermAt(u, n) = TermAt(t, n)

IsCommitted(t, n) ==
  \/ IsOwn(t, n) /\ \E q \in Quorum : \A j \in q : <<j, t, n>> \in confirmed
  \/ t \in elected /\ <<t, n>> \in unanimous

-----------------------------------------------------------------------------
Elect ==
  \E u \in Term \ elected :
    /\ elected' = elected \cup {u}
    /\ \E q \in Quorum : voted' = voted \cup {<<j, u>> : j \in q}
    /\ \E t \in Term : \E n \in {0} \cup {k \in Index : t < u /\ IsOwn(t, k)} :
         found' = [found EXCEPT ![u] = Prefix(t, n)]

\* Some servers, or none, confirm entry n in term t; and perhaps all have it.
Confirm(t, n) ==
  /\ \E some \in SUBSET Server :
       confirmed' = confirmed \cup (some \X {t} \X {k \in Index : k <= n})
  /\ \E more \in SUBSET {<<t, n>>} : unanimous' = unanimous \cup more

Choose(t, n) ==
  \E k \in Index : Len(chosen) < k /\ k <= n /\ IsCommitted(t, n)' /\ chosen' = Prefix(t, k)'

\* One message may show all three.
Next ==
  /\ UNCHANGED <<elected, found, voted>> \/ Elect
  /\ \E t \in elected', n \in Index : Confirm(t, n) /\ (UNCHANGED chosen \/ Choose(t, n))
  /\ VotersCompare' /\ UnanimousIsKept'

Spec == Init /\ [][Next]_vars

RL == INSTANCE ReplicatedLog WITH Entry <- Term

PromisesImplementLog == RL!Spec
=============================================================================
