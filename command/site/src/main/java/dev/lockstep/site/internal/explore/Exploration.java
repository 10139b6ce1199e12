package dev.lockstep.site.internal.explore;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.catalog.internal.UnknownNameException;
import dev.lockstep.site.internal.playground.LivePlayground;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A description of the spec that {@code lockstep explore} serves. The command creates it, and
 * passes it as JSON to the process that loads the spec.
 *
 * @param title the title of the page
 * @param names for a spec of the catalog, the protocol and the name of its playground, exercise or
 *     model. For a user's spec, the module, the name and the text of the configuration, and the
 *     search path
 * @param steps the run at which the page opens, or an empty string for the usual start
 */
public record Exploration(Kind kind, String title, List<String> names, String steps) {

  /** The kinds of specs. */
  public enum Kind {
    /** A protocol with the constants of a playground, but without its bounds. */
    PROTOCOL,
    /** A twin with a task. */
    EXERCISE,
    /** A model of the catalog. */
    MODEL,
    /** A user's spec. */
    SPEC
  }

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Copies the list. */
  public Exploration {
    names = List.copyOf(names);
  }

  /** Describes a user's spec. */
  public static Exploration ofSpec(SpecSource source) {
    List<String> names =
        new ArrayList<>(List.of(source.module(), source.configName(), source.config()));
    source.directories().forEach(directory -> names.add(directory.toString()));
    return new Exploration(Kind.SPEC, source.module(), names, "");
  }

  /**
   * Describes a model of a protocol.
   *
   * @throws UnknownNameException if the protocol has no such model
   */
  public static Exploration ofModel(Protocol protocol, String name) {
    Model model = protocol.model(name);
    String kind = model.kind() == Model.Kind.TWIN ? "deliberately wrong spec" : "model";
    String title = "%s, %s %s".formatted(protocol.title(), kind, name);
    return new Exploration(Kind.MODEL, title, List.of(protocol.name(), name), "");
  }

  /**
   * Describes a protocol without bounds.
   *
   * @param playground the playground that gives the constants; by default the first one
   * @throws IllegalArgumentException if the protocol has no such playground
   */
  public static Exploration ofProtocol(
      Catalog catalog, Protocol protocol, Optional<String> playground) throws IOException {
    String name = playground.orElse("");
    try (SpecFiles files = catalog.extract(protocol)) {
      playground(protocol, PageFile.read(catalog, files), name);
    }
    return new Exploration(Kind.PROTOCOL, protocol.title(), List.of(protocol.name(), name), "");
  }

  /**
   * Describes an exercise. Any twin that violates a named property can serve as one.
   *
   * @throws IllegalArgumentException if the protocol has no such twin
   */
  public static Exploration ofExercise(Protocol protocol, String twin) {
    List<String> twins =
        protocol.models().stream()
            .filter(model -> model.kind() == Model.Kind.TWIN && model.property().isPresent())
            .map(Model::name)
            .toList();
    if (!twins.contains(twin)) {
      throw unknown("twin", protocol, twin, twins);
    }
    String title = protocol.title() + ", exercise " + twin;
    return new Exploration(Kind.EXERCISE, title, List.of(protocol.name(), twin), "");
  }

  /** Returns this description with a run at which the page opens, as a link gives it. */
  public Exploration startingAt(String path) {
    return new Exploration(kind, title, names, path);
  }

  /** Returns the source of a user's spec. */
  SpecSource source() {
    List<Path> directories = names.stream().skip(3).map(Path::of).toList();
    return new SpecSource(names.get(0), directories, names.get(1), names.get(2));
  }

  /** Loads the spec. Its files stay until the process ends. */
  LivePlayground open() throws SpecException, IOException {
    if (kind == Kind.SPEC) {
      return LivePlayground.ofSpec(source());
    }
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol(names.get(0));
    String name = names.get(1);
    SpecFiles files = catalog.extract(protocol);
    if (kind == Kind.MODEL) {
      Model model = protocol.model(name);
      return LivePlayground.ofModel(model.about(), files.model(model), protocol.diagram());
    }
    PageFile page = PageFile.read(catalog, files);
    if (kind == Kind.EXERCISE) {
      return LivePlayground.ofExercise(files, exercise(protocol, page, name));
    }
    // Earlier releases gave links without a name, for the first playground that plays a model.
    Optional<PageFile.Playground> formerDefault =
        page.playgrounds().stream().filter(entry -> entry.constants().isEmpty()).findFirst();
    if (name.isEmpty() && !steps.isEmpty() && formerDefault.isPresent()) {
      LivePlayground former = LivePlayground.withoutBounds(files, formerDefault.get());
      if (former.allows(EngineWorker.path(steps))) {
        return former;
      }
      former.close();
    }
    return LivePlayground.withoutBounds(files, playground(protocol, page, name));
  }

  private static PageFile.Exercise exercise(Protocol protocol, PageFile page, String twin) {
    Model model = protocol.model(twin);
    return page.exercises().stream()
        .filter(exercise -> exercise.twin().equals(twin))
        .findFirst()
        .orElseGet(() -> new PageFile.Exercise(twin, model, model.about(), "", ""));
  }

  /**
   * Returns the playground with a name, or the first one if the name is empty. A protocol without
   * playgrounds gets one from its first model that is not about the abstract problem.
   */
  private static PageFile.Playground playground(Protocol protocol, PageFile page, String name) {
    if (name.isEmpty() && page.playgrounds().isEmpty()) {
      Model model =
          protocol.models().stream()
              .filter(each -> each.kind() == Model.Kind.HOLDS && !each.name().equals("problem"))
              .findFirst()
              .orElseGet(() -> protocol.model("small"));
      return new PageFile.Playground(model.name(), model.name(), model, model.about());
    }
    return page.playgrounds().stream()
        .filter(playground -> name.isEmpty() || playground.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                unknown(
                    "playground",
                    protocol,
                    name,
                    page.playgrounds().stream().map(PageFile.Playground::name).toList()));
  }

  private static IllegalArgumentException unknown(
      String kind, Protocol protocol, String name, List<String> known) {
    return new IllegalArgumentException(
        "no %s of %s is called '%s'; %s"
            .formatted(
                kind,
                protocol.name(),
                name,
                known.isEmpty() ? "it has none" : "there are: " + String.join(", ", known)));
  }

  String toJson() {
    try {
      return JSON.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Exploration parse(String json) throws IOException {
    return JSON.readValue(json, Exploration.class);
  }
}
