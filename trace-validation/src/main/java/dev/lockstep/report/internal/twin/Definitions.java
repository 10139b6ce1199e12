package dev.lockstep.report.internal.twin;

import dev.lockstep.catalog.internal.SpecModule;
import dev.lockstep.catalog.internal.SpecModule.Definition;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The source text of the definitions that the root module of a spec can use by name. */
public final class Definitions {

  private static final Pattern UNNAMED_INSTANCE = Pattern.compile("(?m)^INSTANCE\\s+(\\w+)");
  private static final Pattern VARIABLES = Pattern.compile("(?m)^VARIABLES?\\b");
  private static final Pattern FALSE = Pattern.compile("(?m)^\\w[^=]*==\\s*FALSE\\s*\\z");

  private final Map<String, Definition> byName = new HashMap<>();
  private final Set<String> ofTwins = new HashSet<>();
  private final Set<String> withVariables = new HashSet<>();
  private final Set<String> modules = new HashSet<>();

  /** Reads the root module of {@code source} and the modules that it extends. */
  public Definitions(SpecSource source) throws IOException {
    read(source.module(), source.directories());
  }

  private void read(String name, List<Path> directories) throws IOException {
    Optional<Path> file =
        directories.stream()
            .map(directory -> directory.resolve(name + ".tla"))
            .filter(Files::exists)
            .findFirst();
    // The standard modules have no file here.
    if (file.isEmpty() || !modules.add(name)) {
      return;
    }
    String text = SpecSource.text(file.get());
    if (VARIABLES.matcher(text).find()) {
      withVariables.add(name);
    }
    SpecModule module = SpecModule.read(name + ".tla", text);
    for (Definition definition : module.definitions()) {
      if (byName.putIfAbsent(definition.name(), definition) == null && name.endsWith("Twins")) {
        ofTwins.add(definition.name());
      }
    }
    List<String> included = new ArrayList<>(module.extended());
    UNNAMED_INSTANCE.matcher(text).results().forEach(match -> included.add(match.group(1)));
    for (String other : included) {
      read(other, directories);
    }
  }

  /** Returns the text of a definition with the comment above it, if there is one. */
  public Optional<String> text(String name) {
    return Optional.ofNullable(byName.get(name)).map(Definition::text);
  }

  /** Returns whether {@code name} has a definition, which a constant does not. */
  boolean has(String name) {
    return byName.containsKey(name);
  }

  /** Returns whether a module declares variables of its own. */
  boolean declaresVariables(String module) {
    return withVariables.contains(module);
  }

  /** Returns whether a module of twins defines {@code name}. */
  boolean isOfTwins(String name) {
    return ofTwins.contains(name);
  }

  /** Returns whether {@code name} is defined as {@code FALSE}, and so turns an action off. */
  boolean isNever(String name) {
    Definition definition = byName.get(name);
    return definition != null && FALSE.matcher(definition.text()).find();
  }

  /** Returns the defined names that the formula of {@code name} mentions. */
  List<String> usedBy(String name) {
    Definition definition = byName.get(name);
    return definition == null ? List.of() : definition.names().stream().filter(this::has).toList();
  }

  /**
   * Returns the text of a definition, followed by the definitions that it uses, directly or through
   * each other, as far as {@code isShown} accepts them.
   */
  String textWithParts(String name, Predicate<String> isShown) {
    Set<String> names = new LinkedHashSet<>();
    collect(name, isShown, names);
    return names.stream().map(each -> text(each).orElse(each)).collect(Collectors.joining("\n\n"));
  }

  private void collect(String name, Predicate<String> isShown, Set<String> names) {
    if (names.add(name)) {
      usedBy(name).stream().filter(isShown).forEach(used -> collect(used, isShown, names));
    }
  }
}
