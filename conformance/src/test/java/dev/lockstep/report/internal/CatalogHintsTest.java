package dev.lockstep.report.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.diagram.internal.ViewHints;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ExtendedModules;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the catalog's hints for the state view. It finds the variables and constants in the text
 * of the modules, because loading every spec would take too long.
 */
@Tag("ci")
final class CatalogHintsTest {

  private static final String SUFFIX = ".view.json";
  private static final String NAME = "\\w++(?:\\([^)]*\\))?";

  private final Catalog catalog = Catalog.load();

  @Test
  void all_hints_fit_their_modules() throws IOException {
    for (Protocol protocol : catalog.protocols()) {
      try (SpecFiles files = catalog.extract(protocol);
          DirectoryStream<Path> all = Files.newDirectoryStream(files.directory(), "*" + SUFFIX)) {
        for (Path file : all) {
          String module = file.getFileName().toString().replace(SUFFIX, "");
          assertThat(file.resolveSibling(module + ".tla")).exists();
          if (!files.inherited().contains(module) || module.equals(protocol.problem().orElse(""))) {
            assertThatCode(() -> hints(files.directory(), module))
                .as("%s of %s", file.getFileName(), protocol.name())
                .doesNotThrowAnyException();
          }
        }
      }
    }
  }

  @Test
  void an_extension_inherits_the_hints_of_its_base_also_when_it_is_written_out(@TempDir Path out)
      throws Exception {
    Protocol protocol = catalog.protocol("raft-pre-vote");
    try (SpecFiles files = catalog.extract(protocol)) {
      files.write(out);
      assertThat(files.inherited()).contains("Raft").noneMatch(name -> name.endsWith(SUFFIX));
    }

    assertThat(hints(out, protocol.spec()).at("/variables/log/prefix").asText())
        .isEqualTo("commitIndex");
  }

  private static JsonNode hints(Path directory, String module) throws IOException, SpecException {
    Collection<String> texts = ExtendedModules.of(module, List.of(directory)).values();
    SpecSource source = new SpecSource(module, List.of(directory), "", "");
    return ViewHints.of(source, declared("VARIABLE", texts), declared("CONSTANT", texts)).merged();
  }

  private static List<String> declared(String keyword, Collection<String> texts) {
    Pattern declaration =
        Pattern.compile("\\b" + keyword + "S?\\s+(" + NAME + "(?:\\s*,\\s*" + NAME + ")*)");
    return texts.stream()
        .flatMap(text -> declaration.matcher(text).results())
        .flatMap(names -> Stream.of(names.group(1).split("\\s*,\\s*")))
        .toList();
  }
}
