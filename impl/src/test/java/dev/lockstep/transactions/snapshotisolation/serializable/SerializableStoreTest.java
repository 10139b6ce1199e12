package dev.lockstep.transactions.snapshotisolation.serializable;

import static dev.lockstep.core.Inputs.stateAfter;
import static dev.lockstep.transactions.snapshotisolation.Version.NEVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.core.NoMessage;
import dev.lockstep.core.Step;
import dev.lockstep.transactions.snapshotisolation.Key;
import dev.lockstep.transactions.snapshotisolation.Store.Input;
import dev.lockstep.transactions.snapshotisolation.Txn;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SerializableStoreTest {

  private static final int MANY = 200;

  private final SerializableStore store =
      new SerializableStore(
          new TreeSet<>(IntStream.range(0, MANY).mapToObj(SerializableStoreTest::txn).toList()),
          Set.of(key(0), key(1), key(2), key(3), key(4)));
  private SerializableStore.State state = store.initial();

  private static Txn txn(int i) {
    return new Txn("t" + i);
  }

  private static Key key(int i) {
    return new Key("k" + i);
  }

  private String take(Input input) {
    Step<SerializableStore.State, NoMessage> step = store.step(state, input).orElseThrow();
    state = step.state();
    return step.action().name();
  }

  private void open(int t, int reads, int writes) {
    take(new Input.Begin(txn(t)));
    take(new Input.Read(txn(t), key(reads)));
    take(new Input.Write(txn(t), key(writes)));
  }

  private String commit(int t) {
    return take(new Input.Commit(txn(t)));
  }

  @Test
  void only_the_last_committer_in_a_cycle_of_five_rw_conflicts_is_refused() {
    for (int t = 0; t < 5; t++) {
      open(t, (t + 1) % 5, t);
    }
    assertThat(List.of(commit(0), commit(1), commit(2), commit(3))).containsOnly("CommitSafely");
    assertThat(commit(4)).isEqualTo("RefuseDangerous");
  }

  @Test
  void write_skew_is_refused_after_many_commits_and_with_the_next_version_reclaimed() {
    for (int t = 3; t < MANY; t++) {
      open(t, 0, 0);
      assertThat(commit(t)).isEqualTo("CommitSafely");
    }
    open(0, 0, 1);
    open(1, 1, 0);
    assertThat(commit(1)).isEqualTo("CommitSafely");
    long missed = state.store().clock();
    open(2, 0, 0);
    assertThat(commit(2)).isEqualTo("CommitSafely");
    take(new Input.Reclaim(key(0), missed));

    assertThat(commit(0)).isEqualTo("RefuseDangerous");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void a_pivot_is_refused_whichever_of_its_writes_was_missed(int missed) {
    open(0, 0, 1);
    take(new Input.Write(txn(0), key(2)));
    take(new Input.Write(txn(0), key(3)));
    open(1, missed, 0);
    assertThat(commit(1)).isEqualTo("CommitSafely");

    assertThat(commit(0)).isEqualTo("RefuseDangerous");
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 3", "2, 1, 3", "2, 3, 1"})
  void a_reader_is_refused_wherever_the_pivot_is_among_the_commits_that_it_has_missed(
      int first, int second, int third) {
    // Transaction 1 is the pivot, 0 is "out", and 4 is the reader. 2 and 3 have missed nothing.
    open(1, 0, 1);
    open(0, 0, 0);
    assertThat(commit(0)).isEqualTo("CommitSafely");
    take(new Input.Begin(txn(4)));
    for (int k = 0; k < 4; k++) {
      take(new Input.Read(txn(4), key(k)));
    }
    open(2, 2, 2);
    open(3, 3, 3);
    assertThat(List.of(commit(first), commit(second), commit(third))).containsOnly("CommitSafely");

    assertThat(commit(4)).isEqualTo("RefuseDangerous");
  }

  /** The serial order is 0, 1, 2, 3, unless transaction 3 has read the key that 0 writes. */
  @ParameterizedTest
  @CsvSource({"3, CommitSafely", "4, RefuseDangerous"})
  void missing_a_pivot_behind_another_version_is_refused_only_if_it_closes_a_cycle(
      int readByOut, String answer) {
    open(0, 0, 4);
    open(1, 0, 0);
    assertThat(commit(1)).isEqualTo("CommitSafely");
    open(2, 1, 0);
    open(3, readByOut, 1);
    assertThat(List.of(commit(3), commit(2))).containsOnly("CommitSafely");

    assertThat(commit(0)).isEqualTo(answer);
  }

  @Test
  @Tag("ci")
  void write_skew_on_any_one_of_200_reads_is_refused_in_either_commit_order() {
    List<Key> keys = IntStream.rangeClosed(0, MANY).mapToObj(SerializableStoreTest::key).toList();
    SerializableStore wide = new SerializableStore(Set.of(txn(0), txn(1)), Set.copyOf(keys));
    SerializableStore.State open =
        stateAfter(
            wide,
            wide.initial(),
            new Input.Begin(txn(0)),
            new Input.Write(txn(0), key(MANY)),
            new Input.Begin(txn(1)),
            new Input.Read(txn(1), key(MANY)));
    for (int k = 0; k < MANY; k++) {
      open = stateAfter(wide, open, new Input.Read(txn(0), key(k)));
    }

    for (int k = 0; k < MANY; k++) {
      for (int first = 0; first < 2; first++) {
        SerializableStore.State half =
            stateAfter(wide, open, new Input.Write(txn(1), key(k)), new Input.Commit(txn(first)));
        assertThat(wide.step(half, new Input.Commit(txn(1 - first))).orElseThrow().action().name())
            .as("%s, after the commit of %s", key(k), txn(first))
            .isEqualTo("RefuseDangerous");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {Integer.MAX_VALUE, (1L << 32) - 1, 1L << 53, Long.MAX_VALUE - 1})
  void the_rules_hold_for_times_that_would_overflow_a_smaller_type(long time) {
    assertThat(SerializableStore.isDangerous(time, time + 1)).isTrue();
    assertThat(SerializableStore.isDangerous(time + 1, time + 1)).isTrue();
    assertThat(SerializableStore.isDangerous(time + 1, time)).isFalse();
    assertThat(SerializableStore.first(time + 1, time)).isEqualTo(time);
    assertThat(SerializableStore.nextLastRead(time, time + 1)).isEqualTo(time + 1);
  }

  @Test
  void never_is_later_than_any_commit() {
    assertThat(SerializableStore.first(NEVER, NEVER)).isEqualTo(NEVER);
    assertThat(SerializableStore.first(NEVER, 7)).isEqualTo(7);
    assertThat(SerializableStore.first(7, NEVER)).isEqualTo(7);
    assertThat(SerializableStore.first(7, 3)).isEqualTo(3);
    assertThat(SerializableStore.isDangerous(NEVER, Long.MAX_VALUE)).isFalse();
  }

  @Test
  void an_unknown_transaction_is_refused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> commit(MANY))
        .withMessageStartingWith("no transaction t200");
  }
}
