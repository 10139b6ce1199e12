package dev.lockstep.simulation.internal;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.result.Strictness;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.history.internal.check.HistoryRequest;
import dev.lockstep.history.internal.check.HistoryResult;
import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import dev.lockstep.history.model.Model;
import dev.lockstep.history.session.Guarantee;
import dev.lockstep.history.session.VersionOrder;
import dev.lockstep.history.transaction.IsolationLevel;
import dev.lockstep.history.transaction.Items;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes the clients of a simulated protocol: which events they see, and which consistency model
 * the protocol guarantees to them. Every object is initially nil or empty.
 *
 * <p>Instances are immutable and thread-safe.
 *
 * @param <M> the message type
 */
public final class Clients<M> {

  /**
   * Maps a step of the cluster to the events that clients see.
   *
   * @param <M> the message type
   */
  @FunctionalInterface
  public interface View<M> {

    /** Returns the client events of a step, in order. Most steps have none. */
    List<ClientEvent> of(World<M> before, Transition<M> step);
  }

  private interface HistoryCheck {
    Optional<String> broken(History history) throws HistoryException, InterruptedException;
  }

  private final View<M> view;
  private final String options;
  private final HistoryCheck judge;

  private Clients(View<M> view, String options, HistoryCheck judge) {
    this.view = view;
    this.options = options;
    this.judge = judge;
  }

  /** Returns clients to which the protocol guarantees a linearizable object. */
  public static <M> Clients<M> linearizable(Model model, View<M> view) {
    HistoryRequest request = HistoryRequest.linearizability(model).threads(1).build();
    return new Clients<>(
        view,
        "--model " + model.word(),
        history -> violated("linearizability", request.check(history)));
  }

  /**
   * Returns clients to which the protocol gives session guarantees. No value may be written twice
   * to the same key.
   *
   * @param guarantees at least one guarantee
   * @param versions how the order of versions can be inferred from their values
   */
  public static <M> Clients<M> inSessions(
      Set<Guarantee> guarantees, VersionOrder versions, View<M> view) {
    HistoryRequest request = HistoryRequest.sessions(guarantees, versions).build();
    return new Clients<>(
        view,
        "--model sessions --guarantees "
            + guarantees.stream().sorted().map(Guarantee::option).collect(Collectors.joining(","))
            + (versions == VersionOrder.ANY
                ? ""
                : " --version-order " + versions.name().toLowerCase(Locale.ROOT)),
        history ->
            request.check(history).sessionFailures().stream()
                .findFirst()
                .map(
                    failure ->
                        failure.guarantees().stream()
                            .sorted()
                            .map(Guarantee::words)
                            .collect(Collectors.joining(" or "))));
  }

  /**
   * Returns clients whose transactions read lists and append to them, and to which the protocol
   * guarantees an isolation level. No value may be appended twice to the same key.
   */
  public static <M> Clients<M> isolated(IsolationLevel level, View<M> view) {
    HistoryRequest request = HistoryRequest.isolation(Items.LISTS, level, List.of()).build();
    return new Clients<>(
        view,
        "--model list-append --consistency " + level.word(),
        history -> violated(level.word(), request.check(history)));
  }

  /**
   * Returns clients of a model to which the protocol guarantees nothing that a history could
   * refute.
   */
  public static <M> Clients<M> withoutPromise(Model model, View<M> view) {
    return new Clients<>(view, "--model " + model.word(), history -> Optional.empty());
  }

  /**
   * Returns the options with which {@code lockstep history} checks the history of these clients.
   */
  public String options() {
    return options;
  }

  /**
   * Returns the guarantee that a history violates, if there is one.
   *
   * @throws HistoryException if the history does not fit the model
   * @throws IllegalStateException if the search for an order runs out of its budget, or if the
   *     result is in doubt for another reason than that no read completed
   */
  public Optional<String> broken(History history) throws HistoryException, InterruptedException {
    return judge.broken(history);
  }

  View<M> view() {
    return view;
  }

  private static Optional<String> violated(String guarantee, HistoryResult result) {
    Assessment assessment = result.assessment();
    return switch (assessment.verdict()) {
      case HOLDS -> Optional.empty();
      case VIOLATED -> Optional.of(guarantee);
      case INCONCLUSIVE -> {
        // A run in which no read completes shows nothing, but it is only one of many random runs.
        List<String> doubts =
            assessment.warnings().stream()
                .filter(Strictness.DEFAULT::rejects)
                .filter(doubt -> !doubt.is(ResultCode.NOTHING_OBSERVED))
                .map(Diagnostic::tagged)
                .toList();
        if (assessment.isWithheld() && doubts.isEmpty()) {
          yield Optional.empty();
        }
        throw new IllegalStateException(
            "the history of "
                + result.name()
                + (assessment.isWithheld()
                    ? " cannot be judged: " + String.join("; ", doubts)
                    : " is too hard to judge: simulate fewer clients"));
      }
    };
  }
}
