package dev.lockstep.transactions.writeaheadlogcheckpoint;

import dev.lockstep.core.Action;
import dev.lockstep.core.NoMessage;
import dev.lockstep.core.Step;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The next state while one action makes it. What the action does not assign is unchanged. */
final class Draft {
  Log log;
  int master;
  final Map<Key, Page> page;
  final Set<Key> torn;
  final Map<Key, Page> buffer;
  Tables tables;
  final Map<Txn, State.Status> status;
  final Map<Key, Txn> holder;
  Checkpoint checkpoint;
  State.Phase phase;
  int position;

  Draft(State state) {
    log = state.log();
    master = state.master();
    page = new TreeMap<>(state.page());
    torn = new TreeSet<>(state.torn());
    buffer = new TreeMap<>(state.buffer());
    tables = state.tables();
    status = new TreeMap<>(state.status());
    holder = new TreeMap<>(state.holder());
    checkpoint = state.checkpoint();
    phase = state.phase();
    position = state.position();
  }

  /** Logs a record, and applies it to the tables and to its page. */
  void append(LogRecord record) {
    log = log.append(record);
    tables = tables.note(record, log.lastLsn());
    if (record instanceof LogRecord.Change change) {
      apply(change, log.lastLsn());
    }
  }

  void apply(LogRecord.Change change, int lsn) {
    buffer.put(change.key(), Maps.at(buffer, change.key()).apply(change, lsn));
  }

  void release(Txn txn) {
    status.put(txn, State.Status.UNUSED);
    holder.values().removeIf(txn::equals);
  }

  Step<State, NoMessage> step(String action, Object... arguments) {
    return new Step<>(
        Action.of(action, arguments),
        new State(
            log, master, page, torn, buffer, tables, status, holder, checkpoint, phase, position),
        List.of());
  }
}
