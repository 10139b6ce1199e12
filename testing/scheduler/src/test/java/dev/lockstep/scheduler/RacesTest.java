package dev.lockstep.scheduler;

import static dev.lockstep.scheduler.Program.start;
import static dev.lockstep.scheduler.Program.together;
import static dev.lockstep.scheduler.Program.twice;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.scheduler.internal.explore.Finding;
import dev.lockstep.scheduler.internal.run.RunOptions;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.text.MessageFormat;
import java.text.SimpleDateFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.TreeMap;
import java.util.Vector;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which races are violations, which give warnings, and how a failure shows them. */
class RacesTest {
  private static Finding explore(String method, int schedules) {
    return Program.explore(SharedJvm.get(), Programs.class.getName() + "#" + method, 1, schedules);
  }

  @Test
  void a_failure_shows_values_objects_and_the_conflict_without_running_the_programs_code() {
    String text = explore("transfer", 100).text();

    assertThat(text)
        .startsWith("violated")
        .contains("reads balance of Account#1: 100", "writes balance of Account#2: ")
        .doesNotContain("<init>", "scratch", "more rows");
    assertThat(text.lines().filter(line -> line.startsWith("  > ")))
        .hasSize(2)
        .allMatch(line -> line.contains("balance of Account#"));
  }

  @Test
  void a_data_race_ends_the_run_only_on_request() {
    String name = Programs.class.getName() + "#plainFlag";
    RunOptions options = RunOptions.forClass(1).withTrace(true);

    assertThat(SharedJvm.get().run(Program.class, name, options).ending())
        .isEqualTo(RunResult.Ending.COMPLETED);
    assertThat(SharedJvm.get().run(Program.class, name, options.withFailOnDataRace(true)).message())
        .contains("data race on ready", "reads ready", "writes ready");
  }

  @Tag("ci")
  @ParameterizedTest
  @CsvSource({
    "subclass, change the same LinkedHashMap",
    "readDuringWrite, reads the same HashMap",
    "accessOrder, the same LinkedHashMap",
    "mergeWithEqualKeys, change the same HashMap",
    "throughView, the same TreeMap",
    "throughIterator, the same Hash",
    "throughCollections, the same ArrayList",
    "copy, calls new ArrayList",
    "differentLocks, change the same ArrayDeque",
    "halfSynchronizedSubclass, the same HalfSynchronized",
    "digest, change the same MessageDigest",
    "buffer, change the same HeapByteBuffer",
    "message, change the same MessageFormat",
    "format, change the same SimpleDateFormat",
    "wrapperAndBacking, change the same HashMap",
    "twoWrappers, change the same ArrayList",
    "unlockedTraversal, reads the same ArrayList",
    "sharedIterator, change the same iterator",
    "printed, reads the same ArrayList",
    "filledByTwoQueues, change the same ArrayList",
    "reflection, change the same ArrayList",
    "builder, change the same StringBuilder"
  })
  void adjacent_calls_of_which_one_changes_an_unsafe_object_are_a_violation(
      String method, String text) {
    Finding found = explore(method, 100);

    assertThat(found.text()).startsWith("violated").contains(text, "not thread-safe");
    assertThat(found.text().lines().filter(line -> line.startsWith("  > "))).hasSize(2);
  }

  @Tag("ci")
  @ParameterizedTest
  @CsvSource({
    "racyImmutableHolder, holder",
    "sleepThenRead, ArrayList",
    "pollSize, ArrayList",
    "element, an element of int[]"
  })
  void a_race_that_may_be_benign_gives_warnings_on_its_cause_alone(String method, String cause) {
    Finding found = explore(method, 40);

    assertThat(found.text()).startsWith("holds");
    assertThat(found.text()).contains(ResultCode.DATA_RACE.tag() + "\n");
    assertThat(found.warnings())
        .isNotEmpty()
        .doesNotHaveDuplicates()
        .allMatch(warning -> warning.startsWith("data race on " + cause + " between RacesTest"));
  }

  @Tag("ci")
  @Test
  void data_behind_a_plain_flag_may_be_stale_and_the_warning_names_the_flag_alone() {
    Finding found = explore("plainFlag", 40);

    assertThat(found.text()).startsWith("violated").contains("reads data, and sees a stale value");
    assertThat(found.warnings()).singleElement().asString().startsWith("data race on ready");
  }

  @Tag("ci")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "callsThatChangeNothing",
        "differentSlots",
        "synchronizedSubclass",
        "locksOfTheCallee",
        "argumentsThatAreNotRead",
        "mocks",
        "readWriteLock",
        "handOffs",
        "exceptionalHandOffs",
        "executors",
        "parallelStreams",
        "manyLocations",
        "initializer",
        "hiddenField"
      })
  void a_correct_program_holds_without_a_warning(String method) {
    Finding found = explore(method, 40);

    assertThat(found.text()).startsWith("holds");
    assertThat(found.warnings()).isEmpty();
  }

  @SuppressWarnings("all") // Many of these programs are wrong on purpose.
  static final class Programs {
    static final AtomicIntegerFieldUpdater<Programs> STATE =
        AtomicIntegerFieldUpdater.newUpdater(Programs.class, "state");

    volatile int state;
    boolean ready;
    int data;
    Holder holder;

    record Key(String name, long number) {}

    record Holder(List<Integer> list, int[] array) {}

    static final class Account {
      int balance = 100;

      @Override
      public String toString() {
        throw new AssertionError();
      }

      @Override
      public int hashCode() {
        throw new AssertionError();
      }
    }

    static class HalfSynchronized extends HashSet<Integer> {
      @Override
      public synchronized boolean add(Integer element) {
        return super.add(element);
      }
    }

    static final class Table {
      static final int[] SQUARES = IntStream.range(0, 3).map(i -> i * i).toArray();
      static final List<Integer> LIST = fill(new ArrayList<>());

      static List<Integer> fill(List<Integer> list) {
        list.add(SQUARES[2]);
        return list;
      }
    }

    static class Parent {
      private int count;

      void inParent() {
        count++;
      }
    }

    static final class Child extends Parent {
      private int count;
    }

    static void transfer() throws Exception {
      Account from = new Account();
      Account to = new Account();
      twice(
          () -> {
            from.balance -= 10;
            for (int[] scratch = new int[50]; scratch[0] < 50; ) {
              scratch[0]++;
            }
            to.balance += 10;
          });
      assertEquals(200, from.balance + to.balance);
    }

    static void subclass() throws Exception {
      Map<Integer, Integer> map =
          new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
              return super.size() > 9;
            }
          };
      together(() -> map.put(1, 0), () -> map.put(2, 0));
    }

    static void readDuringWrite() throws Exception {
      Map<Integer, Integer> map = new HashMap<>();
      together(() -> map.put(1, 0), () -> map.get(2));
    }

    static void accessOrder() throws Exception {
      Map<Integer, Integer> map = new LinkedHashMap<>(4, 1, true);
      map.putAll(Map.of(1, 0, 2, 0, 3, 0));
      together(() -> map.get(1), () -> map.get(2));
    }

    static void mergeWithEqualKeys() throws Exception {
      Map<Key, Integer> map = new HashMap<>(Map.of(new Key("a", 1_000), 0));
      twice(() -> map.merge(new Key("a", 1_000), 1, Integer::sum));
    }

    static void throughView() throws Exception {
      var map = new TreeMap<>(Map.of(1, 0, 2, 0));
      Map<Integer, Integer> readOnly = Collections.unmodifiableMap(map);
      together(() -> map.headMap(2).keySet().clear(), () -> readOnly.get(2));
    }

    static void throughIterator() throws Exception {
      Set<Integer> set = new HashSet<>(Set.of(1, 2));
      var iterator = set.iterator();
      iterator.next();
      together(iterator::remove, () -> set.contains(3));
    }

    static void throughCollections() throws Exception {
      List<Integer> list = new ArrayList<>(List.of(1, 2));
      together(() -> Collections.reverse(list), () -> list.get(0));
    }

    static void copy() throws Exception {
      List<Integer> list = new ArrayList<>();
      together(() -> list.add(1), () -> new ArrayList<>(list));
    }

    static void differentLocks() throws Exception {
      var queue = new ArrayDeque<Integer>();
      twice(
          () -> {
            var lock = new ReentrantReadWriteLock().writeLock();
            lock.lock();
            queue.add(1);
            lock.unlock();
          });
    }

    static void halfSynchronizedSubclass() throws Exception {
      var set = new HalfSynchronized();
      together(() -> set.add(1), () -> set.contains(1));
    }

    static void digest() throws Exception {
      var digest = MessageDigest.getInstance("SHA-1");
      twice(() -> digest.digest(new byte[1]));
    }

    static void format() throws Exception {
      var format = new SimpleDateFormat("yyyy");
      twice(() -> format.format(new Date(0)));
    }

    static void message() throws Exception {
      var format = new MessageFormat("{0,date}");
      twice(() -> format.format(new Object[] {new Date(0)}));
    }

    static void buffer() throws Exception {
      var buffer = ByteBuffer.allocate(8);
      twice(() -> buffer.putInt(1));
    }

    static void builder() throws Exception {
      var text = new StringBuilder();
      twice(() -> text.append('a'));
    }

    static void wrapperAndBacking() throws Exception {
      Map<Integer, Integer> map = new HashMap<>();
      together(() -> Collections.synchronizedMap(map).put(1, 0), () -> map.put(2, 0));
    }

    static void twoWrappers() throws Exception {
      List<Integer> list = new ArrayList<>();
      twice(() -> Collections.synchronizedList(list).add(1));
    }

    static void unlockedTraversal() throws Exception {
      List<Integer> list = Collections.synchronizedList(new ArrayList<>());
      together(() -> list.add(1), () -> list.stream().toList());
    }

    static void sharedIterator() throws Exception {
      twice(new ArrayList<>(List.of(1, 2)).iterator()::next);
    }

    static void printed() throws Exception {
      List<Integer> list = new ArrayList<>();
      together(() -> list.add(1), () -> "%d %s".formatted(1, list));
    }

    static void filledByTwoQueues() throws Exception {
      List<Integer> list = new ArrayList<>();
      twice(() -> new LinkedBlockingQueue<>(List.of(1)).drainTo(list));
    }

    static void reflection() throws Exception {
      List<Integer> list = new ArrayList<>();
      twice(() -> List.class.getMethod("add", Object.class).invoke(list, 1));
    }

    static void locksOfTheCallee() throws Exception {
      Map<Integer, Integer> map = new HashMap<>();
      Map<Integer, Integer> wrapper = Collections.synchronizedMap(map);
      together(
          () -> wrapper.put(1, 0),
          () -> new ArrayList<>(wrapper.keySet()).add(String.valueOf(wrapper).length()),
          () -> {
            synchronized (wrapper) {
              map.put(2, 0);
              wrapper.values().stream().toList();
            }
          });
      List<Integer> list = new ArrayList<>();
      var queue = new LinkedBlockingQueue<>(List.of(1, 2));
      twice(() -> queue.drainTo(list, 1));
    }

    static void argumentsThatAreNotRead() throws Exception {
      var deque = new ArrayDeque<Integer>();
      Object object = deque;
      together(
          () -> deque.add(1),
          () -> new ArrayList<Object>(List.of(object.hashCode(), object.equals(1))).add(deque),
          () -> Collections.addAll(new ArrayList<>(), deque, deque),
          () -> Collections.synchronizedCollection(deque));
    }

    /** Uses an object whose constructor has not run, and whose method does nothing. */
    static void mocks() throws Exception {
      var field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
      field.setAccessible(true);
      var allocate = field.getType().getMethod("allocateInstance", Class.class);
      var format = (SimpleDateFormat) allocate.invoke(field.get(null), SimpleDateFormat.class);
      twice(() -> format.setNumberFormat(null));
    }

    static void plainFlag() throws Exception {
      var shared = new Programs();
      start(
          () -> {
            shared.data = 1;
            shared.ready = true;
          });
      while (!shared.ready) {
        Thread.onSpinWait();
      }
      assertEquals(1, shared.data);
    }

    static void racyImmutableHolder() throws Exception {
      var shared = new Programs();
      twice(
          () -> {
            Holder holder = shared.holder;
            if (holder == null) {
              List<Integer> list = new ArrayList<>();
              list.add(1);
              shared.holder = holder = new Holder(list, new int[] {1});
            }
            assertEquals(holder.array()[0], holder.list().get(0));
          });
    }

    static void sleepThenRead() throws Exception {
      List<Integer> list = new ArrayList<>();
      start(() -> list.add(1));
      Thread.sleep(500);
      assertEquals(1, list.get(0));
    }

    static void pollSize() throws Exception {
      List<Integer> list = new ArrayList<>();
      start(() -> list.add(1));
      while (list.isEmpty()) {
        Thread.sleep(1);
      }
      assertEquals(1, list.get(0));
    }

    static void element() throws Exception {
      int[] array = new int[2];
      twice(() -> array[1] = 1);
    }

    static void callsThatChangeNothing() throws Exception {
      Map<Integer, Integer> map = new LinkedHashMap<>(Map.of(1, 1));
      var queue = new ArrayDeque<Integer>();
      var format = new MessageFormat("{0}");
      var buffer = ByteBuffer.allocate(8);
      twice(
          () -> {
            format.format(new Object[] {buffer.duplicate().getInt() + buffer.getInt(0)});
            map.remove(2);
            map.computeIfAbsent(1, key -> 2);
            map.putIfAbsent(1, 2);
            map.computeIfPresent(2, (key, value) -> 2);
            map.replace(1, 5, 6);
            map.keySet().removeIf(key -> key > 1);
            new HashMap<>(map).put(2, map.get(1));
            queue.poll();
          });
    }

    static void differentSlots() throws Exception {
      List<Integer> list = new ArrayList<>(List.of(0, 0));
      Map<String, Integer> map = new HashMap<>(Map.of("a", 0, "b", 0));
      int[] array = new int[2];
      together(
          () -> array[0] = list.set(0, 1) + map.merge("a", 1, Integer::sum),
          () -> array[1] = list.set(1, 1) + map.put("b", 1));
    }

    static void synchronizedSubclass() throws Exception {
      var set =
          new HalfSynchronized() {
            @Override
            public synchronized boolean contains(Object element) {
              return super.contains(element);
            }
          };
      Set<Integer> readOnly = Collections.unmodifiableSet(set);
      List<Integer> list = Collections.synchronizedList(new ArrayList<>());
      together(
          () -> list.add(set.addAll(List.of(1, 2)) ? 1 : 0),
          () -> list.add(Collections.addAll(set, 3) ? 1 : 0),
          () -> list.add(readOnly.contains(1) && set.containsAll(List.of(2)) ? 1 : 0));
    }

    static void readWriteLock() throws Exception {
      var lock = new ReentrantReadWriteLock();
      List<Integer> list = new ArrayList<>();
      twice(
          () -> {
            lock.writeLock().lock();
            list.add(1);
            lock.writeLock().unlock();
            lock.readLock().lock();
            list.get(0);
            lock.readLock().unlock();
          });
    }

    /** Passes plain data to a thread, which first polls until it has been told. */
    private static void handOff(Program.Body tell, Callable<Boolean> isTold) throws Exception {
      int[] data = {0};
      var reader =
          start(
              () -> {
                while (!isTold.call()) {
                  Thread.sleep(1);
                }
                data[0]++;
              });
      data[0]++;
      tell.run();
      reader.finish();
    }

    static void handOffs() throws Exception {
      var shared = new Programs();
      handOff(() -> shared.state = 1, () -> STATE.get(shared) == 1);
      handOff(() -> STATE.lazySet(shared, 2), () -> shared.state == 2);
      var handle = MethodHandles.lookup().findVarHandle(Programs.class, "state", int.class);
      handOff(() -> handle.setRelease(shared, 3), () -> shared.state == 3);
      var flag = new AtomicBoolean();
      handOff(() -> flag.set(true), flag::get);
      var latch = new CountDownLatch(1);
      handOff(latch::countDown, () -> latch.await(1, SECONDS));
      var permits = new Semaphore(0);
      handOff(permits::release, () -> permits.tryAcquire(1, SECONDS));
      var barrier = new CyclicBarrier(2);
      handOff(barrier::await, () -> barrier.await() >= 0);
      var phaser = new Phaser(2);
      handOff(phaser::arrive, () -> phaser.arriveAndAwaitAdvance() > 0);
      var rendezvous = new SynchronousQueue<Boolean>();
      handOff(() -> rendezvous.put(true), rendezvous::take);
      for (var collection :
          List.of(
              new ConcurrentLinkedQueue<Integer>(),
              new ConcurrentSkipListSet<Integer>(),
              ConcurrentHashMap.<Integer>newKeySet(),
              new Vector<Integer>(),
              Collections.synchronizedSet(new HashSet<Integer>()))) {
        handOff(() -> collection.add(1), () -> collection.contains(1));
      }
      var map = new ConcurrentHashMap<Integer, Integer>();
      handOff(() -> map.put(1, 1), () -> map.hashCode() + map.toString().length() > 2);
      var text = new StringBuffer();
      handOff(() -> text.append('a'), () -> !text.isEmpty());
      var out = new PipedOutputStream();
      var in = new PipedInputStream(out);
      handOff(() -> out.write(1), () -> in.available() > 0);
      var thread = start(() -> shared.data++);
      while (thread.isAlive()) {
        Thread.onSpinWait();
      }
      shared.data++;
    }

    static void exceptionalHandOffs() throws Exception {
      var shared = new Programs();
      var sleeper =
          start(
              () -> {
                try {
                  Thread.sleep(10_000);
                } catch (InterruptedException e) {
                  shared.data++;
                }
              });
      shared.data++;
      sleeper.interrupt();
      sleeper.finish();
      var failing = CompletableFuture.supplyAsync(() -> List.of().get(shared.data++));
      assertThrows(ExecutionException.class, failing::get);
      shared.data++;
      var lock = new ReentrantLock();
      var condition = lock.newCondition();
      twice(
          () -> {
            lock.lock();
            shared.data++;
            condition.await(1, MILLISECONDS);
            shared.data++;
            lock.unlock();
          });
    }

    static void executors() throws Exception {
      var shared = new Programs();
      for (var pool :
          List.of(
              Executors.newFixedThreadPool(2),
              Executors.newCachedThreadPool(),
              Executors.newScheduledThreadPool(2),
              Executors.newWorkStealingPool(2),
              Executors.newVirtualThreadPerTaskExecutor())) {
        try (pool) {
          for (int i = 0; i < 3; i++) {
            shared.data++;
            pool.submit(() -> shared.data++).get();
          }
          int[] halves = new int[2];
          CompletableFuture.supplyAsync(() -> halves[0]++, pool)
              .thenCombine(
                  CompletableFuture.supplyAsync(() -> halves[1]++, pool),
                  (one, other) -> halves[0]++ + halves[1]++)
              .thenRunAsync(() -> halves[0]++, pool)
              .join();
          pool.execute(() -> shared.data++);
        }
      }
      var done = new CountDownLatch(1);
      var timer = new Timer(true);
      shared.data++;
      timer.schedule(
          new TimerTask() {
            @Override
            public void run() {
              shared.data++;
              done.countDown();
            }
          },
          1);
      done.await();
      shared.data++;
    }

    static void parallelStreams() {
      int[] squares = new int[8];
      IntStream.range(0, 8).parallel().forEach(i -> squares[i] = i * i);
      List<Integer> list =
          IntStream.range(0, 8)
              .parallel()
              .mapToObj(i -> squares[i])
              .collect(ArrayList::new, List::add, List::addAll);
      assertEquals(2, list.parallelStream().collect(Collectors.groupingBy(i -> i % 2)).size());
    }

    /** Uses more locations than the scheduler remembers, while another thread waits for a lock. */
    static void manyLocations() throws Exception {
      var shared = new Programs();
      var lock = new ReentrantLock();
      lock.lock();
      var waiter =
          start(
              () -> {
                lock.lock();
                shared.data++;
              });
      Thread.sleep(100);
      int[] large = new int[70_000];
      for (int i = 0; i < large.length; i++) {
        large[i] = i;
      }
      shared.data++;
      lock.unlock();
      waiter.finish();
    }

    static void initializer() throws Exception {
      twice(() -> assertEquals(Table.SQUARES[2], Table.LIST.get(0)));
    }

    static void hiddenField() throws Exception {
      var child = new Child();
      together(child::inParent, () -> child.count++);
    }
  }
}
