package dev.lockstep.history.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.history.Cases;
import dev.lockstep.history.History;
import dev.lockstep.history.HistoryException;
import dev.lockstep.history.HistoryVerdict;
import dev.lockstep.history.transaction.RandomTransactions.Shape;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checker against {@link Definitions}, for every level. */
class AgainstDefinitionsTest {

  private static final int QUICK = 1000;

  private static Isolation check(History history, boolean lists, Consistency consistency) {
    try {
      return new IsolationChecker(
              lists ? IsolationChecker.Items.LISTS : IsolationChecker.Items.REGISTERS, consistency)
          .check(history);
    } catch (HistoryException e) {
      throw new AssertionError(e);
    }
  }

  private static List<Consistency> excluded(History history, boolean lists) {
    Definitions definitions = new Definitions(history, lists);
    return Arrays.stream(Consistency.values()).filter(level -> !definitions.allow(level)).toList();
  }

  /** Where the checker and the definitions differ, in either direction. */
  private static String difference(History history, boolean lists) {
    List<Consistency> right = excluded(history, lists);
    for (Consistency level : Consistency.values()) {
      Isolation found = check(history, lists, level);
      HistoryVerdict verdict =
          right.contains(level) ? HistoryVerdict.VIOLATED : HistoryVerdict.HOLDS;
      if (found.verdict() != verdict || !right.containsAll(found.excluded())) {
        return level + " " + found.verdict() + " " + found.anomalies() + ", excluded " + right;
      }
    }
    return "";
  }

  private static void agree(long seed, boolean lists, boolean readBeforeWrite) {
    Random random = new Random(seed);
    Shape shape = new Shape(lists, 2 + random.nextInt(3), 1 + random.nextInt(3), readBeforeWrite);
    agree(RandomTransactions.of(seed, shape), lists);
  }

  private static void agree(History history, boolean lists) {
    if (!difference(history, lists).isEmpty()) {
      History smallest = Cases.smallest(history, smaller -> !difference(smaller, lists).isEmpty());
      throw new AssertionError(Cases.show(smallest) + difference(smallest, lists));
    }
  }

  @ParameterizedTest
  @EnumSource(Consistency.class)
  void every_level_is_kept_by_some_random_histories_and_by_some_not(Consistency level) {
    int allowed = 0;
    for (int seed = 0; seed < 200; seed++) {
      History history = RandomTransactions.of(seed, new Shape(true, 4, 2, false));
      allowed += new Definitions(history, true).allow(level) ? 1 : 0;
    }

    assertThat(allowed).isBetween(50, 199);
  }

  @Test
  void lists_are_judged_as_the_definitions_say() {
    Cases.run("lists", QUICK, seed -> agree(seed, true, false));
  }

  @Test
  void registers_with_blind_writes_are_judged_as_the_definitions_say() {
    Cases.run("registers", QUICK, seed -> agree(seed, false, false));
  }

  @Test
  void registers_that_are_read_before_they_are_written_are_judged_as_the_definitions_say() {
    Cases.run("registers, read before written", QUICK, seed -> agree(seed, false, true));
  }
}
