package dev.lockstep.cli.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.check.internal.CheckSubject;
import dev.lockstep.check.internal.ModelChecks;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.conformance.Binding;
import dev.lockstep.fixtures.TestData;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewCommandTest {

  private static final Path ROOT = Path.of("../..");
  private static final String BINDINGS =
      "conformance/src/main/resources/META-INF/services/dev.lockstep.conformance.Binding";
  private static final String DESCRIPTOR = "impl/src/main/java/module-info.java";

  @TempDir Path clone;

  @Test
  @Tag("ci")
  void a_generated_protocol_passes_its_checks_without_changes() throws Exception {
    copy("specs/messaging");
    copy("impl/pom.xml");
    copy("impl/src/main/java/dev/lockstep/messaging");
    copy("conformance/src/main/java/dev/lockstep/conformance/internal/messaging");
    copy(BINDINGS);
    copy(DESCRIPTOR);

    CommandRun run = run("locks/two-locks", "--chapter-number", "5");

    run.assertSucceeded().contains("TwoLocks.tla", "lockstep verify two-locks");
    assertThat(clone.resolve(BINDINGS))
        .content()
        .endsWith("\ndev.lockstep.conformance.internal.locks.TwoLocksCode\n");
    assertThat(clone.resolve(DESCRIPTOR))
        .content()
        .endsWith(";\n  exports dev.lockstep.locks.twolocks;\n}\n");
    Protocol protocol = catalog().protocol("two-locks");
    assertThat(protocol.chapter()).isEqualTo("locks");
    assertThat(protocol.chapterNumber()).isEqualTo(5);
    try (SpecFiles files = catalog().extract(protocol);
        URLClassLoader code = compileNewProtocol()) {
      for (Model model : protocol.models()) {
        assertThat(
                ModelChecks.run(
                        CheckSubject.of(files, model),
                        CheckRequest.builder().options(CheckOptions.deterministic()).build())
                    .comparison()
                    .orElseThrow()
                    .differences())
            .as(model.name())
            .isEmpty();
      }
      for (PageFile.Drawing drawing : PageFile.read(catalog(), files).drawings()) {
        String file = drawing.name() + (drawing.states().isEmpty() ? ".svg" : "-states.svg");
        assertThat(clone.resolve("specs/locks/two-locks/drawings").resolve(file))
            .content()
            .contains("<title>" + protocol.title());
      }
      assertThat(clone.resolve("specs/locks/two-locks/README.md"))
          .content()
          .doesNotContain("| proved |");
      Binding<?> binding =
          (Binding<?>)
              code.loadClass("dev.lockstep.conformance.internal.locks.TwoLocksCode")
                  .getConstructor()
                  .newInstance();
      assertThat(protocol.compared()).isNotEmpty();
      for (Model model : protocol.compared()) {
        try (LoadedModel<?> loaded = LoadedModel.load(files, model, binding)) {
          assertThat(loaded.compare(Budget.UNLIMITED, 1).verdict()).isEqualTo(Verdict.HOLDS);
        }
      }
    }
    assertThat(run("locks/two-locks").err()).contains("there is a protocol two-locks already");
  }

  @Test
  void the_specs_option_writes_only_the_spec_into_the_given_folder() throws Exception {
    copy("specs/messaging");
    Path own = clone.resolve("own");

    CommandRun run = run("messaging/letters", "--specs", own.toString());

    assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(own.resolve("messaging/letters"))
        .isDirectoryContaining("glob:**/Letters.tla")
        .isDirectoryNotContaining("glob:**/*.md");
    assertThat(Catalog.of(List.of(clone.resolve("specs"), own)).protocol("letters").title())
        .isEqualTo("Letters");
    assertThat(run("messaging/letters", "--specs", own.toString()).err())
        .contains("nothing was written, because this file already exists", "Letters.tla");
  }

  @Test
  void a_copy_checks_the_invariants_of_a_proof_without_claiming_the_proof() throws Exception {
    copy("specs/messaging");
    Path own = clone.resolve("own");

    CommandRun run = run("messaging/letters", "--like", "outbox", "--specs", own.toString());

    assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(own.resolve("messaging/letters")).isDirectoryNotContaining("glob:**/*Proof.*");
    Catalog both = Catalog.of(List.of(clone.resolve("specs"), own));
    Protocol protocol = both.protocol("letters");
    Model twin = protocol.model("mark-when-sent-early");
    try (SpecFiles files = both.extract(protocol)) {
      assertThat(PageFile.read(both, files).drawings()).isEmpty();
      assertThat(
              ModelChecks.run(
                      CheckSubject.of(files, twin),
                      CheckRequest.builder().options(CheckOptions.deterministic()).build())
                  .comparison()
                  .orElseThrow()
                  .differences())
          .isEmpty();
    }
  }

  @Test
  void invalid_names_are_rejected() throws Exception {
    copy("specs/messaging");
    copy("impl/src/main/java/dev/lockstep/messaging");

    assertThat(run("Letters").err()).contains("CHAPTER/PROTOCOL in lower case", "not Letters");
    assertThat(run("messaging/2pc").err()).contains("begin with a letter");
    assertThat(run("messaging/abp").err()).contains("abp already means alternating-bit");
    assertThat(run("post/letters").err()).contains("--chapter-number");
    assertThat(run("messaging/letters").err()).contains("is not in a clone", "--specs DIR");
    assertThat(run("messaging/letters").exitCode()).isEqualTo(ExitCode.BAD_INPUT);
  }

  private Catalog catalog() {
    return Catalog.of(List.of(clone.resolve("specs")));
  }

  private CommandRun run(String... arguments) {
    return CommandRun.configured(
        "new", (NewCommand verb) -> verb.catalog = this::catalog, arguments);
  }

  private void copy(String relativePath) throws IOException {
    TestData.copy(ROOT.resolve(relativePath), clone.resolve(relativePath));
  }

  /** Compiles the sources of the new protocol, and returns a class loader for them. */
  private URLClassLoader compileNewProtocol() throws IOException {
    Path classes = Files.createDirectory(clone.resolve("classes"));
    List<Path> sources =
        TestData.filesBelow(clone, ".java").stream()
            .filter(file -> file.toString().contains("locks"))
            .toList();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      List<String> options =
          List.of("-cp", System.getProperty("java.class.path"), "-d", classes.toString());
      boolean compiled =
          compiler
              .getTask(
                  messages,
                  manager,
                  null,
                  options,
                  null,
                  manager.getJavaFileObjectsFromPaths(sources))
              .call();
      assertThat(compiled).as(messages.toString()).isTrue();
    }
    return new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
  }
}
