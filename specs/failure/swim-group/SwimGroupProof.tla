--------------------------- MODULE SwimGroupProof ---------------------------
(***************************************************************************)
(* Proof of the safety properties of a SWIM group, for any number of       *)
(* members and incarnations. Only a member itself raises its incarnation,  *)
(* and all other lists hold copies of its earlier incarnations. If the     *)
(* numbers of probes suffice, every message with the number of the current *)
(* probe belongs to that probe.                                            *)
(***************************************************************************)
EXTENDS SwimGroupInvariants

\* Every message of a probe carries the probe's identifier.
FieldTypeOK == \A m \in msgs : m.type # "Goodbye" => "id" \in DOMAIN m

\* A member always has an entry for itself, so its incarnation is defined.
OwnEntryTypeOK == \A n \in Member : n \in Known(n)

\* A probe gains one helper at a time, so the number of its helpers is defined.
HelpersTypeOK == \A n \in Member : \A p \in probe[n] : IsFiniteSet(p.helpers)

\* A member never probes itself.
TargetIsOther == \A n \in Member : \A p \in probe[n] : p.target # n

\* A new probe takes a number that no message in flight has. Every reply copies
\* the identifier of the message that it answers.
NumberTellsTarget ==
  \A n \in Member : \A p \in probe[n], m \in OfAsker(n) :
    m.id.number = number[n] => m.id.target = p.target

THEOREM Spec => /\ [](FieldTypeOK /\ TypeOK /\ OwnEntryTypeOK /\ HelpersTypeOK)
                /\ [](TrustsItself /\ StoppedKnowsNothing /\ TargetIsOther)
                /\ [](MessagesAreOnRoute /\ NobodyAhead)
                /\ OnlyUp /\ BelievedForReason

THEOREM Spec /\ NumbersSuffice => []NumberTellsTarget /\ PassedByAnswer

-----------------------------------------------------------------------------
(* The group solves Membership for each of its members. *)

CONSTANT Watched            \* the member that is the subject of Membership

ASSUME Watched \in Member

Watchers == Member \ {Watched}

\* Membership assumes that the observers know the subject from the start, and
\* that they neither stop nor forget it.
AllAreFounders == Founder = Member
WatchersRemember == [][\A o \in Watchers : up'[o] /\ Watched \in Known(o)']_vars

WatchersKnow == \A o \in Watchers : up[o] /\ Watched \in Known(o)

W == INSTANCE Membership WITH
       Observer <- Watchers, up <- up[Watched], incarnation <- Incarnation(Watched),
       view <- [o \in Watchers |-> list[o][Watched]]

\* A message that doubts the present incarnation of a running member has copied
\* the list of an observer, and that observer still has its doubt.
DoubtsAreHeld ==
  \A m \in msgs :
    /\ up[Watched] /\ Watched \in DOMAIN m.gossip
    /\ m.gossip[Watched].incarnation = Incarnation(Watched)
    /\ m.gossip[Watched].status # "alive"
    => W!IsDoubted

\* The safety part of Membership.
MembershipSafety == W!Init /\ [][W!Next]_(W!vars)

THEOREM Spec /\ AllAreFounders /\ WatchersRemember =>
  [](WatchersKnow /\ DoubtsAreHeld) /\ MembershipSafety
=============================================================================
