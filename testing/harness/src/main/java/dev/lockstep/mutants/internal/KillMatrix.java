package dev.lockstep.mutants.internal;

import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.mutants.internal.KillLayer.Finding;
import dev.lockstep.mutants.internal.KillLayer.Subject;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table that shows which layer (kind of check) detects, or kills, which mutant (deliberately
 * wrong version of the code). It also has a row for the control, which is the unchanged code. Any
 * fault that a layer finds in the control is a false alarm.
 *
 * @param layers the names of the layers, in order
 * @param control the results for the unchanged code
 * @param rows the results for each mutant
 */
public record KillMatrix(List<String> layers, Row control, List<Row> rows) {

  static final String CONTROL = "control";
  static final Finding NO_FINDING = new Finding(false, Duration.ZERO, OptionalInt.empty(), "");

  /**
   * The results for one version of the code.
   *
   * @param id the id of the mutant, or {@code control}
   * @param fault a description of the fault
   * @param findings one result for each layer, in the order of the layers
   */
  public record Row(String id, String fault, List<Finding> findings) {

    /** Copies the findings. */
    public Row {
      findings = List.copyOf(findings);
    }

    /** Returns whether any layer found this version to be wrong. */
    public boolean killed() {
      return findings.stream().anyMatch(Finding::killed);
    }
  }

  /** Copies the lists. */
  public KillMatrix {
    layers = List.copyOf(layers);
    rows = List.copyOf(rows);
  }

  /**
   * Checks every mutant with every layer, in one model after another until the layer kills it. A
   * mutant that survives is checked again with the {@linkplain KillLayer#patient patient} versions
   * of the layers.
   *
   * @param files the files of the protocol
   * @param models the models; each mutant must differ from the correct code in at least one
   * @param budget the budget for one check of one mutant by one layer
   * @param effects the cache of the models in which the mutants differ
   * @param listener receives the id of each version of the code before it is checked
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
    List<LoadedModel<M>> loaded = new ArrayList<>();
    try {
      for (Model model : models) {
        loaded.add(LoadedModel.load(files, model, set.binding()));
      }
      listener.accept(CONTROL);
      Row control =
          row(
              CONTROL,
              "none",
              layers,
              layer ->
                  checkUntilKilled(
                      loaded.stream()
                          .map(model -> new Subject<>(model, model.cluster(), Optional.empty())),
                      layer,
                      budget));
      List<Row> rows = new ArrayList<>();
      for (Mutant<M> mutant : set.mutants()) {
        listener.accept(mutant.id());
        Predicate<Subject<M>> differs = wrong -> effects.differs(wrong.model(), mutant, budget);
        if (subjects(mutant, loaded).noneMatch(differs)) {
          throw new NoEffectException(
              mutant.id(), models.stream().map(Model::name).collect(Collectors.joining(", ")));
        }
        LayerCheck look =
            layer -> checkUntilKilled(subjects(mutant, loaded).filter(differs), layer, budget);
        Row row = row(mutant.id(), mutant.fault(), layers, look);
        rows.add(row.killed() ? row : recheckPatiently(row, layers, look));
      }
      return new KillMatrix(layers.stream().map(KillLayer::name).toList(), control, rows);
    } finally {
      loaded.forEach(LoadedModel::close);
    }
  }

  /**
   * Repeats the checks of the layers that have a patient version. The others would find the same.
   */
  private static Row recheckPatiently(Row row, List<? extends KillLayer> layers, LayerCheck look)
      throws SpecException {
    List<Finding> findings = new ArrayList<>();
    for (int i = 0; i < layers.size(); i++) {
      KillLayer layer = layers.get(i);
      KillLayer patient = layer.patient();
      findings.add(patient.equals(layer) ? row.findings().get(i) : look.run(patient));
    }
    return new Row(row.id(), row.fault(), findings);
  }

  private static <M> Stream<Subject<M>> subjects(Mutant<M> mutant, List<LoadedModel<M>> models) {
    return models.stream()
        .map(model -> new Subject<>(model, code(mutant, model), Optional.of(mutant)));
  }

  static <M> Cluster<M> code(Mutant<M> mutant, LoadedModel<M> model) {
    return model.restrict(mutant.cluster().apply(model.constants()));
  }

  /** Checks one subject after another until a fault is found. The stream is consumed lazily. */
  private static <M> Finding checkUntilKilled(
      Stream<Subject<M>> subjects, KillLayer layer, Budget budget) throws SpecException {
    Finding found = NO_FINDING;
    Iterator<Subject<M>> all = subjects.iterator();
    while (all.hasNext()) {
      found = plusElapsed(found.elapsed(), layer.look(all.next(), budget));
      if (found.killed() || !layer.looksAtModel()) {
        break;
      }
    }
    return found;
  }

  /**
   * Checks shared faults. For each mutant that has a twin, the fault is put into both spec and
   * code. The layers then check the pair in each model in which the fault has an effect, until one
   * of them finds it. The control is the unchanged spec and code in the first model.
   *
   * @param models models in which the faults can cause a violation
   * @param layers the layers; the first is always run, because it is the one that must not find the
   *     faults
   * @param all whether all layers are run. If false, the layers after the first are run only until
   *     one finds the fault, the control is not checked, and a layer that was not run has found
   *     nothing
   */
  public static <M> KillMatrix both(
      MutantSet<M> set,
      SpecFiles files,
      List<Model> models,
      List<? extends KillLayer> layers,
      boolean all,
      Budget budget,
      Effects effects,
      Consumer<String> listener)
      throws SpecException {
    return new SharedFaultCheck<>(set, files, models, layers, all, budget, effects).run(listener);
  }

  /** One check of shared faults. The components are the parameters of {@link #both}. */
  private record SharedFaultCheck<M>(
      MutantSet<M> set,
      SpecFiles files,
      List<Model> models,
      List<? extends KillLayer> layers,
      boolean all,
      Budget budget,
      Effects effects) {

    KillMatrix run(Consumer<String> listener) throws SpecException {
      Map<KillLayer, Finding> ofControl = new HashMap<>();
      if (all) {
        listener.accept(CONTROL);
        try (LoadedModel<M> smallest = LoadedModel.load(files, models.getFirst(), set.binding())) {
          Subject<M> control = new Subject<>(smallest, smallest.cluster(), Optional.empty());
          runLayers(ofControl, control);
        }
      }
      Row control = row(CONTROL, "none", layers, layer -> found(ofControl, layer));
      List<Mutant<M>> mutants =
          set.mutants().stream().filter(mutant -> mutant.twin().isPresent()).toList();
      findEffects(mutants);
      List<Row> rows = new ArrayList<>();
      for (Mutant<M> mutant : mutants) {
        listener.accept(mutant.id());
        rows.add(check(mutant));
      }
      return new KillMatrix(layers.stream().map(KillLayer::name).toList(), control, rows);
    }

    /**
     * Finds the first model in which each mutant differs. For most mutants that is the first model.
     */
    private void findEffects(List<Mutant<M>> mutants) throws SpecException {
      List<Mutant<M>> equal = mutants;
      for (Model model : models) {
        if (equal.isEmpty()) {
          return;
        }
        try (LoadedModel<M> right = LoadedModel.load(files, model, set.binding())) {
          effects.computeEffects(right, equal, budget);
        }
        equal =
            equal.stream()
                .filter(mutant -> !effects.known(model.name(), mutant).orElseThrow())
                .toList();
      }
    }

    private Row check(Mutant<M> mutant) throws SpecException {
      Model twin = files.protocol().model(mutant.twin().orElseThrow());
      Map<KillLayer, Finding> found = new HashMap<>();
      for (Model model : models) {
        if (isFound(found) || layers.stream().noneMatch(layer -> needsToRun(layer, found))) {
          break;
        }
        if (!differs(mutant, model)) {
          continue;
        }
        SpecSource source = SharedFaultSpec.source(files, model, twin);
        try (LoadedModel<M> both = LoadedModel.load(files, source, model, set.binding())) {
          Subject<M> wrong = new Subject<>(both, code(mutant, both), Optional.of(mutant));
          runLayers(found, wrong);
        }
      }
      return row(mutant.id(), mutant.fault(), layers, layer -> found(found, layer));
    }

    private boolean differs(Mutant<M> mutant, Model model) throws SpecException {
      Optional<Boolean> known = effects.known(model.name(), mutant);
      if (known.isPresent()) {
        return known.get();
      }
      // Close this model before the wrong spec is loaded, so that the latter can reuse its copy of
      // TLC.
      try (LoadedModel<M> right = LoadedModel.load(files, model, set.binding())) {
        return effects.differs(right, mutant, budget);
      }
    }

    private void runLayers(Map<KillLayer, Finding> found, Subject<M> subject) throws SpecException {
      for (KillLayer layer : layers) {
        if ((all || !isFound(found)) && needsToRun(layer, found)) {
          Duration before = found(found, layer).elapsed();
          found.put(layer, plusElapsed(before, layer.look(subject, budget)));
        }
      }
    }
  }

  private static boolean isFound(Map<KillLayer, Finding> found) {
    return found.values().stream().anyMatch(Finding::killed);
  }

  private static boolean needsToRun(KillLayer layer, Map<KillLayer, Finding> found) {
    return layer.looksAtModel() || !found.containsKey(layer);
  }

  private static Finding found(Map<KillLayer, Finding> found, KillLayer layer) {
    return found.getOrDefault(layer, NO_FINDING);
  }

  static Finding plusElapsed(Duration before, Finding found) {
    return new Finding(
        found.killed(), before.plus(found.elapsed()), found.length(), found.evidence());
  }

  private interface LayerCheck {
    Finding run(KillLayer layer) throws SpecException;
  }

  private static Row row(String id, String fault, List<? extends KillLayer> layers, LayerCheck look)
      throws SpecException {
    List<Finding> findings = new ArrayList<>();
    for (KillLayer layer : layers) {
      findings.add(look.run(layer));
    }
    return new Row(id, fault, findings);
  }

  /**
   * Joins the matrices of single layers into one.
   *
   * @param matrices at least one matrix; all must have the same mutants in the same order
   * @throws IllegalArgumentException if their mutants differ
   */
  public static KillMatrix join(List<KillMatrix> matrices) {
    KillMatrix first = matrices.getFirst();
    List<String> ids = ids(first);
    if (!matrices.stream().allMatch(matrix -> ids(matrix).equals(ids))) {
      throw new IllegalArgumentException("matrices about different mutants");
    }
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < first.rows().size(); i++) {
      int index = i;
      rows.add(
          join(matrices.stream().map(matrix -> matrix.rows().get(index)).toList(), ids.get(i)));
    }
    return new KillMatrix(
        matrices.stream().flatMap(matrix -> matrix.layers().stream()).toList(),
        join(matrices.stream().map(KillMatrix::control).toList(), first.control().id()),
        rows);
  }

  private static Row join(List<Row> same, String id) {
    return new Row(
        id,
        same.getFirst().fault(),
        same.stream().flatMap(row -> row.findings().stream()).toList());
  }

  private static List<String> ids(KillMatrix matrix) {
    return matrix.rows().stream().map(Row::id).toList();
  }

  /** Returns the mutants that no layer killed. */
  public List<Row> survivors() {
    return rows.stream().filter(row -> !row.killed()).toList();
  }
}
