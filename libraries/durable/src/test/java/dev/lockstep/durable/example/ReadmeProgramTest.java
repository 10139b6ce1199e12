package dev.lockstep.durable.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.durable.jdbc.SpecRuns;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the programs in the README and the manual compile as printed and behave as described.
 */
@Isolated("it reads what is printed")
class ReadmeProgramTest {

  /** The surrounding code that the README leaves to its reader. */
  private static final String TEMPLATE =
      """
      import dev.lockstep.durable.jdbc.*;
      import java.nio.file.Path;
      import java.time.Duration;
      import java.util.concurrent.CompletableFuture;

      public class Program {
        public record Order(String item, int cents) {}
        public record Receipt(String payment, String tracking) {}

        interface Payments { String charge(String id, Order order); }
        interface Shipping { String handOver(String id, Order order); }

        public static String run() throws Exception {
          Payments payments = (id, what) -> "payment of " + id;
          CompletableFuture<Durable> known = new CompletableFuture<>();
          Shipping shipping = (id, what) -> {
            Thread.ofVirtual().start(() -> known.join().resolve(id, "ship", "tracking-4711"));
            return "handed over";
          };
          {program}
          durable.close();
          return receipt.toString();
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void the_program_of_the_readme_compiles_runs_and_writes_a_run_of_the_spec() throws Exception {
    Path log = folder.resolve("order.ndjson");
    String program =
        inFolder(block(Files.readString(Path.of("../..", "README.md"))))
            .replace(".start();", ".start();\nknown.complete(durable);");

    assertThat(run(program))
        .isEqualTo("Receipt[payment=payment of order-17, tracking=tracking-4711]");
    SpecRuns.assertIsRun(log);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Orders", "Newsletter"})
  void a_program_of_the_manual_prints_what_the_manual_says(String name) throws Exception {
    String manual =
        Files.readString(Path.of("../..", "docs", "how-to", "run-durable-executions.md"));
    int before = manual.lastIndexOf("```java", manual.indexOf("public class " + name));
    String program = inFolder(block(manual.substring(before)));
    Path source = Files.writeString(folder.resolve(name + ".java"), program);
    PrintStream console = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (URLClassLoader loader = compiled(source)) {
      System.setOut(new PrintStream(printed, true, UTF_8));
      Object unused =
          loader
              .loadClass(name)
              .getMethod("main", String[].class)
              .invoke(null, (Object) new String[0]);
    } finally {
      System.setOut(console);
    }

    assertThat(manual).contains("It prints\n\n    " + printed.toString(UTF_8).strip() + "\n\n");
  }

  private static String block(String readme) {
    String start = "```java\n";
    int from = readme.indexOf(start) + start.length();
    return readme.substring(from, readme.indexOf("```", from));
  }

  private Object run(String program) throws Exception {
    Path source =
        Files.writeString(folder.resolve("Program.java"), TEMPLATE.replace("{program}", program));
    try (URLClassLoader loader = compiled(source)) {
      return loader.loadClass("Program").getMethod("run").invoke(null);
    }
  }

  private URLClassLoader compiled(Path source) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter diagnostics = new StringWriter();
    List<String> options =
        List.of(
            "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", folder.toString());
    boolean compiled =
        compiler
            .getTask(
                diagnostics,
                null,
                null,
                options,
                null,
                compiler.getStandardFileManager(null, null, null).getJavaFileObjects(source))
            .call();
    assertThat(compiled).as(diagnostics.toString()).isTrue();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()});
  }

  /** Lets a program keep its files in the test's folder. */
  private String inFolder(String program) {
    return program.replace(
        "Path.of(", "Path.of(\"" + folder.toString().replace("\\", "\\\\") + "\", ");
  }
}
