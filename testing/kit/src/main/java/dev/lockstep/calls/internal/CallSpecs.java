package dev.lockstep.calls.internal;

import dev.lockstep.common.internal.result.Strictness;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets other packages open the spec of a {@code Design} without a public method of that class. */
public final class CallSpecs {
  private static volatile @Nullable BiFunction<Object, Class<?>, CallSpec<?>> opener;

  private static volatile @Nullable Function<Object, Strictness> strictness;

  private CallSpecs() {}

  /** Installs the functions behind this class. The initialiser of {@code Design} calls this. */
  public static void install(
      BiFunction<Object, Class<?>, CallSpec<?>> open, Function<Object, Strictness> strict) {
    opener = open;
    strictness = strict;
  }

  /** Returns the warnings that a {@code Design} or a {@code Drive} rejects. */
  public static Strictness strictness(Object design) {
    return Objects.requireNonNull(strictness).apply(design);
  }

  /**
   * Loads a spec, and binds the class of a driver to it. The caller closes the result.
   *
   * @param design a {@code Design}, or a {@code Drive} whose options then apply
   * @throws IllegalArgumentException if the spec has an error, or the class does not fit it
   */
  public static CallSpec<?> open(Object design, Class<?> driver) {
    return Objects.requireNonNull(opener).apply(design, driver);
  }
}
