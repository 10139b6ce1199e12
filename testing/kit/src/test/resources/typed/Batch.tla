---- MODULE Batch ----
\* A worker takes the items one at a time, once there are two.
EXTENDS Integers
VARIABLES waiting, done
Init == waiting = 0 /\ done = 0
Add == waiting + done < 2 /\ waiting' = waiting + 1 /\ UNCHANGED done
Work == waiting + done = 2 /\ waiting > 0 /\ waiting' = waiting - 1 /\ done' = done + 1
====
