---- MODULE Job ----
\* Only Work needs a method: the configuration disables two actions, and two others only stutter.
EXTENDS Naturals
CONSTANTS MayPause, MaxUndos
VARIABLES done, undos
vars == <<done, undos>>
Init == done = 0 /\ undos = 0
Work == done < 2 /\ done' = done + 1 /\ UNCHANGED undos
Pause == MayPause /\ done' = 0 /\ UNCHANGED undos
Undo == undos < MaxUndos /\ done > 0 /\ done' = done - 1 /\ undos' = undos + 1
Terminating == done = 2 /\ UNCHANGED vars
Next == Work \/ Pause \/ Undo \/ Terminating \/ (done = 1 /\ UNCHANGED vars)
====
