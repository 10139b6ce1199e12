package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.ModelReductions;
import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import dev.lockstep.tlc.engine.internal.reduction.ViewDependence.Cause;
import dev.lockstep.tlc.engine.internal.reduction.ViewDependence.Doubt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.st.Location;

/**
 * Decides from the text of a spec whether its SYMMETRY and VIEW are sound. The analysis is
 * conservative: it may doubt a sound reduction, but unlike a sample it does not miss a fault that
 * affects few states. Nothing is analysed before it is needed. This class is not thread-safe.
 */
final class StaticAnalysis {

  private static final int MAX_WARNINGS = 3;

  private final LoadedSpec spec;
  private @Nullable ModelFormulas model;
  private @Nullable ViewDependence view;

  StaticAnalysis(LoadedSpec spec) {
    this.spec = spec;
  }

  /** Returns a warning for each of the first doubtful places, or none if the reduction is sound. */
  List<String> warnings() {
    try {
      return Stream.concat(
              warnings(viewDoubts(), "the VIEW"), warnings(symmetryDoubts(), "SYMMETRY"))
          .toList();
    } catch (StackOverflowError e) {
      return List.of(
          "the spec is nested too deeply to show that its SYMMETRY or VIEW is sound. Check the"
              + " model without them");
    }
  }

  private static Stream<String> warnings(List<String> doubts, String reduction) {
    return doubts.stream()
        .distinct()
        .limit(MAX_WARNINGS)
        .map(
            doubt ->
                "%s. This can hide violations, so check the model without %s"
                    .formatted(doubt, reduction));
  }

  /** Returns whether an invariant or a property reads a variable that the view does not mention. */
  boolean propertiesReadOmittedVariables() {
    return hasView()
        && !omitted(names(view().ofAll(List.copyOf(model().properties().values())), Cause.READ))
            .isEmpty();
  }

  /** Returns the variables whose hidden parts a property reads outside of subscripts. */
  Set<String> readByProperty(String name) {
    return hasView()
        ? names(view().of(model().definition(name)), Cause.READ, Cause.FAIRNESS)
        : Set.of();
  }

  /** Returns the variables whose hidden parts a guard or the update of another variable reads. */
  Set<String> readBySteps() {
    Set<String> variables = names(view().ofAction(model().next()), Cause.READ);
    variables.addAll(names(view().ofAll(model().fairness()), Cause.READ));
    return variables;
  }

  /** Returns those of the variables that the view does not mention. */
  Set<String> omitted(Set<String> variables) {
    Set<String> omitted = new TreeSet<>(variables);
    if (!omitted.isEmpty()) {
      omitted.removeAll(model().view().variables());
    }
    return omitted;
  }

  private static Set<String> names(List<Doubt> doubts, Cause... causes) {
    return doubts.stream()
        .filter(doubt -> List.of(causes).contains(doubt.cause()))
        .map(Doubt::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private List<String> viewDoubts() {
    if (!hasView()) {
      return List.of();
    }
    Map<String, List<Doubt>> byReader = new LinkedHashMap<>();
    if (!spec.variables().stream().allMatch(view().visible()::showsAllOf)) {
      byReader.put("an action", view().ofAction(model().next()));
      model()
          .properties()
          .forEach((name, property) -> byReader.put(name, view().ofProperty(property)));
      byReader.put("a constraint", view().ofAll(model().constraints()));
      byReader.put("a fairness condition", view().ofAll(model().fairness()));
    }
    List<String> texts = new ArrayList<>();
    byReader.forEach(
        (reader, doubts) ->
            doubts.stream()
                .min(Comparator.comparing(Doubt::cause))
                .ifPresent(doubt -> texts.add(describe(reader, doubt))));
    for (Expression function : view().visible().uncertainFunctions()) {
      texts.add(
          "the VIEW may show %s on only a part of its domain at %s"
              .formatted(String.join(", ", function.variables()), line(function.location())));
    }
    return texts;
  }

  private String describe(String reader, Doubt doubt) {
    String line = line(doubt.location());
    String hides =
        "the VIEW leaves out %s%s: "
            .formatted(omitted(Set.of(doubt.name())).isEmpty() ? "a part of " : "", doubt.name());
    return switch (doubt.cause()) {
      case READ -> hides + "%s reads it at %s".formatted(reader, line);
      case UPDATE -> hides + "the next view may depend on it through the update at " + line;
      case SUMMARY ->
          hides
              + "after a step, the value that %s reads at %s may depend on it"
                  .formatted(reader, line);
      case FAIRNESS ->
          hides
              + "whether a step counts for the fairness condition at %s may depend on it"
                  .formatted(line);
      case SUBSCRIPT -> hides + "%s has it in the subscript at %s".formatted(reader, line);
      case FAILURE ->
          hides + "whether the expression at %s can be evaluated may depend on it".formatted(line);
      case OPERATOR ->
          "%s at %s may depend on more than the VIEW shows".formatted(doubt.name(), line);
    };
  }

  private List<String> symmetryDoubts() {
    // An undeclared symmetry is used only if the text shows that it is sound.
    if (ModelReductions.declaredPermutations(spec.tool()).length == 0) {
      return List.of();
    }
    Set<String> constants = new HashSet<>();
    return SymmetryDependence.doubts(spec, model()).stream()
        .filter(doubt -> !doubt.is(Kind.CONSTANT) || constants.add(doubt.name()))
        .map(StaticAnalysis::describe)
        .toList();
  }

  private static String describe(Expression doubt) {
    String values = "model values that SYMMETRY treats as interchangeable";
    String line = line(doubt.location());
    return switch (doubt.kind()) {
      case CONSTANT ->
          "the value of %s distinguishes %s, and is used at %s"
              .formatted(doubt.name(), values, line);
      case CHOOSE -> "the CHOOSE at %s may depend on the order of %s".formatted(line, values);
      case EXISTS, FORALL ->
          "whether the quantifier at %s reaches an Assert may depend on the order of %s"
              .formatted(line, values);
      default ->
          "the expression at %s may depend on the order or the names of %s".formatted(line, values);
    };
  }

  private static String line(Location location) {
    return location.source() + ".tla:" + location.beginLine();
  }

  private boolean hasView() {
    return spec.tool().getViewSpec() != null;
  }

  private ModelFormulas model() {
    if (model == null) {
      model = new ModelFormulas(spec.tool());
    }
    return model;
  }

  private ViewDependence view() {
    if (view == null) {
      view = new ViewDependence(model());
    }
    return view;
  }
}
