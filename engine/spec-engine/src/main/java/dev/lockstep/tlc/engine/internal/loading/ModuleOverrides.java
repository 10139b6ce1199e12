package dev.lockstep.tlc.engine.internal.loading;

import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives the user's copies of well-known modules the results that they have with TLC 1.8. That TLC
 * evaluates some operators of {@code Json} and {@code TLCExt} in Java, and with the jar of the
 * CommunityModules also some operators of that library. Their Java classes do not work with TLC
 * 1.7. Exactly those operators are therefore redirected to Lockstep's modules. All other
 * definitions keep the user's text, so the copy may belong to any release.
 */
public final class ModuleOverrides {

  private final Optional<CommunityJar> community;
  private final Set<String> redirected = ConcurrentHashMap.newKeySet();
  private final Set<String> missing = ConcurrentHashMap.newKeySet();

  /** Looks for the CommunityModules among the directories and jars of a spec. */
  ModuleOverrides(List<Path> path) {
    community =
        TlcCompatibility.hasExtensionModules()
            ? Optional.empty()
            : path.stream()
                .filter(SpecSource::isJar)
                .flatMap(jar -> CommunityJar.read(jar).stream())
                .findFirst();
  }

  /** Returns the text to parse for the user's copy of a module, unless that is the copy itself. */
  Optional<String> redirect(String module, Path copy) throws IOException {
    boolean isOfTlc = BundledModules.TLC_MODULES.contains(module) && isBundled(module);
    if (TlcCompatibility.hasExtensionModules()
        || !(isOfTlc || (community.isPresent() && isBundled(module)))) {
      return Optional.empty();
    }
    ModuleText theirs = new ModuleText(SpecSource.text(copy));
    ModuleText ours = new ModuleText(BundledModules.original(module).orElseThrow());
    Set<String> overridden = new TreeSet<>();
    if (isOfTlc && isMostlyIn(ours, theirs.exported()) && theirs.exported().size() >= 3) {
      overridden.addAll(theirs.exported());
      overridden.removeIf(name -> !ours.defines(name));
    } else if (community.isPresent() && isCopy(module, theirs, community.get())) {
      overridden.addAll(community.get().overridden(module));
      overridden.removeIf(name -> !theirs.defines(name));
    } else {
      return Optional.empty();
    }
    redirected.add(module);
    for (String name : Set.copyOf(overridden)) {
      if (!theirs.definesLike(ours, name)) {
        overridden.remove(name);
        missing.add(module + "!" + name);
      }
    }
    return overridden.isEmpty()
        ? Optional.empty()
        : Optional.of(theirs.delegating(overridden, BundledModules.privateName(module)));
  }

  private static boolean isBundled(String module) {
    return BundledModules.COMMUNITY_MODULES.contains(module);
  }

  /**
   * Returns whether a module is a copy from the library, and not just a module of the same name.
   */
  private static boolean isCopy(String module, ModuleText theirs, CommunityJar jar)
      throws IOException {
    return jar.text(module)
        .filter(
            released ->
                theirs.is(released) || isMostlyIn(new ModuleText(released), theirs.exported()))
        .isPresent();
  }

  private static boolean isMostlyIn(ModuleText original, Set<String> names) {
    return 2 * names.stream().filter(original::defines).count() >= names.size();
  }

  /** Returns whether the user's copy of a module has the results of the Java overrides. */
  public boolean isRedirected(String module) {
    return redirected.contains(module);
  }

  /** Returns whether the library implements an operator in Java, and Lockstep does not. */
  public boolean isMissing(String module, String operator) {
    return missing.contains(module + "!" + operator);
  }

  /** Returns whether a class file is in the jar of the CommunityModules. */
  public boolean isInLibrary(@Nullable URL classFile) throws IOException {
    return classFile != null && community.isPresent() && community.get().contains(classFile);
  }

  /** Returns the library's classes for a module that Lockstep lacks. */
  public Set<String> otherClasses(String module) {
    return isBundled(module)
        ? Set.of()
        : community.map(jar -> jar.classes(module)).orElse(Set.of());
  }

  /** Returns whether a class of the library belongs to a module that Lockstep has. */
  public boolean replaces(Class<?> type) {
    return community.stream()
        .flatMap(jar -> BundledModules.COMMUNITY_MODULES.stream().map(jar::classes))
        .anyMatch(classes -> classes.contains(type.getName()));
  }
}
