package dev.lockstep.history.linearizability;

import dev.lockstep.history.Operation;
import dev.lockstep.history.Value;
import dev.lockstep.history.model.SequentialObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations of one object, and the search for their order. */
final class Partition<S> {

  /** A search is hard when it has cost this much for each operation. */
  private static final long HARD = 16;

  private static final long SLICE = 50_000;

  private final Value key;
  private final SequentialObject<S> object;
  private final List<Operation> operations;
  private final DirectCheck first;
  private final DirectCheck later;
  private boolean hard;
  private @Nullable OrderSearch<S> search;
  private OrderSearch.Answer answer = OrderSearch.Answer.OPEN;
  private int size;
  private DirectCheck.@Nullable Conflict conflict;

  /**
   * Creates a partition.
   *
   * @param operations those that did not fail, in the order of their invocations
   * @param first is asked before the search
   * @param later is asked once, when the search turns out to be hard
   */
  Partition(
      Value key,
      SequentialObject<S> object,
      List<Operation> operations,
      DirectCheck first,
      DirectCheck later) {
    this.key = key;
    this.object = object;
    this.operations = operations;
    this.first = first;
    this.later = later;
  }

  Value key() {
    return key;
  }

  int length() {
    return operations.size();
  }

  /** Returns how many configurations are kept, or were. */
  int size() {
    return size;
  }

  OrderSearch.Answer answer() {
    return answer;
  }

  /** Returns after how many steps the budget is looked at. Those of an own model may be slow. */
  long slice() {
    return object instanceof OwnObject ? 1 : SLICE;
  }

  /** Goes on searching, if that is not finished; forgets what is no longer needed. */
  void run(long steps) {
    if (answer == OrderSearch.Answer.OPEN && search == null) {
      ask(first);
    }
    if (answer != OrderSearch.Answer.OPEN) {
      return;
    }
    OrderSearch<S> running = search();
    answer = running.run(steps);
    size = running.size();
    if (answer == OrderSearch.Answer.OPEN
        && !hard
        && running.steps() * running.costOfStep() > HARD * length()) {
      ask(later);
      hard = true;
    }
    if (answer == OrderSearch.Answer.FOUND || conflict != null) {
      search = null;
    }
  }

  private void ask(DirectCheck check) {
    DirectCheck.Result result = check.check(operations);
    if (result instanceof DirectCheck.Order order) {
      Replay.of(object, operations, order.operations());
      answer = OrderSearch.Answer.FOUND;
    } else if (result instanceof DirectCheck.Conflict found) {
      conflict = found;
      answer = OrderSearch.Answer.NONE;
    }
  }

  private OrderSearch<S> search() {
    OrderSearch<S> running = search;
    if (running == null && !(object instanceof OwnObject)) {
      // The steps of an own model may be slow, so they are only taken where the clock is watched.
      running = OrderSearch.easy(object, operations);
    }
    if (running == null) {
      running =
          new OrderSearch<>(
              object,
              object.withoutUnseen(operations),
              operation -> !operation.isPending(),
              object.initialStates(),
              true);
      search = running;
    }
    return running;
  }

  /** Returns why there is no order, once that is the answer. */
  Explanation.Found failure(long deadline) {
    Explanation<S> explanation = new Explanation<>(key, object, operations, deadline);
    DirectCheck.Conflict found = conflict;
    if (found == null) {
      return explanation.ofSearch(search());
    }
    return explanation
        .ofShortSearch()
        .orElseGet(() -> hard ? explanation.ofAnswer(found) : explanation.ofPrefixes(found, first));
  }
}
