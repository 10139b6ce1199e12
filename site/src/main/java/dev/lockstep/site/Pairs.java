package dev.lockstep.site;

import dev.lockstep.catalog.Protocol;
import dev.lockstep.site.SpecModule.Definition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The definitions of a protocol's spec, each with the code that says that it is the same.
 *
 * @param modules the modules, the protocol's own spec first
 */
record Pairs(List<Side> modules) {

  /**
   * A module with the code of its definitions.
   *
   * @param pairs the definitions that have code, and the actions that have none, in order
   */
  record Side(SpecModule module, List<Pair> pairs) {
    Side {
      pairs = List.copyOf(pairs);
    }
  }

  /**
   * A definition, and the same in Java.
   *
   * @param java most often one method, with the case that calls it; none for what happens to a
   *     process, or to the network
   */
  record Pair(Definition spec, List<JavaCode.Part> java) {
    Pair {
      java = List.copyOf(java);
    }
  }

  Pairs {
    modules = List.copyOf(modules);
  }

  /**
   * Finds the pairs of a protocol. If its own modules have no code, as those that only join two
   * extensions, the pairs of what it extends follow.
   */
  static Pairs of(Project project, Protocol protocol, JavaCode code) throws IOException {
    List<Side> sides = sides(project, protocol, code);
    if (sides.stream().noneMatch(side -> hasOwnCode(side, code))) {
      for (String base : protocol.bases()) {
        sides.addAll(sides(project, project.catalog().protocol(base), code));
      }
    }
    return new Pairs(sides);
  }

  private static boolean hasOwnCode(Side side, JavaCode code) {
    return side.pairs().stream()
        .anyMatch(pair -> !code.of(side.module().name(), pair.spec().name()).isEmpty());
  }

  private static boolean isWhole(Pair pair) {
    return !pair.java().isEmpty();
  }

  private static List<Side> sides(Project project, Protocol protocol, JavaCode code)
      throws IOException {
    String folder = Project.folder(protocol);
    Set<String> files = new LinkedHashSet<>();
    files.add(folder + "/" + protocol.spec() + ".tla");
    files.addAll(project.files(folder, 1));
    List<Side> sides = new ArrayList<>();
    for (String file : files) {
      if (!file.endsWith(".tla")) {
        continue;
      }
      SpecModule module = SpecModule.read(file, project.read(file));
      boolean isSpec = module.name().equals(protocol.spec());
      List<Pair> pairs = new ArrayList<>();
      for (Definition definition : module.definitions()) {
        List<JavaCode.Part> java = code.of(module.name(), definition.name());
        boolean isAction = isSpec && module.isAction(definition);
        if (java.isEmpty() && isAction) {
          java = inherited(project, protocol, definition, code);
        }
        if (!java.isEmpty() || isAction) {
          pairs.add(new Pair(definition, java));
        }
      }
      if (isSpec || pairs.stream().anyMatch(Pairs::isWhole)) {
        sides.add(new Side(module, pairs));
      }
    }
    return sides;
  }

  /** An action that an extension defines anew has the code of the action that it extends. */
  private static List<JavaCode.Part> inherited(
      Project project, Protocol protocol, Definition action, JavaCode code) {
    return protocol.bases().stream()
        .flatMap(base -> code.of(project.catalog().protocol(base).spec(), action.name()).stream())
        .toList();
  }

  /** Says whether something of a file is shown here. */
  boolean isAbout(String file) {
    return modules.stream()
        .anyMatch(
            side ->
                side.module().file().equals(file)
                    || side.pairs().stream()
                        .flatMap(pair -> pair.java().stream())
                        .anyMatch(part -> part.file().equals(file)));
  }

  /** Says whether there is a pair for this name, with arguments or without. */
  Optional<String> find(String call) {
    String name = call.replaceFirst("\\(.*", "");
    return modules.stream()
        .flatMap(side -> side.pairs().stream())
        .map(pair -> pair.spec().name())
        .filter(name::equals)
        .findFirst();
  }
}
