package dev.lockstep.tlc.engine;

import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import dev.lockstep.tlc.engine.internal.loading.LinkageCheck;
import dev.lockstep.tlc.engine.internal.loading.ModuleResolver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tlc2.overrides.ITLCOverrides;

/**
 * An index of all classes that implement TLA+ operators in Java. The classes come from three
 * sources: Lockstep's own modules, the user's index, and the index in TLC's jars. Classes that need
 * another version of TLC are left out, so their operators are evaluated from the TLA+ definitions.
 */
public final class OperatorIndex implements ITLCOverrides {

  /**
   * The index classes to combine. The field is static because TLC instantiates this class itself,
   * right after looking it up.
   */
  private static List<Class<?>> indexes = List.of();

  private static @Nullable ModuleResolver modules;

  /** Classes with operators that none of the {@link #indexes} lists. */
  private static List<Class<?>> unlisted = List.of();

  static Class<?> of(
      List<Class<?>> found, List<Class<?>> others, @Nullable ModuleResolver resolver) {
    unlisted = others;
    indexes = found;
    modules = resolver;
    return OperatorIndex.class;
  }

  /**
   * Returns whether Lockstep has its own code for a class of the CommunityModules. Their jar may be
   * on the spec's path, or only on the class path of the JVM.
   */
  private static boolean isReplaced(Class<?> type) {
    return modules != null
        && (modules.overrides().replaces(type)
            || (!TlcCompatibility.hasExtensionModules()
                && ITLCOverrides.class.getPackage().equals(type.getPackage())
                && modules.isBundled(type.getSimpleName())));
  }

  @Override
  @SuppressWarnings("rawtypes")
  public Class[] get() {
    Set<Class<?>> fitting = new LinkedHashSet<>();
    if (modules != null) {
      fitting.addAll(modules.bundledClasses());
    }
    try {
      List<Class<?>> types = new ArrayList<>(unlisted);
      for (Class<?> index : indexes) {
        for (Class<?> type : ((ITLCOverrides) index.getDeclaredConstructor().newInstance()).get()) {
          if (!isReplaced(type)) {
            types.add(type);
          }
        }
      }
      for (Class<?> type : types) {
        if (LinkageCheck.findMissing(type).isEmpty()) {
          fitting.add(type);
        } else {
          Objects.requireNonNull(modules).notInJava(type.getSimpleName());
        }
      }
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("the index of operators in Java cannot be read: " + e, e);
    }
    return fitting.toArray(Class[]::new);
  }
}
