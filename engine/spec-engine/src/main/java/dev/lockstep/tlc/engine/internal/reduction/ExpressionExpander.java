package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import dev.lockstep.tlc.engine.internal.symmetry.FormulaDependencies;
import dev.lockstep.tlc.engine.internal.symmetry.JavaOperatorSymmetry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.Location;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * Translates TLC's syntax tree into {@link Expression}s. It expands definitions, parameters,
 * instances and the overrides of the configuration, so that the analyses need not know about them.
 * This class is not thread-safe.
 */
final class ExpressionExpander {

  /** The limit for one formula, whose expansion can be exponentially larger than its text. */
  private static final int MAX_NODES = 500_000;

  private static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** An operator, and the scope in which it was defined or passed as an argument. */
  private record Closure(SymbolNode operator, Scope scope) {}

  /** An application of a definition, within the recursive operators that are being expanded. */
  private record Call(Closure callee, List<Object> arguments, List<Closure> recursions) {}

  /** The meanings of names, each of which is an {@link Expression} or a {@link Closure}. */
  private static final class Scope {
    final Map<SymbolNode, Object> names = new HashMap<>(4);
    final Set<SymbolNode> definitions = new HashSet<>();
    final @Nullable Scope outer;
    final boolean isModule;

    Scope(@Nullable Scope outer, boolean isModule) {
      this.outer = outer;
      this.isModule = isModule;
    }

    Scope inner() {
      return new Scope(this, /* isModule= */ false);
    }

    @Nullable Object meaning(SymbolNode name) {
      Object meaning = names.get(name);
      return meaning != null || outer == null ? meaning : outer.meaning(name);
    }

    /** Returns the scope of the {@code LET} or the module to which a definition belongs. */
    Scope of(SymbolNode definition) {
      return isModule || outer == null || definitions.contains(definition)
          ? this
          : outer.of(definition);
    }
  }

  private final FastTool tool;
  private final Scope root = new Scope(null, /* isModule= */ true);
  private final Set<OpDefNode> topLevel = new HashSet<>();
  private final Map<Call, Expression> calls = new HashMap<>();
  private List<Closure> recursions = List.of();
  private Location location = Location.nullLoc;
  private int nodes;

  ExpressionExpander(FastTool tool) {
    this.tool = tool;
    for (ModuleNode module : tool.getSpecProcessor().getModuleTbl().getModuleNodes()) {
      Collections.addAll(topLevel, module.getOpDefs());
    }
  }

  Expression formula(SemanticNode node, Context context) {
    return withinLimit(node, () -> expand(node, scopeOf(context)));
  }

  /** Expands a definition of the root module. */
  Expression definition(String name) {
    ModuleNode module = tool.getSpecProcessor().getRootModule();
    OpDefNode definition = module.getOpDef(name);
    return definition == null
        ? withinLimit(module, () -> named(Kind.UNKNOWN, name, List.of()))
        : withinLimit(definition, () -> apply(definition, List.of(), root));
  }

  private Expression withinLimit(SemanticNode node, Supplier<Expression> expansion) {
    nodes = 0;
    recursions = List.of();
    location = node.getLocation();
    try {
      return expansion.get();
    } catch (TooLargeException | StackOverflowError e) {
      calls.clear();
      return named(Kind.UNKNOWN, "a formula that is too large to analyse", List.of())
          .at(node.getLocation());
    }
  }

  /** Returns the scope of a formula that TLC has taken out of an operator or an instance. */
  private Scope scopeOf(Context context) {
    Scope scope = new Scope(root, /* isModule= */ true);
    context.lookupName(
        name -> {
          switch (name == null ? null : context.lookup(name)) {
            case LazyValue lazy -> scope.names.put(name, argument(lazy.expr, scopeOf(lazy.con)));
            case OpValue operator -> scope.names.put(name, unsupported());
            case Value value -> scope.names.put(name, constant(value, null));
            case OpDefNode operator when !operator.equals(name) ->
                scope.names.put(name, new Closure(operator, scope));
            case null, default -> {}
          }
          return false;
        });
    return scope.names.isEmpty() ? root : scope;
  }

  private Expression expand(SemanticNode node, Scope scope) {
    if (++nodes > MAX_NODES) {
      throw new TooLargeException();
    }
    Location outer = location;
    if (node instanceof OpApplNode
        && node.getLocation().beginLine() > 0
        && !node.isStandardModule()) {
      location = node.getLocation();
    }
    Expression expanded =
        switch (node) {
          case OpApplNode use -> application(use, scope);
          case NumeralNode number -> constant(IntValue.gen(number.val()), null);
          case StringNode string -> constant(new StringValue(string.getRep()), null);
          case AtNode ignored -> apply(ToolGlobals.EXCEPT_AT, List.of(), scope);
          case LabelNode label -> expand(label.getBody(), scope);
          case LetInNode let -> expand(let.getBody(), inside(let, scope));
          case SubstInNode instance -> expand(instance.getBody(), inside(instance, scope));
          default -> unsupported();
        };
    location = outer;
    return expanded;
  }

  private static Scope inside(LetInNode let, Scope scope) {
    Scope inner = scope.inner();
    Collections.addAll(inner.definitions, let.getLets());

    return inner;
  }

  private Scope inside(SubstInNode instance, Scope scope) {
    Scope inner = new Scope(scope, /* isModule= */ true);
    for (Subst substitution : instance.getSubsts()) {
      inner.names.put(substitution.getOp(), argument(substitution.getExpr(), scope));
    }
    return inner;
  }

  private Object argument(SemanticNode node, Scope scope) {
    if (!(node instanceof OpArgNode passed)) {
      return expand(node, scope);
    }
    Scope own = scope.inner();
    if (passed.getOp().getName().toString().equals("LAMBDA")) {
      own.definitions.add(passed.getOp());
    }
    return new Closure(passed.getOp(), own);
  }

  private Expression application(OpApplNode use, Scope scope) {
    return switch (TlcNodes.opcode(use)) {
      case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_ue -> binder(Kind.EXISTS, use, scope);
      case ToolGlobals.OPCODE_bf, ToolGlobals.OPCODE_uf -> binder(Kind.FORALL, use, scope);
      case ToolGlobals.OPCODE_bc, ToolGlobals.OPCODE_uc -> binder(Kind.CHOOSE, use, scope);
      case ToolGlobals.OPCODE_sso -> binder(Kind.FILTER, use, scope);
      case ToolGlobals.OPCODE_soa -> binder(Kind.MAP, use, scope);
      case ToolGlobals.OPCODE_fc, ToolGlobals.OPCODE_nrfs -> binder(Kind.FUNCTION, use, scope);
      // The first bound name of a recursive function is the function itself.
      case ToolGlobals.OPCODE_rfs -> binder(Kind.LAMBDA, use, scope);
      case ToolGlobals.OPCODE_case -> arms(Arrays.asList(use.getArgs()), scope);
      case ToolGlobals.OPCODE_exc -> {
        Expression function = expand(use.getArgs()[0], scope);
        for (int i = 1; i < use.getArgs().length; i++) {
          SemanticNode[] clause = ((OpApplNode) use.getArgs()[i]).getArgs();
          function = except(function, TlcNodes.children(clause[0]), clause[1], scope);
        }
        yield function;
      }
      default -> {
        List<Object> arguments = new ArrayList<>();
        for (SemanticNode operand : use.getArgs()) {
          arguments.add(argument(operand, scope));
        }
        yield apply(use.getOperator(), arguments, scope);
      }
    };
  }

  private Expression binder(Kind kind, OpApplNode use, Scope scope) {
    Scope inner = scope.inner();
    List<Expression> operands = new ArrayList<>();
    if (use.getUnbdedQuantSymbols() != null && kind != Kind.FUNCTION) {
      for (SymbolNode name : use.getUnbdedQuantSymbols()) {
        operands.add(kind == Kind.LAMBDA ? of(Kind.BOUND) : of(Kind.BOUND, unsupported()));
        inner.names.put(name, operands.getLast());
      }
    }
    for (int i = 0; i < use.getBdedQuantBounds().length; i++) {
      Expression set = expand(use.getBdedQuantBounds()[i], scope);
      SymbolNode[] names = use.getBdedQuantSymbolLists()[i];
      boolean isTuple = use.isBdedQuantATuple()[i];
      for (int j = 0; j < names.length; j++) {
        if (j == 0 || !isTuple) {
          operands.add(of(Kind.BOUND, set));
        }
        Expression bound = operands.getLast();
        inner.names.put(
            names[j], isTuple ? select(bound, constant(IntValue.gen(j + 1), null)) : bound);
      }
    }
    operands.add(expand(use.getArgs()[0], inner));
    return named(kind, "", operands);
  }

  private Expression arms(List<SemanticNode> arms, Scope scope) {
    SemanticNode[] arm = ((OpApplNode) arms.getFirst()).getArgs();
    Expression value = expand(arm[1], scope);
    if (arm[0] == null) {
      return value;
    }
    return arms.size() == 1
        ? of(Kind.IF, expand(arm[0], scope), value)
        : of(Kind.IF, expand(arm[0], scope), value, arms(arms.subList(1, arms.size()), scope));
  }

  private Expression except(
      Expression old, List<SemanticNode> keys, SemanticNode value, Scope scope) {
    if (keys.isEmpty()) {
      Scope inner = scope.inner();
      inner.names.put(ToolGlobals.EXCEPT_AT, old);
      return expand(value, inner);
    }
    Expression key = expand(keys.getFirst(), scope);
    return of(
        Kind.EXCEPT,
        old,
        key,
        except(select(old, key), keys.subList(1, keys.size()), value, scope));
  }

  private Expression select(Expression function, Expression key) {
    if (function.is(Kind.EXCEPT)
        && !function.hasAssertion()
        && key.literal() != null
        && function.operand(1).literal() != null) {
      return key.isSame(function.operand(1)) ? function.last() : select(function.first(), key);
    }
    return of(Kind.APPLY, function, key);
  }

  private Expression apply(SymbolNode operator, List<Object> arguments, Scope scope) {
    Object local = scope.meaning(operator);
    if (local instanceof Closure passed) {
      return apply(passed.operator(), arguments, passed.scope());
    } else if (local instanceof Expression given) {
      // A warning should name the line that reads a variable, and not that of an INSTANCE.
      return given.is(Kind.VARIABLE) || given.is(Kind.CONSTANT) ? given.at(location) : given;
    } else if (operator.getKind() == ASTConstants.VariableDeclKind) {
      return named(Kind.VARIABLE, operator.getName().toString(), List.of());
    } else if (BuiltInOPs.getOpCode(operator.getName()) != 0) {
      return builtIn(operator, operands(arguments));
    }
    return switch (tool.lookup(operator, Context.Empty, false)) {
      case OpDefNode definition when definition.getBody() != null ->
          call(definition, arguments, definingScope(definition, scope));
      case OpValue inJava -> javaOperator(operator, operands(arguments));
      case LazyValue lazy -> expand(lazy.expr, scope);
      case Value value -> constant(value, operator);
      case null, default -> unsupported();
    };
  }

  private Scope definingScope(OpDefNode definition, Scope use) {
    // A LET does not list the definitions of its instances, which may use any name that is in
    // scope.
    boolean isOfLocalInstance =
        !definition.getSource().equals(definition) && !topLevel.contains(definition);
    return isOfLocalInstance ? use : use.of(definition);
  }

  private Expression call(OpDefNode definition, List<Object> arguments, Scope scope) {
    Closure callee = new Closure(definition, scope);
    String name = definition.getName().toString();
    if (recursions.contains(callee)) {
      return named(Kind.RECURSIVE_CALL, name, operands(arguments));
    }
    Call call = new Call(callee, arguments, recursions);
    Expression expanded = calls.get(call);
    if (expanded != null) {
      return expanded;
    }
    if (definition.getInRecursive()) {
      recursions = Stream.concat(recursions.stream(), Stream.of(callee)).toList();
      Expression body = lambda(arguments.size(), names -> body(definition, names, scope));
      recursions = call.recursions();
      List<Expression> operands = operands(arguments);
      operands.addFirst(body);
      expanded = named(Kind.RECURSION, name, operands);
    } else {
      expanded = body(definition, arguments, scope);
    }
    calls.put(call, expanded);
    return expanded;
  }

  private Expression body(OpDefNode definition, List<Object> arguments, Scope scope) {
    Scope inner = scope.inner();
    for (int i = 0; i < arguments.size(); i++) {
      inner.names.put(definition.getParams()[i], arguments.get(i));
    }
    return expand(definition.getBody(), inner);
  }

  private Expression lambda(int arity, Function<List<Object>, Expression> body) {
    List<Expression> operands = new ArrayList<>();
    for (int i = 0; i < arity; i++) {
      operands.add(of(Kind.BOUND));
    }
    operands.add(body.apply(List.copyOf(operands)));
    return named(Kind.LAMBDA, "", operands);
  }

  private List<Expression> operands(List<Object> arguments) {
    List<Expression> operands = new ArrayList<>();
    for (Object argument : arguments) {
      operands.add(
          argument instanceof Closure passed
              ? lambda(
                  passed.operator().getArity(),
                  names -> apply(passed.operator(), names, passed.scope()))
              : (Expression) argument);
    }
    return operands;
  }

  private Expression builtIn(SymbolNode operator, List<Expression> operands) {
    int opcode = BuiltInOPs.getOpCode(operator.getName());
    Kind kind = kindOf(opcode);
    return switch (opcode) {
      case ToolGlobals.OPCODE_nop -> operands.getFirst();
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_dl ->
          operands.size() == 1 ? operands.getFirst() : named(kind, "", operands);
      case ToolGlobals.OPCODE_unchanged -> operands.getFirst().unchanged(location);
      case ToolGlobals.OPCODE_noteq -> of(Kind.NOT, named(Kind.EQUAL, "", operands));
      case ToolGlobals.OPCODE_notin -> of(Kind.NOT, named(Kind.IN, "", operands));
      case ToolGlobals.OPCODE_fa, ToolGlobals.OPCODE_rs ->
          select(operands.getFirst(), operands.getLast());
      case ToolGlobals.OPCODE_wf, ToolGlobals.OPCODE_sf ->
          named(Kind.FAIRNESS, "", operands.reversed());
      case ToolGlobals.OPCODE_rc ->
          named(
              Kind.RECORD,
              "",
              operands.stream().flatMap(pair -> pair.operands().stream()).toList());
      default -> named(kind, kind == Kind.OPERATOR ? operator.getName().toString() : "", operands);
    };
  }

  private static Kind kindOf(int opcode) {
    return switch (opcode) {
      case ToolGlobals.OPCODE_prime -> Kind.PRIME;
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> Kind.AND;
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> Kind.OR;
      case ToolGlobals.OPCODE_lnot -> Kind.NOT;
      case ToolGlobals.OPCODE_implies -> Kind.IMPLIES;
      case ToolGlobals.OPCODE_ite -> Kind.IF;
      case ToolGlobals.OPCODE_eq -> Kind.EQUAL;
      case ToolGlobals.OPCODE_in -> Kind.IN;
      case ToolGlobals.OPCODE_domain -> Kind.DOMAIN;
      case ToolGlobals.OPCODE_tup -> Kind.TUPLE;
      case ToolGlobals.OPCODE_se -> Kind.SET;
      case ToolGlobals.OPCODE_sof -> Kind.FUNCTION_SET;
      case ToolGlobals.OPCODE_enabled -> Kind.ENABLED;
      case ToolGlobals.OPCODE_sa -> Kind.ACTION_OR_STUTTERING;
      case ToolGlobals.OPCODE_aa -> Kind.CHANGING_ACTION;
      default -> Kind.OPERATOR;
    };
  }

  private Expression javaOperator(SymbolNode operator, List<Expression> operands) {
    if (!(operator instanceof OpDefNode definition)
        || !definition.getSource().isStandardModule()
        || FormulaDependencies.isReplaced(tool, operator)) {
      // A user's operator can read the whole state, and return any model value.
      return named(Kind.UNKNOWN, "the operator " + operator.getName(), operands);
    }
    String name = definition.getSource().getName().toString();
    if (operands.stream().noneMatch(Expression::hasAssertion)) {
      // The text that a spec prints has no influence on the verdict.
      switch (name) {
        case "Assert" -> operands.removeLast();
        case "PrintT" -> operands.clear();
        case "Print", "TLCEval" -> {
          return named(Kind.OPERATOR, "TLCEval", List.of(operands.getLast()));
        }
        default -> {}
      }
    }
    Kind kind =
        switch (JavaOperatorSymmetry.classify(operator)) {
          case SYMMETRIC, INSPECTS_STRINGS -> Kind.OPERATOR;
          case CHOOSES -> Kind.ASYMMETRIC_OPERATOR;
          case UNKNOWN ->
              name.equals("ToString") || name.equals("javaToJson")
                  ? Kind.ASYMMETRIC_OPERATOR
                  : Kind.UNKNOWN;
        };
    return named(kind, name, operands);
  }

  private Expression constant(Value value, @Nullable SymbolNode symbol) {
    String name = symbol == null ? "a constant" : symbol.getName().toString();
    return new Expression(
        Kind.CONSTANT, name, List.of(), location, new Expression.Constant(value, symbol));
  }

  private Expression unsupported() {
    return named(Kind.UNKNOWN, "an expression that cannot be analysed", List.of());
  }

  private Expression of(Kind kind, Expression... operands) {
    return named(kind, "", List.of(operands));
  }

  private Expression named(Kind kind, String name, List<Expression> operands) {
    return new Expression(kind, name, operands, location, null);
  }
}
