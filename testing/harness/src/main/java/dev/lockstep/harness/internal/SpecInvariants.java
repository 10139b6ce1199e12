package dev.lockstep.harness.internal;

import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.World;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Evaluates the invariants of a spec in worlds (states of the whole cluster that runs the code), so
 * that they do not have to be rewritten in Java.
 *
 * <p>This class is thread-safe as long as the spec is open.
 *
 * @param <M> the message type of the protocol
 */
public final class SpecInvariants<M> {

  private final Spec spec;
  private final SpecStateCache<M> states;
  private final List<String> names;
  private final Set<String> assumingNoLoss;

  /**
   * Selects the invariants that the models of a protocol check and that the spec itself defines.
   *
   * @param files the files of the protocol
   * @param spec the spec that evaluates the invariants, loaded with the same constants as the
   *     worlds
   * @throws SpecException if no model can be loaded
   */
  public SpecInvariants(SpecFiles files, Spec spec, Binding<M> binding) throws SpecException {
    this.spec = spec;
    this.states = new SpecStateCache<>(new WorldEncoder<>(spec, binding));
    this.names = definedInSpec(spec, checkedInvariants(files));
    this.assumingNoLoss = binding.assumingNoLoss();
  }

  /** Returns the names of the invariants. */
  public List<String> names() {
    return names;
  }

  /** Returns the names of the invariants that hold even if messages are lost. */
  public List<String> despiteLoss() {
    return names.stream().filter(name -> !assumingNoLoss.contains(name)).toList();
  }

  /**
   * Returns whether an invariant holds in {@code world}. An invariant that TLC cannot evaluate
   * there counts as violated, because the world has values of an unexpected type.
   *
   * @throws IllegalArgumentException if there is no such invariant
   */
  public boolean holds(String name, World<M> world) {
    try {
      return spec.holds(name, states.stateOf(world));
    } catch (SpecException e) {
      return false;
    }
  }

  /**
   * Returns the action properties of the same spec. They share a cache with the invariants, so each
   * world is converted only once.
   *
   * @param files the files of the protocol
   * @throws SpecException if the configuration of a model cannot be read
   */
  public SpecActionProperties<M> actionProperties(SpecFiles files) throws SpecException {
    return new SpecActionProperties<>(files, spec, states, assumingNoLoss);
  }

  private static List<String> checkedInvariants(SpecFiles files) throws SpecException {
    Optional<Model> model = files.protocol().models().stream().filter(Model::conform).findFirst();
    if (model.isEmpty()) {
      return List.of();
    }
    try (Spec loaded = Spec.load(files.model(model.get()))) {
      return loaded.invariants();
    }
  }

  private static List<String> definedInSpec(Spec spec, List<String> names) throws SpecException {
    List<String> defined = new ArrayList<>();
    SpecState state = spec.initialStates().getFirst();
    for (String name : names) {
      if (isDefined(spec, name, state)) {
        defined.add(name);
      }
    }
    return List.copyOf(defined);
  }

  /**
   * Returns whether the spec defines an invariant. It does not define those that use the variables
   * of a model, such as a history.
   */
  private static boolean isDefined(Spec spec, String name, SpecState state) throws SpecException {
    try {
      spec.evaluate(name, state);
      return true;
    } catch (IllegalArgumentException unknown) {
      return false;
    }
  }
}
