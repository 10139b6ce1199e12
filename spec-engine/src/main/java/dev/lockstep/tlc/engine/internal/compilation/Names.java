package dev.lockstep.tlc.engine.internal.compilation;

import dev.lockstep.evaluator.internal.term.Recursion;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.Terms;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;

/**
 * Translates the use of a name. In a {@link Scope}, a name means a {@link Term}, a {@link Closure},
 * an {@link Evaluated} or one of TLC's values; elsewhere, what TLC's configuration makes of it.
 */
final class Names {

  /** A recursion that passes new operators to itself is translated anew each time, up to here. */
  private static final int MAX_NESTED_RECURSIONS = 4;

  /** What was evaluated before it was bound, and so cannot be primed any more. */
  record Evaluated(Term term, Mode mode) {}

  /** A recursion whose body is being translated. */
  private record Open(List<Object> key, Recursion recursion, int depth) {}

  private final Translator translator;
  private final Terms terms;
  private final ConstantValues constants;
  private final Library library;
  private final Set<OpDefNode> ofModules = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<List<Object>, Term> inlined = new HashMap<>();
  private final Map<List<Object>, Recursion> recursions = new HashMap<>();
  private final IdentityHashMap<Context, Scope> scopes = new IdentityHashMap<>();

  Names(Translator translator) {
    this.translator = translator;
    this.terms = translator.terms;
    this.constants = new ConstantValues(translator, ofModules);
    this.library = new Library(translator);
    for (ModuleNode module : translator.tool.getSpecProcessor().getModuleTbl().getModuleNodes()) {
      Collections.addAll(ofModules, module.getOpDefs());
    }
    scopes.put(Context.Empty, Scope.EMPTY);
  }

  Scope scope(Context context) {
    Scope scope = scopes.get(context);
    if (scope == null) {
      Scope outer = scope((Context) TlcInternals.get(Context.class, "next", context));
      Object name = TlcInternals.get(Context.class, "name", context);
      Object meaning = TlcInternals.get(Context.class, "value", context);
      if (meaning instanceof LazyValue lazy) {
        meaning = new Closure(lazy.expr, scope(lazy.con), false);
      } else if (meaning instanceof OpDefNode operator) {
        meaning = new Closure(operator, outer, true);
      }
      scope = name == null ? outer.insideEnabled() : outer.bind(name, meaning);
      scopes.put(context, scope);
    }
    return scope;
  }

  /** Returns the meaning of a parameter for an argument. */
  static Object argument(SemanticNode argument, Scope scope) {
    if (argument instanceof OpArgNode operator) {
      Object bound = scope.find(operator.getOp());
      return bound != null ? bound : new Closure(operator.getOp(), scope, true);
    }
    Object bound =
        argument instanceof OpApplNode name
                && name.getOperator() instanceof FormalParamNode
                && name.getArgs().length == 0
            ? scope.find(name.getOperator())
            : null;
    return bound != null ? bound : new Closure(argument, scope, false);
  }

  static boolean isVariable(Object meaning) {
    return meaning instanceof OpDeclNode declared
        && declared.getKind() == ASTConstants.VariableDeclKind;
  }

  /** Returns what a name means. ENABLED does not commute with the substitution of variables. */
  Object meaning(SymbolNode name, Scope scope, Mode mode) {
    boolean isVariable = isVariable(name);
    Object bound = scope.find(name, isVariable && mode == Mode.WITNESS);
    return bound != null ? bound : isVariable ? name : translator.tool.lookup(name);
  }

  Term apply(OpApplNode application, Scope scope, Mode mode, boolean isAction) {
    Object[] arguments = new Object[application.getArgs().length];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = argument(application.getArgs()[i], scope);
    }
    return apply(meaning(application.getOperator(), scope, mode), arguments, scope, mode, isAction);
  }

  Term apply(Object meaning, Object[] arguments, Scope scope, Mode mode, boolean isAction) {
    if (meaning instanceof Term term) {
      return term;
    } else if (meaning instanceof Closure closure) {
      Scope home = closure.scope(scope, mode);
      if (closure.node instanceof SymbolNode operator) {
        return apply(meaning(operator, home, mode), arguments, home, mode, isAction);
      }
      return isAction
          ? translator.translate(closure.node, home, mode, true)
          : closure.expression(translator, scope, mode);
    } else if (isVariable(meaning)) {
      return translator.slots.variable((SymbolNode) meaning, mode);
    } else if (meaning instanceof OpDefNode definition) {
      return defined(definition, arguments, scope, mode, isAction);
    } else if (meaning instanceof OpValue operator) {
      return library.apply(operator, arguments, scope, mode);
    } else if (meaning instanceof IValue value) {
      return constants.of(value);
    } else if (meaning instanceof Evaluated evaluated) {
      return evaluated.mode() == mode
          ? evaluated.term()
          : terms.unsupported("a prime or ENABLED around the argument of a recursion");
    } else if (meaning instanceof ThmOrAssumpDefNode theorem) {
      Scope inner = bind(theorem.getParams(), arguments, scope);
      return translator.translate(theorem.getBody(), inner, mode, isAction);
    }
    return terms.error("a name has no value");
  }

  Term value(Object meaning, Scope scope, Mode mode) {
    return apply(meaning, new Object[0], scope, mode, false);
  }

  Term[] values(Object[] meanings, Scope scope, Mode mode) {
    Term[] values = new Term[meanings.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = value(meanings[i], scope, mode);
    }
    return values;
  }

  private static Scope bind(FormalParamNode[] parameters, Object[] arguments, Scope scope) {
    Scope inner = scope;
    for (int i = 0; i < arguments.length; i++) {
      inner = inner.bind(parameters[i], arguments[i]);
    }
    return inner;
  }

  private Term defined(
      OpDefNode definition, Object[] arguments, Scope scope, Mode mode, boolean isAction) {
    if (definition.getBody() == null) {
      return isAction
          ? terms.unsupported("a built-in operator as the argument of an action")
          : translator.builtIn(definition, values(arguments, scope, mode));
    } else if (definition.getInRecursive() && !(definition.getBody() instanceof SubstInNode)) {
      Term value = call(definition, arguments, scope, mode, false);
      return isAction
          ? translator.actions.guard(value, call(definition, arguments, scope, mode, true))
          : value;
    }
    // An action's slots stay bound while the rest runs, so its term does not fit everywhere.
    boolean isReusable = !isAction && ofModules.contains(definition);
    List<Object> key = key(definition, scope, mode);
    Collections.addAll(key, arguments);
    Term term = isReusable ? inlined.get(key) : null;
    if (term == null) {
      Scope inner = bind(definition.getParams(), arguments, scope);
      term = translator.translate(definition.getBody(), inner, mode, isAction);
      if (isReusable && areTerms(arguments)) {
        inlined.put(key, term);
      }
    }
    return term;
  }

  private static boolean areTerms(Object[] meanings) {
    for (Object meaning : meanings) {
      if (!(meaning instanceof Term)) {
        return false;
      }
    }
    return true;
  }

  private static List<Object> key(OpDefNode definition, Scope scope, Mode mode) {
    List<Object> key = new ArrayList<>();
    Collections.addAll(key, definition.getUid(), scope.boundary(), mode);
    return key;
  }

  /** Returns the call of a recursive operator, or in how many ways that is true as an action. */
  private Term call(
      OpDefNode definition, Object[] arguments, Scope scope, Mode mode, boolean countsWays) {
    List<Object> key = key(definition, scope, mode);
    key.add(countsWays);
    List<Term> values = new ArrayList<>();
    for (int i = 0; i < arguments.length; i++) {
      if (definition.getParams()[i].getArity() > 0) {
        key.add(arguments[i]);
      } else {
        values.add(value(arguments[i], scope, mode));
      }
    }
    Open open = (Open) scope.find(definition.getBody());
    Recursion recursion =
        open != null && open.key().equals(key) ? open.recursion() : recursions.get(key);
    if (recursion == null) {
      int depth = open == null ? 0 : open.depth() + 1;
      if (depth == MAX_NESTED_RECURSIONS) {
        return terms.unsupported("a recursion that passes new operators to itself");
      }
      int[] parameters = new int[values.size()];
      Object[] bound = arguments.clone();
      for (int i = 0, count = 0; i < bound.length; i++) {
        if (definition.getParams()[i].getArity() == 0) {
          parameters[count] = terms.newSlot();
          bound[i] = new Evaluated(terms.slot(parameters[count++]), mode);
        }
      }
      recursion = new Recursion(parameters);
      if (ofModules.contains(definition) && values.size() == arguments.length) {
        recursions.put(key, recursion);
      }
      Scope inner =
          bind(definition.getParams(), bound, scope)
              .bind(definition.getBody(), new Open(key, recursion, depth));
      Term body = translator.translate(definition.getBody(), inner, mode, countsWays);
      recursion.define(
          body.assigns()
              ? terms.unsupported("a recursive operator that gives variables their values")
              : countsWays ? translator.actions.ways(body) : body);
    }
    return terms.call(recursion, values.toArray(new Term[0]));
  }
}
