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
=============================================================================
