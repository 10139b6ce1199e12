---- MODULE Groups ----
VARIABLE members
Init == members = <<>>
Join(m) == members' = [g \in {"g"} |-> {m} \cup (IF g \in DOMAIN members THEN members[g] ELSE {})]
Next == \E m \in {1, 2} : Join(m)
====
