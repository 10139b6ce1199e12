package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.MessageSet;
import dev.lockstep.conformance.Network;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.harness.internal.WorldFingerprinter.Identity;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.sessions.HashCache;
import dev.lockstep.tlc.internal.sessions.LongCache;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.internal.Codec;
import dev.lockstep.value.internal.CodecException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts the states (worlds) and actions of the code to states and actions of the spec. The same
 * values occur in many worlds, so the conversions of recently seen values and actions are cached.
 * The caches rely on {@code equals} only where it compares all components.
 *
 * <p>This class is thread-safe.
 */
public final class WorldEncoder<M> {

  private static final int MAX_CACHE_SIZE = 1 << 16;

  private static final int MESSAGE_CACHE_SIZE = 1 << 10;

  private static final int KEY_CACHE_SIZE = 1 << 16;

  private final Spec spec;
  private final Codec codec;
  private final List<Variable<M>> variables = new ArrayList<>();
  private final List<Variable<M>> ofNodes = new ArrayList<>();
  private final List<Variable<M>> ofNetwork = new ArrayList<>();
  private final List<Variable<M>> ofWorld = new ArrayList<>();
  private final LongCache keys = new LongCache(KEY_CACHE_SIZE);
  private final ContentHasher contents = new ContentHasher();
  private final Map<Object, Label> actions = new ConcurrentHashMap<>();
  private final HashCache<Encoded> messages = new HashCache<>(MESSAGE_CACHE_SIZE);

  /**
   * A Java value with its TLA+ value. The hash is taken at conversion time, so that the cache does
   * not hide a bug in which the code mutates a value in place.
   */
  private record Encoded(Object java, int hash, TlaValue tla) {
    boolean isOf(Object other, int otherHash) {
      return hash == otherHash && java.equals(other);
    }
  }

  /**
   * A variable of the spec.
   *
   * @param slot the index of the variable in the spec
   * @param fingerprints a cache of TLC's fingerprints of recently seen values
   * @param last the value in the most recently converted state; most steps do not change it
   */
  private record Variable<M>(
      String name,
      int slot,
      Function<World<M>, Object> value,
      ConcurrentHashMap<Object, Long> fingerprints,
      AtomicReference<@Nullable Encoded> last) {}

  /** The variable that holds the messages in flight. */
  public record NetworkVariable<M>() implements Function<World<M>, Object> {
    @Override
    public Object apply(World<M> world) {
      return world.network();
    }
  }

  /** Creates an encoder for a loaded spec. */
  public WorldEncoder(Spec spec, Binding<M> binding) {
    this.spec = spec;
    this.codec = Codec.withModelValues(spec.modelValues());
    binding
        .variables()
        .forEach(
            (name, value) ->
                variables.add(
                    new Variable<>(
                        name,
                        spec.variables().indexOf(name),
                        value,
                        new ConcurrentHashMap<>(),
                        new AtomicReference<>())));
    for (Variable<M> variable : variables) {
      switch (variable.value()) {
        case NodeVariable<M> _ -> ofNodes.add(variable);
        case NetworkVariable<M> _ -> ofNetwork.add(variable);
        default -> ofWorld.add(variable);
      }
    }
  }

  /** Returns the values of the spec's variables in {@code world}, in the order of the binding. */
  public Map<String, TlaValue> values(World<M> world) {
    Map<String, TlaValue> values = new LinkedHashMap<>();
    for (Variable<M> variable : variables) {
      Object value = variable.value().apply(world);
      int hash = Objects.hashCode(value);
      Encoded last = variable.last().get();
      if (last == null || !last.isOf(value, hash)) {
        last = new Encoded(value, hash, encode(value));
        if (isCacheable(value)) {
          variable.last().set(last);
        }
      }
      values.put(variable.name(), last.tla());
    }
    return Collections.unmodifiableMap(values);
  }

  /**
   * Returns the spec state that {@code world} maps to.
   *
   * @throws IllegalArgumentException if there is no such state
   */
  public SpecState state(World<M> world) {
    return spec.state(values(world));
  }

  /**
   * Returns a 64-bit key of the spec state that {@code world} maps to. The key is computed from
   * TLC's fingerprints of the values. Every variable is evaluated each time, because it may read
   * what the fingerprint of a world omits, such as the order of a set or a field of a core.
   *
   * @throws IllegalArgumentException if there is no such state
   */
  long key(World<M> world) {
    return key(variables, world);
  }

  /**
   * Returns the {@link #key} of a world without hidden content, reusing the terms of recent worlds.
   * As without symmetry, the functions of the binding are called anew for each new class of worlds.
   *
   * @param isKnown whether the search has reached a world of the same symmetry class
   */
  long key(World<M> world, Identity identity, boolean isKnown) {
    return cachedKey(ofNodes, world, isKnown ? identity.statuses() : ~identity.exact())
        + cachedKey(ofNetwork, world, identity.network())
        + cachedKey(ofWorld, world, identity.exact());
  }

  /** Returns the terms of some variables, given the hash of the part of a world that they read. */
  private long cachedKey(List<Variable<M>> some, World<M> world, long part) {
    if (some.isEmpty()) {
      return 0;
    }
    long key = keys.get(part);
    if (key == LongCache.ABSENT) {
      key = key(some, world);
      keys.put(part, key);
    }
    return key;
  }

  private long key(List<Variable<M>> some, World<M> world) {
    long key = 0;
    for (Variable<M> variable : some) {
      key += HashMixer.of(variable.slot(), fingerprint(variable, world));
    }
    return key;
  }

  private long fingerprint(Variable<M> variable, World<M> world) {
    NodeVariable.OfEach<M> each =
        variable.value() instanceof NodeVariable.OfEach<M> function ? function : null;
    Object value = each == null ? variable.value().apply(world) : each.values(world);
    Long known = variable.fingerprints().get(value);
    if (known != null) {
      return known;
    }
    Object whole = each == null ? value : each.function(world, (List<?>) value);
    return cached(variable.fingerprints(), value, value, () -> spec.fingerprint(encode(whole)));
  }

  /**
   * Returns the entry for a key that a cache lacks. If {@code equals} may ignore a part of the
   * key's content, the entry is stored under the key together with a hash of that content.
   */
  private <V> V cached(Map<Object, V> cache, Object key, Object content, Supplier<V> compute) {
    Object exact = isCacheable(content) ? key : new ContentKey(key, contents.hash(content, 0));
    V known = exact instanceof ContentKey ? cache.get(exact) : null;
    if (known == null) {
      known = compute.get();
      if (cache.size() >= MAX_CACHE_SIZE) {
        cache.clear();
      }
      cache.put(exact, known);
    }
    return known;
  }

  private record ContentKey(Object value, long content) {}

  /** Returns a fingerprint of a step, from its action and the key of its target. */
  static long stepKey(Label action, long target) {
    return HashMixer.of(action.hash(), target);
  }

  /**
   * Returns the {@link #key} of the target of each step that the spec takes from {@code source}.
   */
  static long[] targetKeys(SpecState source, List<SpecStep> steps) {
    // The targets reuse these fingerprints for the values that they share with the source.
    long[] before = source.fingerprints(source);
    long sourceKey = 0;
    for (int slot = 0; slot < before.length; slot++) {
      sourceKey += HashMixer.of(slot, before[slot]);
    }
    long[] keys = new long[steps.size()];
    for (int i = 0; i < keys.length; i++) {
      SpecStep step = steps.get(i);
      long[] after = step.target().fingerprints(source);
      long key = sourceKey;
      for (int slot = 0; slot < after.length; slot++) {
        if (after[slot] != before[slot]) {
          key += HashMixer.of(slot, after[slot]) - HashMixer.of(slot, before[slot]);
        }
      }
      keys[i] = key;
    }
    return keys;
  }

  /** An action in the spec's notation. */
  static final class Label {
    private final ActionCall call;
    private final long hash;

    /** An equal call of the spec, which reuses the objects of frequent calls. */
    private ActionCall matched;

    /** The hashes of the code's action under each permutation, once a signature needs them. */
    volatile long @Nullable [] permuted;

    private Label(ActionCall call) {
      this.call = call;
      this.matched = call;
      this.hash = HashMixer.of(call.toString());
    }

    ActionCall call() {
      return call;
    }

    /**
     * Returns a hash of the action's text, which is the same in every JVM. Different actions can
     * have the same text, so the hash cannot replace {@link #is}.
     */
    long hash() {
      return hash;
    }

    /** Returns whether this is {@code other}. */
    @SuppressWarnings("ReferenceEquality") // comparing records is slow
    boolean is(ActionCall other) {
      if (other != matched) {
        if (!call.equals(other)) {
          return false;
        }
        matched = other;
      }
      return true;
    }
  }

  /** Returns the action in the spec's notation, with its hash. */
  Label label(Action action) {
    Label known = actions.get(action);
    return known != null
        ? known
        : cached(actions, action, action.arguments(), () -> newLabel(action));
  }

  private Label newLabel(Action action) {
    return new Label(
        new ActionCall(action.name(), action.arguments().stream().map(codec::encode).toList()));
  }

  /** Returns the action in the spec's notation. */
  public ActionCall call(Action action) {
    return label(action).call();
  }

  private static boolean isCacheable(Object value) {
    return ContentHasher.hasExactEquals(
        value instanceof MessageSet<?> set ? set.messages() : value);
  }

  private TlaValue encode(Object value) {
    if (value instanceof MessageSet<?> set) {
      try {
        return encodeEach(set.messages());
      } catch (CodecException e) {
        // Encode the whole set instead, so that the codec's error names the offending message.
      }
    }
    return codec.encode(value instanceof Network<?> network ? network.content() : value);
  }

  private TlaValue encodeEach(List<?> set) {
    List<TlaValue> elements = new ArrayList<>(set.size());
    for (Object message : set) {
      elements.add(message(message));
    }
    return TlaValue.set(elements);
  }

  /** Returns a message as a TLA+ value. */
  TlaValue message(Object message) {
    int hash = message.hashCode();
    long spread = HashMixer.of(0, hash);
    Encoded known = messages.get(spread);
    if (known == null || !known.isOf(message, hash)) {
      known = new Encoded(message, hash, codec.encode(message));
      if (isCacheable(message)) {
        messages.put(spread, known);
      }
    }
    return known.tla();
  }
}
