---- MODULE Board ----
\* Choices that are nested, that form a tuple, that differ by branch, and that go with a result.
EXTENDS Naturals
VARIABLE at
Init == at = 0
Jump == \E row \in 0..1 : \E column \in 0..1 : at' = 2 * row + column
Slide == \E <<from, to>> \in {<<0, 1>>, <<1, 3>>} : at = from /\ at' = to
Nudge == \/ \E up \in 1..2 : at + up <= 3 /\ at' = at + up
         \/ \E down \in 1..2 : at >= down /\ at' = at - down
Swap(old) == old = at /\ \E new \in 0..3 : at' = new
Toss == at' \in 0..1
Next == Jump \/ Slide \/ Nudge \/ Toss \/ \E old \in 0..3 : Swap(old)
====
