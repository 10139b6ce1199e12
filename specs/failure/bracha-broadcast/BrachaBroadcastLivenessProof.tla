-------------------- MODULE BrachaBroadcastLivenessProof --------------------
(***************************************************************************)
(* Proof of totality and validity, for any number of nodes and any faulty  *)
(* minority below a third.  Each fair step does one of finitely many       *)
(* things that a correct node does only once.  When none is enabled, the   *)
(* thresholds show that all correct nodes have delivered, or none has.     *)
(***************************************************************************)
EXTENDS BrachaBroadcastProof

\* The steps that the correct nodes have not taken yet.
Undone ==
  <<{p \in Correct : ~ HasDelivered(p)},
    {p \in Correct : ~ ready[p]},
    {p \in Correct : ~ echoed[p]},
    [p \in Correct |-> {q \in Node : \A m \in echoes[p] : m.from # q}],
    [p \in Correct |-> {q \in Node : \A m \in readies[p] : m.from # q}]>>

Hear(p) == \E m \in msgs : m.from \in Correct /\ Receive(p, m)
Act(p)  == \E v \in Value : SendReady(p, v) \/ Deliver(p, v)
Quiet   == \A p \in Correct : ~ ENABLED Hear(p) /\ ~ ENABLED Act(p)

GetsQuiet == []<>Quiet
GetsQuietRank == Undone

-----------------------------------------------------------------------------
\* A node's flags tell what it has sent, and it keeps the two kinds of vote apart.
FlagsAreTrue ==
  \A p \in Correct :
    /\ echoed[p] => \E v \in Value : Msg("Echo", p, v) \in msgs
    /\ ready[p] => \E v \in Value : Msg("Ready", p, v) \in msgs
    /\ HasDelivered(p) => ready[p]

VotesAreSorted ==
  \A p \in Correct : /\ \A m \in echoes[p] : m.type = "Echo"
                     /\ \A m \in readies[p] : m.type = "Ready"

DeliveredHadEnough ==
  \A p \in Correct :
    HasDelivered(p) => ConvincesAll(Count(msgs, "Ready", delivered[p][1]))

IsBroadcast(v) == Sender \in Correct /\ Msg("Initial", Sender, v) \in msgs

OneBroadcast ==
  \A v, w \in Value : IsBroadcast(v) => echoed[Sender] /\ (IsBroadcast(w) => v = w)

\* The number of correct nodes that have sent a vote.
Honest(type, v) == Cardinality({q \in Correct : Msg(type, q, v) \in msgs})

FewLie == \A v \in Value : Count(msgs, "Ready", v) <= Honest("Ready", v) + F

AllReadiesSuffice ==
  \A v \in Value :
    (\A q \in Correct : Msg("Ready", q, v) \in msgs) => ConvincesAll(Honest("Ready", v))

AllEchoesSuffice ==
  \A v \in Value :
    (\A q \in Correct : Msg("Echo", q, v) \in msgs) => IsQuorum(Honest("Echo", v))

LEMMA TypeOK => FewLie /\ AllReadiesSuffice /\ AllEchoesSuffice

-----------------------------------------------------------------------------
\* In a quiet state, every node has counted the correct votes that it needs.
ReadiesAreHeard ==
  Quiet => \A p, q \in Correct, v \in Value :
    ~ HasDelivered(p) /\ Msg("Ready", q, v) \in msgs => Msg("Ready", q, v) \in readies[p]

EchoesAreHeard ==
  Quiet => \A p, q \in Correct, v \in Value :
    ~ ready[p] /\ Msg("Echo", q, v) \in msgs => Msg("Echo", q, v) \in echoes[p]

ReadiesAreCounted ==
  Quiet => \A p \in Correct, v \in Value :
    ~ HasDelivered(p) => Count(readies[p], "Ready", v) >= Honest("Ready", v)

EchoesAreCounted ==
  Quiet => \A p \in Correct, v \in Value :
    ~ ready[p] => Count(echoes[p], "Echo", v) >= Honest("Echo", v)

NoThresholdIsMet ==
  Quiet => \A p \in Correct, v \in Value :
    /\ ~ ready[p] => ~ IsSupported(p, v)
    /\ ~ HasDelivered(p) => ~ MayDeliver(p, v)

LEMMA VotesWereSent /\ VotesAreSorted /\ ReadiesAgree => ReadiesAreHeard
LEMMA VotesWereSent /\ VotesAreSorted /\ EchoesOnce => EchoesAreHeard
LEMMA ReadiesAreHeard => ReadiesAreCounted
LEMMA EchoesAreHeard => EchoesAreCounted
LEMMA TypeOK => NoThresholdIsMet

\* A delivery or a correct broadcast makes all ready, and then all deliver.
DeliverySpreads == Quiet => \A p, q \in Correct : HasDelivered(p) => ready[q]

AllEcho ==
  Quiet => \A q \in Correct, v \in Value : IsBroadcast(v) => Msg("Echo", q, v) \in msgs

BroadcastSpreads == Quiet => \A q \in Correct, v \in Value : IsBroadcast(v) => ready[q]

AllReadyDeliver ==
  Quiet /\ (\A q \in Correct : ready[q]) => \A p \in Correct : HasDelivered(p)

LEMMA ReadiesAreCounted /\ FewLie /\ NoThresholdIsMet /\ DeliveredHadEnough /\ FlagsAreTrue
        => DeliverySpreads
LEMMA FlagsAreTrue /\ EchoesOnce /\ OneBroadcast => AllEcho
LEMMA AllEcho /\ AllEchoesSuffice /\ EchoesAreCounted /\ NoThresholdIsMet => BroadcastSpreads
LEMMA FlagsAreTrue /\ ReadiesAgree /\ AllReadiesSuffice /\ ReadiesAreCounted /\ NoThresholdIsMet
        => AllReadyDeliver

TotalityUses == <<DeliverySpreads, AllReadyDeliver>>
ValidityUses == <<BroadcastSpreads, AllReadyDeliver, Integrity, OneBroadcast>>
GetsQuietUses == <<VotesWereSent>>

THEOREM Spec => /\ [](/\ Inv /\ ReadiesAgree /\ Integrity /\ FlagsAreTrue
                      /\ VotesAreSorted /\ DeliveredHadEnough /\ OneBroadcast)
                /\ GetsQuiet /\ Totality /\ Validity
=============================================================================
