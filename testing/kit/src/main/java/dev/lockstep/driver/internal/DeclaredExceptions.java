package dev.lockstep.driver.internal;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * The classes of exceptions that a test expects from its code. A {@link NullPointerException} and
 * an {@link AssertionError} show a bug, so no superclass stands for them. Instances are immutable
 * and thread-safe.
 */
public record DeclaredExceptions(List<Class<? extends Throwable>> classes) {
  /** No exception is expected. */
  public static final DeclaredExceptions NONE = new DeclaredExceptions(List.of());

  private static final int MAX_CAUSES = 100;
  private static final List<Class<?>> BUGS =
      List.of(NullPointerException.class, AssertionError.class);

  /** Copies the list. */
  public DeclaredExceptions {
    classes = List.copyOf(classes);
  }

  /** Returns these declarations with a further class. */
  public DeclaredExceptions and(Class<? extends Throwable> type) {
    return new DeclaredExceptions(
        Stream.concat(classes.stream(), Stream.<Class<? extends Throwable>>of(type)).toList());
  }

  /** Returns whether an exception is declared, or the one that a future has wrapped in it. */
  public boolean includes(Throwable thrown) {
    Throwable inner = unwrapped(thrown);
    return classes.stream()
        .filter(type -> type.isInstance(thrown) || type.isInstance(inner))
        .anyMatch(
            type ->
                BUGS.stream()
                    .allMatch(bug -> !bug.isInstance(inner) || bug.isAssignableFrom(type)));
  }

  /** Returns whether the exceptions of a class are declared, if only its name is known. */
  public boolean includesClass(String name) {
    for (Class<?> declared : classes) {
      try {
        Class<?> type = Class.forName(name, false, Thread.currentThread().getContextClassLoader());
        if (declared.isAssignableFrom(type)
            && BUGS.stream()
                .allMatch(bug -> !bug.isAssignableFrom(type) || bug.isAssignableFrom(declared))) {
          return true;
        }
      } catch (ClassNotFoundException e) {
        return false;
      }
    }
    return false;
  }

  /** Returns whether an exception or one of its causes is declared. */
  public boolean includesCauseOf(Throwable thrown) {
    return causes(thrown).anyMatch(this::includes);
  }

  /** Returns the exception that a future has wrapped, or else the given one. */
  public static Throwable unwrapped(Throwable thrown) {
    boolean isWrapper =
        thrown instanceof ExecutionException || thrown instanceof CompletionException;
    return isWrapper ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
  }

  /** Returns an exception and its causes. */
  public static Stream<Throwable> causes(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
