package dev.lockstep.report.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.diagram.internal.ParameterNames;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The facts about a spec that are needed to draw its runs. A run can be drawn without them, so a
 * failure to get them is only a warning.
 *
 * @param roles the acting processes and the routes of messages
 * @param view the {@linkplain ViewSettings settings} of the state view
 * @param warnings the reasons why the drawing is plainer than it could be
 */
public record SpecLayout(
    Roles roles, ParameterNames names, ObjectNode view, List<String> warnings) {

  /** Returns the layout of a loaded spec, for runs from {@code start}. */
  public static SpecLayout of(
      Spec spec, SpecSource source, Optional<Diagram> diagram, Map<String, TlaValue> start) {
    Roles roles = Roles.of(diagram, spec, start);
    ParameterNames names = new ParameterNames(spec.actions());
    try {
      return new SpecLayout(roles, names, ViewSettings.of(spec, source, diagram, start), List.of());
    } catch (SpecException e) {
      String place = e.file() + (e.line() > 0 ? ", line " + e.line() + "," : "");
      String warning = "the hints in %s are ignored: %s".formatted(place, e.getMessage());
      return new SpecLayout(
          roles,
          names,
          ViewSettings.of(spec, JsonNodeFactory.instance.objectNode(), diagram, start),
          List.of(warning));
    }
  }

  /** Loads a spec and returns its layout. */
  public static SpecLayout of(
      SpecSource source, Optional<Diagram> diagram, Map<String, TlaValue> start) {
    try (Spec spec = Spec.load(source)) {
      return of(spec, source, diagram, start);
    } catch (SpecException e) {
      String warning = "the nodes are not known: " + e.getMessage();
      return new SpecLayout(
          Roles.of(Optional.empty()), ParameterNames.NONE, ViewSettings.empty(), List.of(warning));
    }
  }
}
