----------------------- MODULE SlidingWindowInvariants ----------------------
(***************************************************************************)
(* The invariant of the proof, and what makes an acknowledgement true.  A  *)
(* false one loses a message, which only liveness would show otherwise.    *)
(***************************************************************************)
EXTENDS SlidingWindowProof

HasArrived(n) == n \in 1 .. delivered \/ \E m \in early : m.number = n

\* The receiver acknowledges only what it keeps until it is delivered.
AcksAreTrue == \A m \in msgs : m.type = "Ack" => HasArrived(m.number)

\* The sender gives up its copy only for such an acknowledgement.
SomebodyHasEach == \A n \in 1 .. accepted : n \in open \/ HasArrived(n)

NothingIsDropped == AcksAreTrue /\ SomebodyHasEach

=============================================================================
