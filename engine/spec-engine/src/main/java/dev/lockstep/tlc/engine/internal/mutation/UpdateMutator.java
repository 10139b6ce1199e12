package dev.lockstep.tlc.engine.internal.mutation;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.syntax.Conjunctions;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.Location;
import tlc2.tool.Action;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import util.UniqueString;

/**
 * Analyses how formulas assign variables: which variables an action updates, which variables it
 * leaves unchanged, and which initial values the variables have. This class also generates the
 * mutations in which a crash loses the value of a variable.
 */
final class UpdateMutator {

  /** Matches the names of actions that crash or restart a process. */
  private static final Pattern CRASH_ACTION_NAME =
      Pattern.compile("(?i).*(crash|restart|recover|reboot|fail|die|kill).*");

  /**
   * An assignment to a variable.
   *
   * @param variable the name of the variable
   * @param target the source text of the primed variable
   * @param value the new value, or the set from which it is chosen
   */
  record Update(String variable, String target, ExprOrOpArgNode value) {

    /** Returns whether the update leaves the variable unchanged, as {@code x' = x} does. */
    boolean changesNothing() {
      return SourceText.of(value).equals(variable);
    }
  }

  /**
   * A mutation in which a crash resets a variable to its initial value.
   *
   * @param unchanged the {@code UNCHANGED} formula that contains the variable
   * @param after the text that replaces that formula
   */
  record LostVariable(SemanticNode unchanged, String after) {}

  /**
   * The process that crashes.
   *
   * @param name the expression that denotes the process in the action
   * @param domain the source text of the set of processes, or an empty string if it is not known
   */
  private record CrashedProcess(String name, String domain) {}

  private final FastTool tool;
  private final Map<String, ExprOrOpArgNode> initial = new HashMap<>();

  UpdateMutator(FastTool tool) {
    this.tool = tool;
    for (Action part : TlcNodes.toList(tool.getInitStateSpec(), Action.class)) {
      collectInitialValues(part.pred);
    }
  }

  private void collectInitialValues(SemanticNode node) {
    for (SemanticNode conjunct : Conjunctions.flatten(node)) {
      if (!(conjunct instanceof OpApplNode application)) {
        continue;
      }
      ExprOrOpArgNode[] arguments = application.getArgs();
      if (TlcNodes.opcode(application) == ToolGlobals.OPCODE_eq) {
        String variable = variable(arguments[0]);
        if (variable != null) {
          initial.put(variable, arguments[1]);
        }
      } else if (TlcNodes.opcode(application) == 0 && arguments.length == 0) {
        OpDefNode definition = TlcNodes.definition(tool, application, Context.Empty);
        if (definition != null) {
          collectInitialValues(definition.getBody());
        }
      }
    }
  }

  /** Returns the text of an {@code UNCHANGED} formula for the given variables. */
  static String unchanged(Set<String> variables) {
    return variables.size() == 1
        ? "UNCHANGED " + variables.iterator().next()
        : "UNCHANGED <<" + String.join(", ", variables) + ">>";
  }

  /** Returns the formula as an update, if it is one. */
  Optional<Update> update(SemanticNode node) {
    if (node instanceof OpApplNode application
        && (TlcNodes.opcode(application) == ToolGlobals.OPCODE_eq
            || TlcNodes.opcode(application) == ToolGlobals.OPCODE_in)
        && application.getArgs()[0] instanceof OpApplNode prime
        && TlcNodes.opcode(prime) == ToolGlobals.OPCODE_prime) {
      String variable = variable(prime.getArgs()[0]);
      if (variable != null) {
        return Optional.of(new Update(variable, SourceText.of(prime), application.getArgs()[1]));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the variables that the called operator updates or leaves unchanged. Returns empty if
   * they cannot be determined, or if the operator leaves all of them unchanged.
   */
  Optional<Set<String>> assignedVariables(SemanticNode call) {
    Set<String> changed = new TreeSet<>();
    Set<String> kept = new TreeSet<>();
    boolean known = collect(call, changed, kept, new HashSet<>());
    if (!known || changed.isEmpty()) {
      return Optional.empty();
    }
    changed.addAll(kept);
    return Optional.of(changed);
  }

  private boolean collect(
      SemanticNode node, Set<String> changed, Set<String> kept, Set<OpDefNode> open) {
    return switch (node) {
      case LabelNode label -> collect(label.getBody(), changed, kept, open);
      case LetInNode let -> collect(let.getBody(), changed, kept, open);
      case OpApplNode application -> collect(application, changed, kept, open);
      default -> true;
    };
  }

  private boolean collect(
      OpApplNode application, Set<String> changed, Set<String> kept, Set<OpDefNode> open) {
    Optional<Update> update = update(application);
    if (update.isPresent()) {
      (update.get().changesNothing() ? kept : changed).add(update.get().variable());
      return true;
    }
    return switch (TlcNodes.opcode(application)) {
      case ToolGlobals.OPCODE_unchanged -> variables(application.getArgs()[0], kept);
      case 0 -> {
        OpDefNode definition = TlcNodes.definition(tool, application, Context.Empty);
        if (definition == null) {
          yield application.getLevel() <= LevelConstants.VariableLevel;
        }
        // Give up on an operator of an instance, whose variables have different names here.
        yield !definition.getName().toString().contains("!")
            && (!open.add(definition) || collect(definition.getBody(), changed, kept, open));
      }
      default -> {
        boolean known = true;
        for (ExprOrOpArgNode argument : application.getArgs()) {
          known &= argument == null || collect(argument, changed, kept, open);
        }
        yield known;
      }
    };
  }

  /**
   * Adds the variables in the operand of an {@code UNCHANGED}, and returns whether all are known.
   */
  private boolean variables(SemanticNode node, Set<String> variables) {
    String variable = variable(node);
    if (variable != null) {
      variables.add(variable);
      return true;
    }
    if (!(node instanceof OpApplNode application)) {
      return false;
    }
    if (TlcNodes.opcode(application) == ToolGlobals.OPCODE_tup) {
      boolean known = true;
      for (ExprOrOpArgNode element : application.getArgs()) {
        known &= variables(element, variables);
      }
      return known;
    }
    OpDefNode definition = TlcNodes.definition(tool, application, Context.Empty);
    return definition != null
        && definition.getArity() == 0
        && variables(definition.getBody(), variables);
  }

  // Crashes.

  /**
   * Returns the variables that a crash or restart action could lose. These are the variables that
   * it leaves unchanged and that are indexed by the same set of processes as those that it changes.
   *
   * @param name the name of the action
   */
  List<LostVariable> lostInCrash(String name, ExprOrOpArgNode[] conjuncts) {
    List<LostVariable> lost = new ArrayList<>();
    if (!CRASH_ACTION_NAME.matcher(name).matches()) {
      return lost;
    }
    Set<CrashedProcess> processes = new HashSet<>();
    for (ExprOrOpArgNode conjunct : conjuncts) {
      process(conjunct).ifPresent(processes::add);
    }
    if (processes.size() > 1) {
      return lost;
    }
    Optional<CrashedProcess> process = processes.stream().findFirst();
    for (ExprOrOpArgNode conjunct : conjuncts) {
      if (conjunct instanceof OpApplNode application
          && TlcNodes.opcode(application) == ToolGlobals.OPCODE_unchanged) {
        lost.addAll(lost(application, process));
      }
    }
    return lost;
  }

  private List<LostVariable> lost(OpApplNode unchanged, Optional<CrashedProcess> process) {
    Set<String> variables = new TreeSet<>();
    List<LostVariable> lost = new ArrayList<>();
    if (!variables(unchanged.getArgs()[0], variables)) {
      return lost;
    }
    for (String variable : variables) {
      reset(variable, process, unchanged.getLocation())
          .ifPresent(
              reset -> {
                Set<String> rest = new TreeSet<>(variables);
                rest.remove(variable);
                lost.add(
                    new LostVariable(
                        unchanged, rest.isEmpty() ? reset : unchanged(rest) + " /\\ " + reset));
              });
    }
    return lost;
  }

  private Optional<String> reset(
      String variable, Optional<CrashedProcess> process, Location place) {
    ExprOrOpArgNode first = initial.get(variable);
    if (first == null || SourcePositions.singleLineText(first).isEmpty()) {
      return Optional.empty();
    }
    CopiedExpression copy = new CopiedExpression(first);
    ModuleNode module =
        tool.getSpecProcessor().getModuleTbl().getModuleNode(UniqueString.of(place.source()));
    if (module == null || !copy.isInScopeAt(place, module)) {
      return Optional.empty();
    }
    String value = copy.text();
    boolean isFunction =
        first instanceof OpApplNode function
            && (TlcNodes.opcode(function) == ToolGlobals.OPCODE_fc
                || TlcNodes.opcode(function) == ToolGlobals.OPCODE_nrfs);
    if (!isFunction) {
      return process.isPresent() ? Optional.empty() : Optional.of(variable + "' = " + value);
    }
    return process
        .filter(p -> p.domain().equals(initialDomain(variable)))
        .map(
            p ->
                "%s' = [%s EXCEPT ![%s] = %s]"
                    .formatted(
                        variable,
                        variable,
                        p.name(),
                        initialValueAt((OpApplNode) first, value, p.name())));
  }

  /**
   * Returns the source text of the domain of a variable's initial value, or an empty string if that
   * value is not a function of one argument.
   */
  private String initialDomain(String variable) {
    return initial.get(variable) instanceof OpApplNode function
            && function.getBdedQuantBounds() != null
            && function.getBdedQuantBounds().length == 1
        ? SourceText.of(function.getBdedQuantBounds()[0])
        : "";
  }

  /**
   * Returns the text of the function's value for one process. If the body does not use the bound
   * names, this is just the body.
   */
  private static String initialValueAt(OpApplNode function, String text, String process) {
    CopiedExpression body = new CopiedExpression(function.getArgs()[0]);
    return Arrays.stream(function.getBdedQuantSymbolLists())
            .flatMap(Arrays::stream)
            .anyMatch(body::uses)
        ? text + "[" + process + "]"
        : body.text();
  }

  /** Returns the process whose entry in a variable a formula changes. */
  private Optional<CrashedProcess> process(SemanticNode node) {
    Optional<Update> update = update(node);
    if (update.isPresent()) {
      return update.get().value() instanceof OpApplNode except
              && TlcNodes.opcode(except) == ToolGlobals.OPCODE_exc
              && except.getArgs().length > 1
              && except.getArgs()[1] instanceof OpApplNode pair
              && pair.getArgs()[0] instanceof OpApplNode path
              && path.getArgs().length > 0
          ? Optional.of(
              new CrashedProcess(
                  SourceText.of(path.getArgs()[0]), initialDomain(update.get().variable())))
          : Optional.empty();
    }
    if (node instanceof OpApplNode application && TlcNodes.opcode(application) == 0) {
      OpDefNode definition = TlcNodes.definition(tool, application, Context.Empty);
      if (definition != null) {
        Map<String, String> arguments = new LinkedHashMap<>();
        for (int i = 0; i < application.getArgs().length; i++) {
          arguments.put(
              definition.getParams()[i].getName().toString(),
              SourceText.of(application.getArgs()[i]));
        }
        for (SemanticNode conjunct : Conjunctions.flatten(definition.getBody())) {
          Optional<CrashedProcess> inside =
              update(conjunct).isPresent() ? process(conjunct) : Optional.empty();
          if (inside.isPresent()) {
            return inside.map(
                parameter ->
                    new CrashedProcess(
                        arguments.getOrDefault(parameter.name(), parameter.name()),
                        parameter.domain()));
          }
        }
      }
    }
    return Optional.empty();
  }

  // Helpers for the syntax tree.

  private static @Nullable String variable(SemanticNode node) {
    return node instanceof OpApplNode application
            && application.getArgs().length == 0
            && application.getOperator() instanceof OpDeclNode declared
            && declared.getKind() == tla2sany.semantic.ASTConstants.VariableDeclKind
        ? declared.getName().toString()
        : null;
  }
}
