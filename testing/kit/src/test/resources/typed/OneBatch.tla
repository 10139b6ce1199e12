---- MODULE OneBatch ----
VARIABLES waiting, done
b == INSTANCE Batch
Init == b!Init
Next == b!Add \/ b!Work
====
