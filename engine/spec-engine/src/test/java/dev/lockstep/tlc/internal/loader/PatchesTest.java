package dev.lockstep.tlc.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.TlcFaultsTest;
import dev.lockstep.tlc.internal.spec.PackedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the mechanism that patches TLC. {@link TlcFaultsTest} tests the fault that each patch
 * corrects.
 */
final class PatchesTest {

  private static final Path SOURCES = Path.of("src/main/java/dev/lockstep/tlc/engine/patch");

  /** Matches the hooks whose targets exist only in TLC 1.8. */
  private static final String ONLY_IN_NEWER_TLC =
      ".*(KSubsetValue|TLCStateMutExt|evalBody|TLCGetSet|Json|mayCache|levelOfConstant).*";

  @Test
  void every_class_with_hooks_is_registered() throws IOException {
    List<String> withHooks = new ArrayList<>();
    try (Stream<Path> files = Files.list(SOURCES)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        if (!PatchHook.readAll(bytes(Patches.PACKAGE + name)).isEmpty()) {
          withHooks.add(name);
        }
      }
    }

    assertThat(Patches.NAMES).containsExactlyInAnyOrderElementsOf(withHooks);
  }

  @Test
  void every_hook_finds_its_target_in_the_bundled_tlc() throws Exception {
    TlcClassLoader loader = new TlcClassLoader(TlcJars.ofClassPath());
    for (PatchHook hook : Patches.HOOKS) {
      if (!(hook.type() + hook.method() + hook.name()).matches(ONLY_IN_NEWER_TLC)) {
        List<PatchHook> applied = new ArrayList<>();
        Patches.apply(hook.type(), bytes(hook.type()), TlcJars.ofClassPath(), applied::add);

        assertThat(applied).contains(hook);
        // Initialising the class makes the JVM verify its patched bytecode.
        assertThat(Class.forName(hook.type(), true, loader).getClassLoader()).isSameAs(loader);
      }
    }
  }

  @Test
  void every_patch_has_a_test_and_a_row_in_the_manual() throws IOException {
    List<String> tested =
        Arrays.stream(TlcFaultsTest.class.getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(TlcFaultsTest.Patch.class))
            .map(method -> method.getAnnotation(TlcFaultsTest.Patch.class).value())
            .toList();
    String page = Files.readString(Path.of("../../docs/dev/tlc-patches.md"));

    assertThat(tested).hasSameElementsAs(Patches.NAMES);
    assertThat(Patches.NAMES).allMatch(name -> page.contains("| `" + name + "` |"));
  }

  @Test
  void a_class_without_hooks_is_unchanged() {
    byte[] bytes = {1, 2, 3};

    assertThat(Patches.apply("tlc2.util.BitVector", bytes, TlcJars.ofClassPath())).isSameAs(bytes);
  }

  private static byte[] bytes(String type) throws IOException {
    return PackedFile.read(Patches.class.getClassLoader(), type.replace('.', '/') + ".class")
        .orElseThrow();
  }
}
