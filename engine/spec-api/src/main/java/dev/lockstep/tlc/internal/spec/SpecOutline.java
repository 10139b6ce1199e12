package dev.lockstep.tlc.internal.spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The syntactic structure of a spec: its modules, and the text of its next-state relation. That
 * text is split into parts, down to the level of single operator applications. Tools use the
 * outline to reproduce the relation in a generated module. Nothing in the outline is evaluated.
 *
 * @param modules the files of the spec's own modules, and of the modules in which Lockstep supplies
 *     operators to the spec
 * @param extended the names of the root module and of the modules that it extends, directly or not
 * @param initial the text of the initial predicate, written so that it can be used in a module that
 *     extends the root module; empty if there is none
 * @param next the next-state relation; empty if there is none
 */
public record SpecOutline(
    List<Path> modules, Set<String> extended, Optional<String> initial, Optional<Relation> next) {

  /** Copies the collections. */
  public SpecOutline {
    modules = List.copyOf(modules);
    extended = Set.copyOf(extended);
  }

  /** A part of the next-state relation. Text that spans several lines keeps its indentation. */
  public sealed interface Relation {

    /** A disjunction. */
    record Choice(List<Relation> branches) implements Relation {
      /** Copies the branches. */
      public Choice {
        branches = List.copyOf(branches);
      }
    }

    /**
     * A bounded existential quantifier.
     *
     * @param bounds the bounds, each with its variables, for example {@code r, s \in RM}
     */
    record Exists(List<String> bounds, Relation body) implements Relation {
      /** Copies the bounds. */
      public Exists {
        bounds = List.copyOf(bounds);
      }
    }

    /** A {@code LET} around a part of the relation. */
    record Let(String definitions, Relation body) implements Relation {}

    /** A conjunction that restricts an operator with bounds for the model checker. */
    record Bounded(List<String> before, Relation bounded, List<String> after) implements Relation {
      /** Copies the conjuncts. */
      public Bounded {
        before = List.copyOf(before);
        after = List.copyOf(after);
      }
    }

    /**
     * The application of an operator.
     *
     * @param text the text of the whole application
     * @param inside the operator's definition; empty if another module cannot reproduce it
     * @param hidden the names of the operators in a definition that another module cannot
     *     reproduce, because it is local to an expression or belongs to an instantiated module
     */
    record Call(
        String operator,
        List<String> arguments,
        String text,
        Optional<Definition> inside,
        Set<String> hidden)
        implements Relation {
      /** Copies the arguments and the names. */
      public Call {
        arguments = List.copyOf(arguments);
        hidden = Set.copyOf(hidden);
      }
    }

    /** A part of the relation that contains no named action. */
    record Unnamed(String text) implements Relation {}

    /** Returns whether this part applies the operator with the given name. */
    default boolean applies(String name) {
      return switch (this) {
        case Choice choice -> choice.branches().stream().anyMatch(branch -> branch.applies(name));
        case Exists exists -> exists.body().applies(name);
        case Let let -> let.body().applies(name);
        case Bounded bounded -> bounded.bounded().applies(name);
        case Call call ->
            call.operator().equals(name)
                || call.inside().filter(inside -> inside.body().applies(name)).isPresent()
                || call.hidden().contains(name);
        case Unnamed ignored -> false;
      };
    }
  }

  /**
   * The definition of an operator.
   *
   * @param name a name that is unique among the definitions
   * @param parameters the parameters as they are declared, for example {@code x} or {@code f(_)}
   */
  public record Definition(String name, List<String> parameters, Relation body) {
    /** Copies the parameters. */
    public Definition {
      parameters = List.copyOf(parameters);
    }
  }
}
