---- MODULE Roster ----
(* A set of numbers, which is also kept in ascending order and in groups. *)
EXTENDS Naturals, Sequences
VARIABLES members, ranking, groups
Id == {1, 2, 16}
Sorted(set) == SelectSeq(<<1, 2, 16>>, LAMBDA id : id \in set)
Init == members = {} /\ ranking = <<>> /\ groups = {}
Enrol(id) ==
  /\ members' = members \cup {id}
  /\ ranking' = Sorted(members')
  /\ groups' = {[all |-> members', ranked |-> ranking']}
Everyone(result) == result = members /\ UNCHANGED <<members, ranking, groups>>
Ranked(result) == result = ranking /\ UNCHANGED <<members, ranking, groups>>
Next == (\E id \in Id : Enrol(id)) \/ Everyone(members) \/ Ranked(ranking)
====
