package dev.lockstep.scheduler;

import static dev.lockstep.scheduler.Program.together;
import static dev.lockstep.scheduler.Program.twice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an interleaving marks two steps only if their swap makes the failure go away. */
@Tag("ci")
class MarksTest {
  private static String explore(String method) {
    return Program.explore(SharedJvm.get(), Programs.class.getName() + "#" + method, 1, 100).text();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lostUpdate | reads count | writes count
          otherSlots | AtomicReferenceArray.get(0) | AtomicReferenceArray.set(0, "new")
          harmlessField | reads text | writes text
          fieldAndUpdater | reads count | AtomicIntegerFieldUpdater.incrementAndGet
          twoSections | synchronizes | synchronizes
          lockOrder | lock() on ReentrantLock | lock() on ReentrantLock
          """)
  void the_two_steps_whose_order_decides_are_marked(String method, String first, String second) {
    String text = explore(method);

    List<String> marked = text.lines().filter(row -> row.startsWith("  > ")).toList();
    assertThat(marked).as(text).hasSize(2);
    assertThat(marked.getFirst()).as(text).contains(first);
    assertThat(marked.getLast()).as(text).contains(second);
    assertThat(text).contains("Swapping the two steps with > makes the failure go away.");
  }

  @Test
  void a_failure_in_every_order_has_no_marks() {
    assertThat(explore("alwaysWrong")).startsWith("violated").doesNotContain("  > ", "with >");
  }

  @SuppressWarnings("all") // These programs are wrong on purpose.
  static final class Programs {
    volatile int count;
    volatile String text;
    volatile String error;
    volatile boolean ready;

    static void lostUpdate() throws Exception {
      var p = new Programs();
      twice(() -> p.count++);
      assertEquals(2, p.count);
    }

    static void alwaysWrong() throws Exception {
      var p = new Programs();
      twice(() -> p.count++);
      assertEquals(3, p.count);
    }

    static void otherSlots() throws Exception {
      var slots = new AtomicReferenceArray<>(new String[] {"old", null, null, null});
      together(
          () -> slots.set(0, "new"),
          () -> {
            boolean isOld = "old".equals(slots.get(0));
            for (int i = 1; i < slots.length(); i++) {
              slots.get(i);
            }
            if (isOld) {
              slots.set(0, null);
            }
          });
      assertEquals("new", slots.get(0));
    }

    static void harmlessField() throws Exception {
      var p = new Programs();
      together(
          () -> {
            p.text = "hello";
            p.error = null;
            p.ready = true;
          },
          () -> {
            String text = p.text;
            if (p.error == null && p.ready) {
              assertNotNull(text);
            }
          });
    }

    static void fieldAndUpdater() throws Exception {
      var p = new Programs();
      var updater = AtomicIntegerFieldUpdater.newUpdater(Programs.class, "count");
      together(() -> p.count++, () -> updater.incrementAndGet(p));
      assertEquals(2, p.count);
    }

    synchronized int get() {
      return count;
    }

    synchronized void set(int value) {
      count = value;
    }

    static void twoSections() throws Exception {
      var p = new Programs();
      twice(() -> p.set(p.get() + 1));
      assertEquals(2, p.count);
    }

    static void lockOrder() throws Exception {
      var one = new ReentrantLock();
      var other = new ReentrantLock();
      together(() -> lockBoth(one, other), () -> lockBoth(other, one));
    }

    private static void lockBoth(ReentrantLock outer, ReentrantLock inner) {
      outer.lock();
      inner.lock();
      inner.unlock();
      outer.unlock();
    }
  }
}
