---- MODULE Jar ----
EXTENDS Integers
VARIABLE coins
Init == coins = 0
Add == coins < 2 /\ coins' = coins + 1
Take == coins > 0 /\ coins' = coins - 1
Clear == coins' = 0
Count(n) == n = coins /\ UNCHANGED coins
Next == Add \/ Take \/ Clear \/ Count(coins)
====
