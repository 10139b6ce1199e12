------------------------- MODULE AntiEntropyLatitude ------------------------
(***************************************************************************)
(* What a log of AntiEntropy may do in addition: a version has any number  *)
(* above that of the version which it replaces, such as a time.            *)
(***************************************************************************)
EXTENDS AntiEntropy

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

StoreAnyNumber(r, k, val) ==
  /\ \E n \in {NumberOf(r, k) + 1} \cup loggedNumbers :
       /\ n > NumberOf(r, k)
       /\ store' = [store EXCEPT ![r] =
                      Newest(@ \cup {[Successor(r, k, val) EXCEPT !.number = n]})]
  /\ InFlight(msgs)

WriteAnyNumber(r, k, v) ==
  /\ WantsToWrite(r, k, v)
  /\ StoreAnyNumber(r, k, {v})

DeleteAnyNumber(r, k) ==
  /\ \E a \in store[r] : a.key = k /\ a.val # {}
  /\ WantsToDelete(r, k)
  /\ StoreAnyNumber(r, k, {})
=============================================================================
