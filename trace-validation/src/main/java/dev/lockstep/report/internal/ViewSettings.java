package dev.lockstep.report.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.diagram.internal.FieldOrder;
import dev.lockstep.diagram.internal.MessageFields;
import dev.lockstep.diagram.internal.Nodes;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.diagram.internal.ViewHints;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of the state view, which is the script that draws a state as one card for each node.
 * The settings are a JSON object with these members:
 *
 * <ul>
 *   <li>{@code hints}: the merged {@linkplain ViewHints hints} of the spec's modules. The diagram
 *       supplies the network and the routes, unless the hints do.
 *   <li>{@code order}: the variables in the order of their declaration.
 *   <li>{@code processes}: the processes to which the diagram gives a fixed name.
 *   <li>{@code families} and {@code ofNodes}: the {@link Nodes}, and the variables that are
 *       functions of them. {@code faulty} has the nodes that the hint of that name selects.
 *   <li>{@code sets}: the constants that are sets of atoms.
 *   <li>{@code networks} and {@code carriers}: the variables that are named like a network, and all
 *       whose names allow messages in flight.
 *   <li>{@code envelope}: the usual names of the fields that hold a message's type and endpoints.
 *   <li>{@code records}: the fields of each kind of record, in the spec's order. They tell a record
 *       from a function of strings, which is the same kind of value.
 * </ul>
 */
public final class ViewSettings {

  /** The resource names of the view's scripts, in the order in which they run. */
  public static final List<String> SCRIPTS =
      List.of(
          "/dev/lockstep/report/values.js",
          "/dev/lockstep/report/internal/view-values.js",
          "/dev/lockstep/report/internal/view-boxes.js",
          "/dev/lockstep/report/internal/view-cards.js",
          "/dev/lockstep/report/internal/view-network.js",
          "/dev/lockstep/report/internal/view-figures.js",
          "/dev/lockstep/report/internal/view.js");

  /** The resource names of the view's style sheets. */
  public static final List<String> STYLES = List.of("/dev/lockstep/report/internal/view.css");

  /** The size above which a constant set is left out. */
  private static final int MAX_SET_SIZE = 1000;

  private ViewSettings() {}

  /** Returns the view's scripts, followed by the scripts of a page. */
  public static List<String> scriptsWith(String... own) {
    return Stream.concat(SCRIPTS.stream(), Stream.of(own)).toList();
  }

  /** Returns the view's style sheets, followed by the style sheets of a page. */
  public static List<String> stylesWith(String... own) {
    return Stream.concat(STYLES.stream(), Stream.of(own)).toList();
  }

  /**
   * Returns the settings for the runs of a spec from {@code start}.
   *
   * @param source the source of {@code spec}, beside whose modules the hints are looked for
   * @throws SpecException if a file with hints cannot be read or is wrong
   */
  public static ObjectNode of(
      Spec spec, SpecSource source, Optional<Diagram> diagram, Map<String, TlaValue> start)
      throws SpecException {
    ViewHints found = ViewHints.of(source, spec.variables(), spec.constants().keySet());
    ObjectNode settings = of(spec, found.merged(), diagram, start);
    ArrayNode records = settings.withArrayProperty("records");
    FieldOrder.in(found.moduleTexts())
        .all()
        .forEach(fields -> fields.forEach(records.addArray()::add));
    return settings;
  }

  /** Returns settings that have all members, but no facts about a spec. */
  static ObjectNode empty() {
    ObjectNode settings = JsonNodeFactory.instance.objectNode();
    List.of("hints", "sets").forEach(settings::putObject);
    List.of("order", "processes", "families", "ofNodes", "networks", "carriers", "records")
        .forEach(settings::putArray);
    ObjectNode envelope = settings.putObject("envelope");
    MessageFields.TYPES.forEach(envelope.putArray("type")::add);
    MessageFields.SENDERS.forEach(envelope.putArray("from")::add);
    MessageFields.RECEIVERS.forEach(envelope.putArray("to")::add);
    return settings;
  }

  /** Returns the settings with the given hints, and without the order of fields. */
  static ObjectNode of(
      Spec spec, ObjectNode hints, Optional<Diagram> diagram, Map<String, TlaValue> start) {
    ObjectNode settings = empty();
    settings.set("hints", hints);
    spec.variables().forEach(settings.putArray("order")::add);
    ArrayNode processes = settings.putArray("processes");
    // The abstract spec that a protocol refines does not have its network and processes.
    if (diagram.isPresent()
        && (diagram.get().network().isEmpty()
            || spec.variables().contains(diagram.get().network()))) {
      addRoutes(hints, diagram.get());
      diagram.get().actors().values().stream()
          .filter(actor -> !actor.startsWith("$"))
          .distinct()
          .forEach(processes::add);
    }
    Nodes nodes = new Nodes(spec, hints, start);
    for (Nodes.Family family : nodes.families()) {
      ObjectNode json = settings.withArrayProperty("families").addObject();
      family.nodes().forEach(json.put("name", family.name()).putArray("nodes")::add);
    }
    if (hints.has("faulty")) {
      Nodes.named(spec, hints.path("faulty").asText(), start)
          .nodes()
          .forEach(settings.putArray("faulty")::add);
    }
    nodes.variables().forEach(settings.putArray("ofNodes")::add);
    spec.variables().stream()
        .filter(Roles.NETWORK.asPredicate())
        .forEach(settings.putArray("networks")::add);
    spec.variables().stream()
        .filter(Roles.NOT_IN_FLIGHT.asPredicate().negate())
        .forEach(settings.putArray("carriers")::add);
    for (Map.Entry<String, TlaValue> constant : spec.constants().entrySet()) {
      if (constant.getValue() instanceof TlaValue.SetOf set
          && set.elements().size() <= MAX_SET_SIZE) {
        ArrayNode words = settings.withObjectProperty("sets").putArray(constant.getKey());
        Nodes.elements(set).forEach(words::add);
      }
    }
    return settings;
  }

  private static void addRoutes(ObjectNode hints, Diagram diagram) {
    if (!hints.has("network") && !diagram.network().isEmpty()) {
      hints.putArray("network").add(diagram.network());
    }
    ObjectNode routes = hints.withObjectProperty("routes");
    diagram
        .messages()
        .forEach(
            (type, route) -> {
              if (!routes.has(type)) {
                routes.putObject(type).put("from", route.from()).put("to", route.to());
              }
            });
  }
}
