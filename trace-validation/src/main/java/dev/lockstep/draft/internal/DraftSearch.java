package dev.lockstep.draft.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.json.JsonNodes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Revises a draft until the spec accepts the sample. At each rejected event, it takes the change
 * that gets further and gives up the least.
 *
 * <p>Such a search could explain any bug away, so it has three limits. It does not weaken a rule
 * that several events have confirmed, it keeps at least half of the steps, and it marks each change
 * with the line that would otherwise show a bug.
 */
final class DraftSearch {

  /** A draft with the result of its trial. */
  record Tried(ObjectNode draft, Trial trial, int dropped) {}

  /** The line and the name of an event of the sample. */
  record Event(int line, String name) {}

  private record Candidate(Revisions.Revision revision, ObjectNode draft, Trial trial) {}

  private static final int CONFIRMING_EVENTS = 5;
  private static final int MAX_TRIALS = 300;
  private static final Duration MAX_TIME = Duration.ofMinutes(1);

  private final LogShape log;
  private final SpecShape spec;
  private final List<Event> events;
  private final Function<ObjectNode, Trial> validator;
  private final long deadlineNanos = System.nanoTime() + MAX_TIME.toNanos();
  private int trials;

  DraftSearch(
      LogShape log, SpecShape spec, List<Event> events, Function<ObjectNode, Trial> validator) {
    this.log = log;
    this.spec = spec;
    this.events = events;
    this.validator = validator;
  }

  /** Returns an accepted draft, or else the furthest one. */
  Tried run(Tried first) {
    Tried current = first;

    while (!current.trial().holds()) {
      Candidate next = best(current).orElse(null);
      if (next == null) {
        break;
      }
      boolean drops = next.revision().loss() != Revisions.Loss.NONE;
      ObjectNode rule =
          JsonNodes.withObject(
              JsonNodes.withObject(next.draft(), "actions"), next.revision().event());
      rule.put(
          Draft.GUESS,
          "%s; %s: %s (otherwise line %d is rejected, which may show a bug)"
              .formatted(
                  rule.path(Draft.GUESS).asText(),
                  drops ? "DROPPED" : "REVISED",
                  next.revision().description(),
                  current.trial().line()));
      current = new Tried(next.draft(), next.trial(), current.dropped() + (drops ? 1 : 0));
    }
    return current;
  }

  private Optional<Candidate> best(Tried current) {
    int line = current.trial().line();
    Function<String, Revisions> ofEvent =
        name -> new Revisions(log, spec, current.draft(), name, current.trial());
    List<Revisions.Revision> revisions =
        Stream.concat(
                names(at -> at == line).map(ofEvent).map(Revisions::all),
                names(at -> at < line).map(ofEvent).map(Revisions::ofSkippedEvent))
            .flatMap(List::stream)
            .filter(
                revision ->
                    revision.loss() == Revisions.Loss.NONE || !isConfirmed(revision, current))
            .sorted(Comparator.comparing(Revisions.Revision::loss))
            .toList();
    Candidate best = null;
    for (Revisions.Revision revision : revisions) {
      if ((best != null && (best.trial().holds() || best.revision().loss() != revision.loss()))
          || trials >= MAX_TRIALS
          || System.nanoTime() - deadlineNanos > 0) {
        break;
      }
      ObjectNode draft = current.draft().deepCopy();
      revision.change().accept(draft);
      if (!draft.equals(current.draft())
          && steps(draft) >= Math.min(steps(current.draft()), (events.size() + 1) / 2)) {
        trials++;
        Trial trial = validator.apply(draft);
        if (Trial.PROGRESS.compare(trial, best == null ? current.trial() : best.trial()) > 0) {
          best = new Candidate(revision, draft, trial);
        }
      }
    }
    return Optional.ofNullable(best);
  }

  private Stream<String> names(IntPredicate lines) {
    return events.stream().filter(event -> lines.test(event.line())).map(Event::name).distinct();
  }

  private boolean isConfirmed(Revisions.Revision revision, Tried current) {
    if (revision.loss() == Revisions.Loss.VARIABLE) {
      return current.trial().stop().filter(stop -> stop.number() > CONFIRMING_EVENTS).isPresent();
    }
    return events.stream()
            .filter(
                event ->
                    event.line() < current.trial().line() && event.name().equals(revision.event()))
            .count()
        >= CONFIRMING_EVENTS;
  }

  /** Returns the number of the sample's events whose rule names an action. */
  long steps(JsonNode draft) {
    return events.stream()
        .filter(
            event ->
                draft.path("actions").path(event.name()).findValues("action").stream()
                    .anyMatch(JsonNode::isTextual))
        .count();
  }
}
