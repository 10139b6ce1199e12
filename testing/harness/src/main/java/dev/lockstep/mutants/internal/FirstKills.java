package dev.lockstep.mutants.internal;

import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.mutants.internal.KillLayer.Finding;
import dev.lockstep.mutants.internal.KillLayer.Subject;
import dev.lockstep.mutants.internal.KillMatrix.Row;
import dev.lockstep.tlc.SpecException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Determines whether every mutant is killed (detected), without finding out all the checks that can
 * kill it. This class gives each mutant to one layer (kind of check) after another, and stops when
 * a layer kills it. In contrast, {@link KillMatrix} gives each mutant to all layers, which takes
 * many times as long.
 *
 * <p>The code runs many times faster alone than together with its spec. This class therefore first
 * runs the code alone, to find a model in which the mutant differs from the correct code, and the
 * distance of that difference from the start. The layers that need a model then check the mutant
 * only in that model and within that distance. Only one model is open at a time, because each model
 * needs its own copy of TLC, and the JIT compiler has to compile each copy separately.
 */
public final class FirstKills<M> {

  /**
   * The number of worlds that the first pass searches for a difference. Most mutants differ early.
   */
  private static final int FIRST_PASS_WORLDS = 1_000;

  private static final int SECOND_PASS_WORLDS = 10_000;

  /**
   * The comparison visits states in another order, but reaches the difference after a similar
   * number.
   */
  private static final int FIRST_PASS_STATES_PER_WORLD = 2;

  /**
   * If worlds have many successors, the comparison needs many more states. Only the second pass
   * allows that many.
   */
  private static final int SECOND_PASS_STATES_PER_WORLD = 16;

  private static final long MIN_STATES = 100;

  private final SpecFiles files;
  private final MutantSet<M> set;
  private final List<Model> models;
  private final List<? extends KillLayer> layers;
  private final Budget budget;
  private final Consumer<String> listener;
  private final Map<String, List<Finding>> findings = new HashMap<>();
  private final List<Finding> control;
  private final Set<Integer> usedLayers = new HashSet<>();

  private FirstKills(
      MutantSet<M> set,
      SpecFiles files,
      List<Model> models,
      List<? extends KillLayer> layers,
      Budget budget,
      Consumer<String> listener) {
    this.set = set;
    this.files = files;
    this.models = models;
    this.layers = layers;
    this.budget = budget;
    this.listener = listener;
    this.control = emptyFindings();
  }

  /**
   * Gives each mutant to one layer after another, until a layer kills it. A mutant that survives is
   * then given to all layers, as in {@link KillMatrix#run}. Each layer that is used also runs a
   * short check of the control, which is the unchanged code.
   *
   * @param files the files of the protocol
   * @param models models in which the mutants differ from the correct code
   * @param layers the layers, in the order in which they are tried
   * @param budget the budget for one check of one mutant by one layer
   * @param effects the cache of the models in which the mutants differ
   * @param listener receives the id of each mutant that is killed, or is given to all layers
   * @return the matrix, in which a layer that was not tried has found nothing
   * @throws NoEffectException if a mutant behaves exactly like the correct code
   */
  public static <M> KillMatrix run(
      MutantSet<M> set,
      SpecFiles files,
      List<Model> models,
      List<? extends KillLayer> layers,
      Budget budget,
      Effects effects,
      Consumer<String> listener)
      throws SpecException {
    return new FirstKills<>(set, files, models, layers, budget, listener).run(effects);
  }

  private KillMatrix run(Effects effects) throws SpecException {
    checkInModels(FIRST_PASS_WORLDS, FIRST_PASS_STATES_PER_WORLD);
    checkWithoutModels(/* brief= */ true);
    checkInModels(SECOND_PASS_WORLDS, SECOND_PASS_STATES_PER_WORLD);
    checkWithoutModels(/* brief= */ false);
    Map<String, Row> rows = new HashMap<>();
    for (Mutant<M> mutant : set.mutants()) {
      rows.put(mutant.id(), new Row(mutant.id(), mutant.fault(), findings(mutant)));
    }
    Set<String> survivors = survivors().stream().map(Mutant::id).collect(Collectors.toSet());
    if (!survivors.isEmpty()) {
      KillMatrix patient =
          KillMatrix.run(
              new MutantSubset<>(set, survivors), files, models, layers, budget, effects, listener);
      patient.rows().forEach(row -> rows.put(row.id(), row));
    }
    return new KillMatrix(
        layers.stream().map(KillLayer::name).toList(),
        new Row(KillMatrix.CONTROL, "none", control),
        set.mutants().stream().map(mutant -> rows.get(mutant.id())).toList());
  }

  /**
   * Checks each survivor with the first model-dependent layer, in the models in which it differs.
   */
  private void checkInModels(int worlds, int statesPerWorld) throws SpecException {
    int column = 0;
    while (column < layers.size() && !layers.get(column).looksAtModel()) {
      column++;
    }
    for (Model model : column < layers.size() ? models : List.<Model>of()) {
      List<Mutant<M>> survivors = survivors();
      if (survivors.isEmpty()) {
        return;
      }
      try (LoadedModel<M> loaded = LoadedModel.load(files, model, set.binding())) {
        Map<String, Integer> differences = Effects.firstDifferences(loaded, survivors, worlds);
        for (Mutant<M> mutant : survivors) {
          Integer difference = differences.get(mutant.id());
          if (difference != null) {
            long states = Math.max(MIN_STATES, (long) statesPerWorld * difference);
            check(loaded, mutant, column, layers.get(column), budget.atMost(states));
          }
        }
      }
    }
  }

  /** Checks the survivors with the layers that do not depend on a model. */
  private void checkWithoutModels(boolean brief) throws SpecException {
    if (survivors().isEmpty()) {
      return;
    }
    try (LoadedModel<M> any = LoadedModel.load(files, models.getFirst(), set.binding())) {
      for (int column = 0; column < layers.size(); column++) {
        KillLayer layer = layers.get(column);
        if (layer.looksAtModel() || (!brief && layer.brief().equals(layer))) {
          continue;
        }
        for (Mutant<M> mutant : survivors()) {
          check(any, mutant, column, brief ? layer.brief() : layer, budget);
        }
      }
    }
  }

  private void check(
      LoadedModel<M> model, Mutant<M> mutant, int column, KillLayer layer, Budget limit)
      throws SpecException {
    if (usedLayers.add(column)) {
      Subject<M> right = new Subject<>(model, model.cluster(), Optional.empty());
      control.set(column, layer.look(right, budget.atMost(MIN_STATES)));
    }
    Subject<M> wrong = new Subject<>(model, KillMatrix.code(mutant, model), Optional.of(mutant));
    List<Finding> found = findings(mutant);
    found.set(
        column, KillMatrix.plusElapsed(found.get(column).elapsed(), layer.look(wrong, limit)));
    if (found.get(column).killed()) {
      listener.accept(mutant.id());
    }
  }

  private List<Mutant<M>> survivors() {
    return set.mutants().stream()
        .filter(mutant -> findings(mutant).stream().noneMatch(Finding::killed))
        .toList();
  }

  private List<Finding> findings(Mutant<M> mutant) {
    return findings.computeIfAbsent(mutant.id(), id -> emptyFindings());
  }

  private List<Finding> emptyFindings() {
    return new ArrayList<>(Collections.nCopies(layers.size(), KillMatrix.NO_FINDING));
  }
}
