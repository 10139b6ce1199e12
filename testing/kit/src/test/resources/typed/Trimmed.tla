---- MODULE Trimmed ----
\* A disk on which the content of a trimmed block is undefined.
CONSTANT garbage
VARIABLE blocks
Block == {1, 2}
Init == blocks = [b \in Block |-> 0]
Write(b, v) == blocks' = [blocks EXCEPT ![b] = v]
Trim(b) == blocks' = [blocks EXCEPT ![b] = garbage]
Read(b, v) == v = blocks[b] /\ UNCHANGED blocks
Next == \E b \in Block : Trim(b) \/ Read(b, blocks[b]) \/ \E v \in {1, 2} : Write(b, v)
====
