---- MODULE Edits ----
\* Saving a page outdates the drafts of the other users.
EXTENDS Naturals
VARIABLES drafts, outdated
Init == drafts = {} /\ outdated = {}
Edit(u) == u \notin drafts /\ drafts' = drafts \cup {u} /\ UNCHANGED outdated
Save(u) == u \in drafts \ outdated /\ drafts' = drafts \ {u} /\ outdated' = drafts'
Discard(user) == user \in outdated /\ drafts' = drafts \ {user} /\ outdated' = outdated \ {user}
Next == \E u \in 1..2 : Edit(u) \/ Save(u) \/ Discard(u)
====
