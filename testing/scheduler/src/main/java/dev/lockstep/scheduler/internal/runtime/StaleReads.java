package dev.lockstep.scheduler.internal.runtime;

import dev.lockstep.scheduler.internal.run.RunOptions;
import dev.lockstep.scheduler.internal.run.Trace;
import dev.lockstep.scheduler.internal.runtime.ObjectTable.Location;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Lets a read of a plain field or of an array's element miss the latest writes of other threads, as
 * section 17.4 of the Java Language Specification allows.
 *
 * <p>A write of another thread happens before a read only if the reader has acquired something
 * after the write. A read may therefore miss the writes since its thread last did anything that
 * might acquire, whatever the object was. This rule needs no knowledge of the code without
 * scheduling points, of its fences or of its writes, so it does not use {@link HappensBefore}.
 *
 * <p>A thread never goes back to an older value of one location, although the specification allows
 * that too. No processor does so, and many libraries read a lazily cached field twice.
 *
 * <p>The schedule chooses pairs of a thread and a site, whose reads see the oldest value that they
 * may. That value is in the field for the duration of one instruction, because the rewritten code
 * could not cast it to a type that it has no access to.
 */
@SuppressWarnings("ReferenceEquality") // The scheduler compares objects by identity.
public final class StaleReads {
  /** A location forgets its older writes, so that a read can miss only so many. */
  private static final int MAX_WRITES = 8;

  // A thread is stuck if it has repeated a stale read this often, and within its latest steps.
  private static final int MIN_REPETITIONS = 10;
  private static final int MAX_LOOP_STEPS = 1_000;

  private static final int MAX_DESCRIPTIONS = 5;

  private final long salt;

  /** The choices of a scripted schedule, or null if the seed makes them. */
  private final @Nullable Set<Long> script;

  private final Map<Integer, Optional<Field>> fields = new HashMap<>();
  private final Map<Integer, Long> firstChoices = new HashMap<>();
  private final Map<Long, StaleRead> reads = new LinkedHashMap<>();

  /** The number of writes so far, which is also the number of the latest one. */
  private long writes;

  /** The number of the latest write up to which all threads see all writes. */
  private long published;

  /** The location that holds a stale value at this moment, and its true value. */
  private @Nullable History altered;

  private @Nullable Object trueValue;

  private record Write(
      SimulatedThread thread,
      long number,
      Site site,
      int step,
      @Nullable Object replaced,
      BitSet readers) {}

  /** The latest writes of a field or of an element, which has no {@code field}. */
  record History(Location location, @Nullable Field field, List<Write> latest) {
    @Nullable Object get() throws IllegalAccessException {
      return field == null ? Array.get(location.object, location.part) : field.get(location.object);
    }

    void set(@Nullable Object value) throws IllegalAccessException {
      if (field == null) {
        Array.set(location.object, location.part, value);
      } else {
        field.set(location.object, value);
      }
    }

    boolean isSame(@Nullable Object one, @Nullable Object other) {
      Class<?> type = field == null ? location.object.getClass().componentType() : field.getType();
      return type.isPrimitive() ? Objects.equals(one, other) : one == other;
    }
  }

  /** The stale reads of one thread at one site, with the first write that they have missed. */
  private static final class StaleRead {
    final SimulatedThread thread;
    final Site site;
    final Write missed;
    int count;
    long lastPosition;

    StaleRead(SimulatedThread thread, Site site, Write missed) {
      this.thread = thread;
      this.site = site;
      this.missed = missed;
    }
  }

  StaleReads(RunOptions options) {
    salt = Run.mix(~options.seed());
    long[] switches = options.switches();
    script = switches == null ? null : new HashSet<>();
    for (int i = 0; switches != null && script != null && i < switches.length; i++) {
      script.add(switches[i]);
    }
  }

  // The rewritten code calls the static methods.

  /** Takes the place of {@link AccessHooks#field} for a plain field of the program. */
  public static void field(@Nullable Object owner, int site) throws IllegalAccessException {
    AccessHooks.field(owner, site);
    if (owner != null) {
      access(owner, Objects.requireNonNull(Site.of(site).member()).part, Site.of(site));
    }
  }

  public static void element(@Nullable Object array, int index, int site)
      throws IllegalAccessException {
    AccessHooks.element(array, index, site);
    if (array != null && index >= 0 && index < Array.getLength(array)) {
      access(array, index, Site.of(site));
    }
  }

  /** Follows a read, and puts the true value back. */
  public static void restore() throws IllegalAccessException {
    SimulatedThread self = Hooks.caller();
    StaleReads state = self == null ? null : self.scheduler.run.staleReads;
    if (self != null && state != null && state.altered != null) {
      self.realSections++;
      try {
        state.altered.set(state.trueValue);
        state.altered = null;
      } finally {
        self.realSections--;
      }
    }
  }

  /** Follows anything that might acquire, and lets the caller see all writes so far. */
  public static void acquire() {
    SimulatedThread self = Hooks.caller();
    if (self != null && self.scheduler.run.staleReads != null) {
      self.seenWrites = self.scheduler.run.staleReads.writes;
    }
  }

  /** Lets all threads see all writes so far. */
  public static void fence() {
    SimulatedThread self = Hooks.caller();
    if (self != null && self.scheduler.run.staleReads != null) {
      self.scheduler.run.staleReads.published = self.scheduler.run.staleReads.writes;
    }
  }

  /**
   * Ends the constructor of a class with final fields, and lets all threads see what the caller
   * sees. That includes all that section 17.5 guarantees for the objects behind those fields.
   */
  public static void freeze() {
    SimulatedThread self = Hooks.caller();
    StaleReads state = self == null ? null : self.scheduler.run.staleReads;
    if (self != null && state != null) {
      state.published = Math.max(state.published, self.seenWrites);
      self.publishedWrites = state.writes;
    }
  }

  /** Precedes a call or a return, which has a number other than 0. */
  public static void depart(int transfer) {
    SimulatedThread self = Hooks.caller();
    if (self != null) {
      self.transfer = transfer;
    }
  }

  /** Follows a call or a return. If it was not announced, code without hooks has run. */
  public static void arrive(int transfer) {
    SimulatedThread self = Hooks.caller();
    if (self != null) {
      if (self.transfer != transfer) {
        acquire();
      }
      self.transfer = 0;
    }
  }

  private static void access(Object object, int part, Site site) throws IllegalAccessException {
    SimulatedThread self = Hooks.caller();
    StaleReads state = self == null ? null : self.scheduler.run.staleReads;
    if (self == null || state == null || self.initializers > 0) {
      return;
    }
    Location location = self.scheduler.run.objects.locate(object, part);
    if (location.history == null && !site.onlyReads()) {
      Field field = part >= 0 ? null : state.find(self, location, site);
      if (part >= 0 || field != null) {
        location.history = new History(location, field, new ArrayList<>(2));
      }
    }
    History history = location.history;
    if (history == null) {
      return;
    }
    self.realSections++;
    try {
      if (site.onlyReads()) {
        state.read(self, site, history);
      } else {
        if (history.latest.size() == MAX_WRITES) {
          history.latest.removeFirst();
        }
        history.latest.add(
            new Write(self, ++state.writes, site, self.step, history.get(), new BitSet()));
      }
    } finally {
      self.realSections--;
    }
  }

  /** Returns a field that is about to be written, or null if reflection cannot reach it. */
  private @Nullable Field find(SimulatedThread self, Location location, Site site) {
    Optional<Field> field = fields.get(location.part);
    if (field == null) {
      Member member = Objects.requireNonNull(site.member());
      try {
        // The value that a write replaces is that after the initialiser.
        boolean isStatic = location.object instanceof String;
        Class<?> type =
            Class.forName(member.owner.replace('/', '.'), isStatic, self.scheduler.loader);
        StaticState.use(isStatic ? type : null);
        Field found = type.getDeclaredField(member.name);
        field = Optional.ofNullable(found.trySetAccessible() ? found : null);
      } catch (ReflectiveOperationException | NoClassDefFoundError missingClass) {
        field = Optional.empty();
      }
      fields.put(location.part, field);
    }
    return field.orElse(null);
  }

  private void read(SimulatedThread self, Site site, History history)
      throws IllegalAccessException {
    Write missed = null;
    for (int i = history.latest.size() - 1; i >= 0 && !sees(self, history.latest.get(i)); i--) {
      missed = history.latest.get(i);
    }
    if (missed == null) {
      return;
    }
    trueValue = history.get();
    // The negative numbers keep these choices apart from the switches between threads.
    long choice = ~Trace.id(Integer.toUnsignedLong(site.hash()), self.index);
    if (history.isSame(trueValue, missed.replaced) || !isChosen(self, choice)) {
      history.latest.getLast().readers.set(self.index);
      return;
    }
    history.set(missed.replaced);
    altered = history;
    TraceRecorder trace = self.scheduler.run.trace;
    StaleRead read = reads.get(choice);
    if (read == null) {
      read = new StaleRead(self, site, missed);
      reads.put(choice, read);
      if (trace != null) {
        trace.builder.addSwitch(choice);
      }
    }
    read.count++;
    read.lastPosition = self.position;
    if (trace != null) {
      trace.addStaleRead(self.step, missed.step);
    }
  }

  /**
   * Half of the seeds toss a coin for each choice. The others let a thread see its first racing
   * write and miss all others, as an unsafe publication needs.
   */
  private boolean isChosen(SimulatedThread self, long choice) {
    if (script != null) {
      return script.contains(choice);
    }
    Long first = firstChoices.putIfAbsent(self.index, choice);
    return salt < 0 ? Run.mix(salt + choice) < 0 : first != null && first != choice;
  }

  private boolean sees(SimulatedThread self, Write write) {
    return write.thread == self
        || write.readers.get(self.index)
        || write.number <= Math.max(published, self.seenWrites)
        || write.number <= write.thread.publishedWrites;
  }

  /** Returns a live thread that keeps reading a stale value, or null. */
  @Nullable SimulatedThread stuckThread() {
    for (StaleRead read : reads.values()) {
      SimulatedThread thread = read.thread;
      if (read.count >= MIN_REPETITIONS
          && thread.position - read.lastPosition < MAX_LOOP_STEPS
          && thread.scheduler.threads.live().contains(thread)) {
        return thread;
      }
    }
    return null;
  }

  /** Names the stale reads and the writes that they have missed, in whole lines. */
  String describe() {
    var text =
        new StringJoiner(
                "\n",
                "",
                "\nJava's memory model allows this, because nothing orders the write and the read."
                    + " Guard both with one lock, or\nmake a field volatile: this one, or the one"
                    + " that publishes its object.\n")
            .setEmptyValue("");
    for (StaleRead read : reads.values().stream().limit(MAX_DESCRIPTIONS).toList()) {
      text.add(
          "%s %s, and sees a stale value\n    at %s\n  It misses that %s %s\n    at %s"
              .formatted(
                  read.thread.name(),
                  read.site.action(),
                  read.site.place(),
                  read.missed.thread.name(),
                  read.missed.site.action(),
                  read.missed.site.place()));
    }
    return text.toString();
  }
}
