package dev.lockstep.site.internal.playground;

import dev.lockstep.catalog.internal.SpecModule;
import dev.lockstep.tlc.ExtendedModules;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The comments above the definitions of a spec, as plain sentences. */
final class Comments {

  private static final Pattern MARKS = Pattern.compile("^\\\\\\*|^\\(\\*+|\\*+\\)\\s*$|^\\)$");

  private final Map<String, String> byName = new HashMap<>();

  /** Reads the root module of {@code source} and the modules that it extends. */
  Comments(SpecSource source) throws IOException {
    for (String module : ExtendedModules.of(source.module(), source.directories()).keySet()) {
      for (Path directory : source.directories()) {
        Path file = directory.resolve(module + ".tla");
        if (Files.isRegularFile(file)) {
          SpecModule.read(module + ".tla", SpecSource.text(file))
              .definitions()
              .forEach(each -> byName.putIfAbsent(each.name(), comment(each.text())));
          break;
        }
      }
    }
  }

  private static String comment(String definition) {
    return definition
        .lines()
        .takeWhile(line -> line.startsWith("\\*") || line.startsWith("(*"))
        .map(line -> MARKS.matcher(line).replaceAll(""))
        .collect(Collectors.joining(" "))
        .replaceAll("\\s+", " ")
        .strip();
  }

  /** Returns the comment above a definition, or an empty string. */
  String of(String name) {
    return byName.getOrDefault(name, "");
  }
}
