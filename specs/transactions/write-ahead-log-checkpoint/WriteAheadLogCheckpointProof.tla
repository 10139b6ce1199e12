-------------------- MODULE WriteAheadLogCheckpointProof --------------------
(***************************************************************************)
(* Proof that truncation keeps every record that a recovery or a rollback  *)
(* would read, for any number of transactions, keys, checkpoints and       *)
(* crashes. It says nothing about the contents of the pages.               *)
(*                                                                         *)
(* A history variable keeps the transaction table after each record.       *)
(* Analysis starts with a copy that is newer than its position, and yet    *)
(* ends with the table of the last record. Every LSN in a table is later   *)
(* than the checkpoint, or is also in the checkpoint's copy.               *)
(***************************************************************************)
EXTENDS WriteAheadLogCheckpoint

ASSUME IsFiniteSet(Txn) /\ IsFiniteSet(Key)

VARIABLES
  rows,                     \* rows[i]: the transaction table after the record with LSN i
  root,                     \* root[i]: the first update of the transaction of update i, or 0
  current,                  \* the LSNs at which the latest checkpoint was copied and ended
  complete,                 \* these LSNs for the checkpoint of the master record
  saved                     \* the tables of that checkpoint

auxVars == <<rows, root, current, complete, saved>>

RowAt(i, t) == IF i = 0 THEN NoRow ELSE rows[i][t]

AuxInit ==
  /\ rows = <<>> /\ root = <<>> /\ saved = NoTables
  /\ current = [copied |-> 0, ended |-> 0] /\ complete = [copied |-> 0, ended |-> 0]

\* The value of a history variable after this step. A crash shortens it with the log.
Logged(old, entry) ==
  IF phase' = "down" THEN SubSeq(old, 1, synced)
  ELSE IF truncated' = truncated /\ Len(log') > Len(log) THEN Append(old, entry) ELSE old

Enters(stage) == checkpoint'.stage = stage /\ checkpoint.stage # stage

AuxNext ==
  LET r == log'[Len(log) + 1]
  IN  /\ rows' = Logged(rows, tables'.txns)
      /\ root' = Logged(root, IF r.type = "Update" THEN tables'.txns[r.txn].first ELSE 0)
      /\ current' = [copied |-> IF Enters("copied") THEN LastLsn ELSE current.copied,
                     ended  |-> IF Enters("ended") THEN LastLsn + 1 ELSE current.ended]
      /\ complete' = IF master' # master THEN current ELSE complete
      /\ saved' = IF master' # master THEN checkpoint.tables ELSE saved

History == AuxInit /\ [][AuxNext]_<<vars, auxVars>>

\* TypeOK reads these fields.
FieldsTypeOK ==
  \A i \in DOMAIN log :
    /\ log[i].type = "Commit" => "txn" \in DOMAIN log[i]
    /\ log[i].type = "EndCheckpoint" => "tables" \in DOMAIN log[i]

AuxTypeOK ==
  /\ Len(rows) = LastLsn /\ Len(root) = LastLsn /\ saved \in Tables
  /\ \A i \in DOMAIN rows : rows[i] \in [Txn -> Row] /\ root[i] \in 0..i
  /\ 0 <= master /\ master <= complete.copied /\ complete.copied <= complete.ended
  /\ complete.ended <= synced

-----------------------------------------------------------------------------
(* Checkpoints.                                                            *)

PhasesFit ==
  /\ ~ IsUpToDate => synced = LastLsn /\ checkpoint.stage = "none"
  /\ phase = "analysis" => master <= position
  /\ phase = "redo" => truncated <= position
  /\ \A t \in Txn :
       /\ status[t] # "unused" => IsUpToDate
       /\ status[t] \in {"active", "aborting"} => UndoNext(t) > 0

IsEnd(i)      == At(i).type = "EndCheckpoint"
HasRows(T, n) == \A t \in Txn : T.txns[t] = RowAt(n, t)
IsCopied      == checkpoint.stage \in {"copied", "ended"}

CurrentIsLogged ==
  checkpoint.stage # "none" =>
    /\ complete.ended < checkpoint.begin /\ checkpoint.begin \in Kept
    /\ At(checkpoint.begin).type = "BeginCheckpoint"
    /\ \A i \in Kept :
         checkpoint.begin < i /\ IsEnd(i) => checkpoint.stage = "ended" /\ i = current.ended
    /\ IsCopied =>
         /\ current.copied \in checkpoint.begin..LastLsn /\ HasRows(checkpoint.tables, current.copied)
         /\ \A k \in Key : checkpoint.tables.recLsn[k] <= current.copied
    /\ checkpoint.stage = "ended" =>
         /\ current.ended \in current.copied + 1 .. LastLsn /\ IsEnd(current.ended)
         /\ At(current.ended).tables = checkpoint.tables

MasterIsLogged ==
  /\ HasRows(saved, complete.copied) /\ \A k \in Key : saved.recLsn[k] <= complete.copied
  /\ master = 0 => truncated = 0 /\ saved = NoTables
  /\ master > 0 =>
       /\ truncated < master /\ master < complete.ended /\ At(master).type = "BeginCheckpoint"
       /\ IsEnd(complete.ended) /\ At(complete.ended).tables = saved
       /\ \A i \in Kept : master < i /\ i < complete.ended => ~ IsEnd(i)

FirstEndIsComplete ==
  master > 0 => complete.ended \in EndsAfter(master) /\ Min(EndsAfter(master)) = complete.ended

SavedIsRecorded == Saved = saved

OldestIsLeast ==
  /\ OldestNeeded <= master
  /\ \A k \in Key : saved.recLsn[k] > 0 => OldestNeeded <= saved.recLsn[k]
  /\ \A t \in Txn : saved.txns[t].first > 0 => OldestNeeded <= saved.txns[t].first

SavedIsKept ==
  /\ \A k \in Key : saved.recLsn[k] \notin 1..truncated
  /\ \A t \in Txn : saved.txns[t].first \notin 1..truncated

LEMMA MasterIsLogged => FirstEndIsComplete /\ MasterIsComplete
LEMMA MasterIsLogged /\ FirstEndIsComplete => SavedIsRecorded
LEMMA SavedIsRecorded => OldestIsLeast

-----------------------------------------------------------------------------
(* The dirty page table.                                                   *)

\* A page of T became dirty after the LSN n, or was already dirty in the copy S.
Follows(T, S, n) == \A k \in Key : T.recLsn[k] \in 1..n => T.recLsn[k] = S.recLsn[k]

DirtyPagesFollow ==
  /\ Follows(tables, saved, master) /\ \A k \in Key : tables.recLsn[k] <= LastLsn
  /\ IsCopied =>
       /\ Follows(checkpoint.tables, saved, master)
       /\ Follows(tables, checkpoint.tables, checkpoint.begin)

RedoIsKept == RedoLsn(tables) \in truncated + 1 .. synced + 1

LEMMA DirtyPagesFollow /\ SavedIsKept /\ MasterIsLogged => RedoIsKept

-----------------------------------------------------------------------------
(* The transaction table.                                                  *)

RowsFollowRecords ==
  \A i \in Kept, t \in Txn :
    rows[i][t] = IF IsChange(At(i)) /\ At(i).txn = t THEN RowAfter(RowAt(i - 1, t), At(i), i)
                 ELSE IF At(i).type = "Commit" /\ At(i).txn = t THEN NoRow ELSE RowAt(i - 1, t)

RowsNameUpdates ==
  \A i \in DOMAIN rows, t \in Txn :
    LET row == rows[i][t]
    IN  /\ row.undoNext <= i /\ (row.undoNext = 0 <=> row.first = 0)
        /\ row.undoNext > 0 => root[row.undoNext] = row.first

UpdatesAreChained ==
  \A i \in Kept : root[i] > 0 =>
    /\ At(i).type = "Update" /\ At(i).undoNext < i
    /\ At(i).undoNext > 0 => root[At(i).undoNext] = root[i]

\* An open transaction has been in the table ever since its first update.
FirstsStay ==
  \A i, n \in DOMAIN rows, t \in Txn :
    i <= n /\ rows[n][t].first \in 1..i => rows[i][t].first = rows[n][t].first

OpenAreKept ==
  \A n \in DOMAIN rows, t \in Txn : complete.copied <= n => rows[n][t].first \notin 1..truncated

LEMMA FirstsStay /\ SavedIsKept /\ MasterIsLogged => OpenAreKept

\* The table T is right about all that the synced records after LSN n do not say.
IsOnTrack(T, n) ==
  \A t \in Txn :
    LET row == T.txns[t]
        end == RowAt(synced, t)
    IN  /\ row.undoNext = 0 => row.first = 0
        /\ end.first \in 1..n => row.first = end.first
        /\ (\A i \in n..synced : RowAt(i, t).undoNext = end.undoNext) => row.undoNext = end.undoNext

SavedIsOnTrack == IsOnTrack(saved, master)

LEMMA MasterIsLogged /\ RowsNameUpdates /\ FirstsStay => SavedIsOnTrack

AnalysisIsOnTrack == phase = "analysis" => IsOnTrack(tables, position)
TableIsLast       == phase \in {"run", "redo", "undo"} => HasRows(tables, LastLsn)

UndoIsKept ==
  IsUpToDate => \A t \in Txn : UndoNext(t) > 0 =>
    /\ UndoNext(t) \in Kept /\ root[UndoNext(t)] > truncated
    /\ root[UndoNext(t)] = tables.txns[t].first /\ At(UndoNext(t)).type = "Update"

LEMMA TableIsLast /\ RowsNameUpdates /\ UpdatesAreChained /\ OpenAreKept => UndoIsKept

-----------------------------------------------------------------------------
(* Analysis and undo.                                                      *)

FirstChange(k, i) ==
  LET changes == {j \in i..synced : IsChange(At(j)) /\ At(j).key = k}
  IN  IF changes = {} THEN 0 ELSE Min(changes)

NotedRequires(T, i, n) ==
  T \in Tables /\ n = synced /\ i \in truncated + 1 .. synced + 1 /\ IsOnTrack(T, i - 1)
NotedDecreases(T, i, n) == n + 1 - i
NotedEquals(T, i, n) ==
  [txns   |-> [t \in Txn |-> RowAt(n, t)],
   recLsn |-> [k \in Key |-> IF T.recLsn[k] > 0 THEN T.recLsn[k] ELSE FirstChange(k, i)]]

NotedUses == <<FieldsTypeOK, TypeOK, AuxTypeOK, RowsFollowRecords, RowsNameUpdates, FirstsStay>>

ChainRequires(i)  == i = 0 \/ (i \in Kept /\ root[i] > truncated)
ChainDecreases(i) == i
ChainRange(i)     == SUBSET {j \in Kept : At(j).type = "Update"}

ChainUses == <<FieldsTypeOK, TypeOK, AuxTypeOK, UpdatesAreChained>>

LEMMA /\ MasterIsLogged /\ SavedIsRecorded /\ SavedIsKept /\ DirtyPagesFollow /\ SavedIsOnTrack
      /\ RowsFollowRecords /\ RowsNameUpdates /\ UpdatesAreChained /\ FirstsStay /\ OpenAreKept
      /\ UndoIsKept
      => NeededIsKept

Bounds == PhasesFit /\ FirstEndIsComplete /\ SavedIsRecorded /\ OldestIsLeast

NextUses              == <<Bounds, MasterIsLogged, UndoIsKept, RedoIsKept>>
FieldsTypeOKUses      == <<Bounds, UndoIsKept>>
TypeOKUses            == <<Bounds, MasterIsLogged, UndoIsKept, RedoIsKept>>
AuxTypeOKUses         == <<Bounds, CurrentIsLogged, UndoIsKept>>
PhasesFitUses         == <<RedoIsKept, UndoIsKept>>
CurrentIsLoggedUses   == <<Bounds, TableIsLast, DirtyPagesFollow>>
MasterIsLoggedUses    == <<Bounds, CurrentIsLogged>>
SavedIsKeptUses       == <<Bounds, MasterIsLogged, CurrentIsLogged, DirtyPagesFollow, OpenAreKept>>
DirtyPagesFollowUses  == <<Bounds, MasterIsLogged, CurrentIsLogged>>
RowsFollowRecordsUses == <<Bounds, TableIsLast, UndoIsKept>>
RowsNameUpdatesUses   == <<PhasesFit, TableIsLast, UndoIsKept, UpdatesAreChained>>
UpdatesAreChainedUses == <<Bounds, UndoIsKept>>
FirstsStayUses        == <<PhasesFit, TableIsLast>>
AnalysisIsOnTrackUses ==
  <<PhasesFit, SavedIsRecorded, SavedIsOnTrack, MasterIsLogged, RowsFollowRecords, RowsNameUpdates,
    FirstsStay>>
TableIsLastUses       == <<Bounds, AnalysisIsOnTrack, RowsNameUpdates>>

Inductive ==
  /\ FieldsTypeOK /\ TypeOK /\ AuxTypeOK /\ PhasesFit /\ CurrentIsLogged /\ MasterIsLogged
  /\ FirstEndIsComplete /\ SavedIsRecorded /\ OldestIsLeast /\ SavedIsKept
  /\ DirtyPagesFollow /\ RedoIsKept /\ RowsFollowRecords /\ RowsNameUpdates /\ UpdatesAreChained
  /\ FirstsStay /\ OpenAreKept /\ SavedIsOnTrack /\ AnalysisIsOnTrack /\ TableIsLast /\ UndoIsKept

THEOREM Spec /\ History => [](Inductive /\ LogIsAhead /\ MasterIsComplete /\ NeededIsKept)
=============================================================================
