package dev.lockstep.tlc.engine.internal.questions;

import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.evaluation.Attempts;
import dev.lockstep.tlc.internal.evaluation.LazyTerm;
import dev.lockstep.tlc.internal.evaluation.Session;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides for each question which evaluator answers it.
 *
 * <ul>
 *   <li>TLC answers the first ones, since translation pays only if many follow.
 *   <li>TLC answers what Lockstep's evaluator fails on, so every error is TLC's.
 *   <li>Both answer a sample of each topic, which thins out, and whatever is a violation.
 * </ul>
 *
 * <p>Safe for use by several threads.
 */
final class Dispatcher {

  /** How many simple questions TLC answers in about the time that it takes to translate a spec. */
  private static final int FIRST = 500;

  /** What many questions are about, such as one invariant or one action. */
  static final class Topic {
    final String name;
    final Attempts attempts = new Attempts();
    private volatile @Nullable LazyTerm term;

    private Topic(String name) {
      this.name = name;
    }

    /** Returns its formula, which the first question makes. */
    LazyTerm term(Supplier<LazyTerm> formula) {
      LazyTerm known = term;
      if (known == null) {
        known = formula.get();
        term = known;
      }
      return known;
    }
  }

  /** A question that both evaluators can answer. */
  interface Question<T> {
    T byTlc() throws SpecException;

    T byLockstep(Program program, Session session);

    /** Returns for how many simple questions it counts. */
    default int cost() {
      return 1;
    }

    /** Says whether a verdict may rest on this answer alone. */
    default boolean isViolation(T answer) {
      return false;
    }

    default boolean agree(T ours, T reference) {
      return ours.equals(reference);
    }
  }

  private final States states;
  private final Map<String, Topic> topics = new ConcurrentHashMap<>();
  private final AtomicInteger leftToTlc;
  private volatile @Nullable Program program;

  Dispatcher(States states, Engine engine) {
    this.states = states;
    this.leftToTlc = new AtomicInteger(engine == Engine.AUTO ? FIRST : 0);
  }

  Topic topic(String name) {
    Topic known = topics.get(name);
    return known != null ? known : topics.computeIfAbsent(name, Topic::new);
  }

  /** Says whether Lockstep's evaluator gets questions by now. */
  boolean hasBegun() {
    return leftToTlc.get() <= 0;
  }

  /**
   * Answers a question about a state.
   *
   * @param confirm whether TLC recomputes the answer in any case
   */
  <T> T answer(Topic topic, DualState state, boolean confirm, Question<T> question)
      throws SpecException {
    if (topic.attempts.isGivenUp() || (!hasBegun() && leftToTlc.getAndAdd(-question.cost()) > 0)) {
      return question.byTlc();
    }
    long number = topic.attempts.begin();
    T ours;
    try {
      ours = states.spec.lock().ask(() -> byLockstep(question));
    } catch (OutOfMemoryError e) {
      // TLC does not list some sets that Lockstep's evaluator does.
      topic.attempts.giveUp("memory ran out");
      return question.byTlc();
    } catch (RuntimeException | StackOverflowError e) {
      // Also what a filter throws, which is then reported as it is with TLC alone.
      topic.attempts.failed(e);
      return question.byTlc();
    }
    if (!confirm && !Attempts.isSampled(number) && !question.isViolation(ours)) {
      return ours;
    }
    // An error of TLC is the answer, as it is without Lockstep's evaluator.
    T reference;
    try {
      reference = question.byTlc();
    } catch (SpecException e) {
      topic.attempts.giveUp("only TLC has met an error");
      throw e;
    }
    if (!question.agree(ours, reference)) {
      throw EngineErrors.disagreement(
          states.spec.module(), topic.name + " in the state " + state.values());
    }
    if (!ours.equals(reference)) {
      topic.attempts.giveUp("TLC has another order");
      return reference;
    }
    return ours;
  }

  private <T> T byLockstep(Question<T> question) {
    Program known = program;
    if (known == null) {
      known = prepare();
    }
    try (Session session = known.open()) {
      return question.byLockstep(known, session);
    }
  }

  private synchronized Program prepare() {
    Program known = program;
    if (known == null) {
      known = new Program(states);
      program = known;
    }
    return known;
  }

  SortedMap<String, String> fallbacks() {
    SortedMap<String, String> reasons = new TreeMap<>();
    for (Topic topic : topics.values()) {
      topic.attempts.fallback().ifPresent(reason -> reasons.put(topic.name, reason));
    }
    return reasons;
  }
}
