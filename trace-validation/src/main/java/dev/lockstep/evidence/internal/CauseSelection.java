package dev.lockstep.evidence.internal;

import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.evidence.internal.Causes.Role;
import dev.lockstep.evidence.internal.LastWriters.Write;
import dev.lockstep.search.internal.Node;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.sessions.PreciseReads;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Read;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.reason.Stop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Selects the {@link Causes} of a rejection from a behaviour. The last change of each part that the
 * reason reads is preferred to the earlier changes of any part. Among changes of equal rank, later
 * ones are preferred.
 */
final class CauseSelection {

  private static final int MAX_DIRECT = 12;
  private static final int MAX_INDIRECT = 4;
  private static final int MAX_CONTEXT = 2;

  /** The maximum number of steps that are listed for one set or function. */
  private static final int MAX_WRITERS = 5;

  /** The maximum number of direct causes whose own reads are followed. */
  private static final int MAX_FOLLOWED = 3;

  /** The number of steps before a direct cause that are searched for indirect ones. */
  private static final int INDIRECT_WINDOW = 2000;

  /** The maximum number of changes that are listed for one step. */
  private static final int MAX_CHANGES = 3;

  private static final Comparator<Write> BEST_FIRST =
      Comparator.comparingInt(Write::rank)
          .thenComparing(Write::position, Comparator.reverseOrder());

  private final Spec spec;
  private final RejectedBehaviour behaviour;
  private final List<Node.Taken> steps;
  private final Stop stop;
  private final LastWriters writers;
  private final NavigableMap<Integer, Causes.Step> selected = new TreeMap<>();

  CauseSelection(Spec spec, RejectedBehaviour behaviour, Stop stop, Duration time) {
    this.spec = spec;
    this.behaviour = behaviour;
    this.steps = behaviour.steps();
    this.stop = stop;
    this.writers = new LastWriters(steps, time);
  }

  Causes select() throws SpecException {
    List<Integer> direct =
        add(
            Role.DIRECT,
            writers.of(behaviour.obstacles(), 1, steps.size(), MAX_WRITERS),
            MAX_DIRECT);
    boolean complete =
        !writers.timedOut() && (!writers.reachedStart() || behaviour.isComplete(spec, stop));
    if (!direct.isEmpty()) {
      int first = selected.firstKey();
      addIndirect(direct.subList(0, Math.min(direct.size(), MAX_FOLLOWED)));
      addContext(first);
    }
    return new Causes(List.copyOf(selected.values()), complete);
  }

  /** Selects the steps of the best writes, and returns their positions, beginning with the best. */
  private List<Integer> add(Role role, List<Write> writes, int limit) {
    List<Write> ranked = writes.stream().sorted(BEST_FIRST).toList();
    List<Integer> positions =
        ranked.stream()
            .map(Write::position)
            .filter(position -> !selected.containsKey(position))
            .filter(position -> steps.get(position).call().isPresent())
            .distinct()
            .limit(limit)
            .toList();
    for (int position : positions) {
      select(
          position,
          role,
          ranked.stream()
              .filter(write -> write.position() == position)
              .map(Write::fact)
              .distinct()
              .limit(MAX_CHANGES)
              .toList());
    }
    return positions;
  }

  private void select(int position, Role role, List<Fact> changes) {
    Node.Taken step = steps.get(position);
    selected.put(position, new Causes.Step(role, step.call().orElseThrow(), step.event(), changes));
  }

  private void addIndirect(List<Integer> readers) throws SpecException {
    List<Write> writes = new ArrayList<>();
    for (int reader : readers) {
      if (writers.timedOut()) {
        break;
      }
      Node.Taken step = steps.get(reader);
      List<Read> reads =
          PreciseReads.ofStep(
              spec.reads(), steps.get(reader - 1).state(), step.call().orElseThrow(), step.state());
      int from = Math.max(1, reader - INDIRECT_WINDOW);
      writes.addAll(writers.of(ObstacleFinder.toObstacles(reads), from, reader, 1));
    }
    add(Role.INDIRECT, writes, MAX_INDIRECT);
  }

  /**
   * Selects the last steps of the actions that the rejected process took most rarely after the
   * position {@code first}. An action is skipped if a selected step of this process shows it.
   */
  private void addContext(int first) {
    Roles roles = Roles.of(Optional.empty(), spec, stop.path().orElseThrow().start().values());
    Optional<ActionCall> rejected = rejectedCall();
    Optional<String> lane = rejected.flatMap(call -> process(roles, call));
    Optional<String> node = stop.event().node();
    Map<String, List<Integer>> byAction = new HashMap<>();
    for (int position = first; position < steps.size(); position++) {
      Node.Taken step = steps.get(position);
      boolean isOwn =
          (node.isPresent() && node.equals(step.event().flatMap(TraceEvent::node)))
              || (lane.isPresent()
                  && lane.equals(step.call().flatMap(call -> process(roles, call))));
      if (isOwn && step.event().isPresent() && step.call().isPresent()) {
        byAction.computeIfAbsent(step.call().get().name(), name -> new ArrayList<>()).add(position);
      }
    }
    rejected.ifPresent(call -> byAction.remove(call.name()));
    byAction.values().stream()
        .filter(positions -> positions.stream().noneMatch(selected::containsKey))
        .sorted(
            Comparator.<List<Integer>>comparingInt(List::size)
                .thenComparing(List::getLast, Comparator.reverseOrder()))
        .limit(MAX_CONTEXT)
        .toList()
        .forEach(positions -> select(positions.getLast(), Role.CONTEXT, List.of()));
  }

  /** Returns the process that takes a step. By convention, this is the first argument. */
  private static Optional<String> process(Roles roles, ActionCall call) {
    return roles.lane(call).or(() -> call.arguments().stream().findFirst().map(Roles::word));
  }

  private Optional<ActionCall> rejectedCall() {
    return switch (stop.reason()) {
      case Reason.NotEnabled step ->
          step.conjuncts().stream().findFirst().map(Reason.FalseConjunct::instance);
      case Reason.ValuesDiffer values -> values.nearest();
      case Reason.InvariantBroken ignored -> steps.getLast().call();
      default -> Optional.empty();
    };
  }
}
