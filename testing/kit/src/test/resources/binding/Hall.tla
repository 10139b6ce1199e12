---- MODULE Hall ----
\* One action belongs to an instance, and the other stands beside a step that only stutters.
VARIABLE on
Light == INSTANCE Switch
Init == Light!Init
Trip == on' = FALSE
Next == Light!Next \/ (IF on THEN Trip ELSE UNCHANGED on)
====
