package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.scoping.OperatorClosure;
import dev.lockstep.tlc.engine.internal.scoping.TlcContexts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;

/**
 * Translates uses of names. If a name is bound in the {@link NameScope}, it stands for a {@link
 * Term}, a {@link SyntaxClosure}, an {@link EvaluatedBinding} or a TLC value. Any other name is
 * looked up in TLC, which applies the overrides of the configuration.
 */
final class NameTranslator {

  private final TermCompiler translator;
  private final TermFactory terms;
  private final ConstantTranslator constants;
  private final JavaOperatorTranslator library;
  private final OperatorCallTranslator calls;
  private final IdentityHashMap<Context, NameScope> scopes = new IdentityHashMap<>();

  NameTranslator(TermCompiler translator) {
    this.translator = translator;
    this.terms = translator.terms;
    Set<OpDefNode> moduleDefinitions = TlcNodes.newIdentitySet();
    this.calls = new OperatorCallTranslator(translator, moduleDefinitions);
    this.constants = new ConstantTranslator(translator, moduleDefinitions);
    this.library = new JavaOperatorTranslator(translator);
    for (ModuleNode module : translator.tool.getSpecProcessor().getModuleTbl().getModuleNodes()) {
      Collections.addAll(moduleDefinitions, module.getOpDefs());
    }
    scopes.put(Context.Empty, NameScope.EMPTY);
  }

  NameScope scope(Context context) {
    NameScope scope = scopes.get(context);
    if (scope == null) {
      NameScope outer = scope(TlcContexts.next(context));
      Object meaning = TlcContexts.value(context);
      if (meaning instanceof LazyValue lazy) {
        meaning = new SyntaxClosure(lazy.expr, scope(lazy.con));
      } else if (meaning instanceof OperatorClosure passed) {
        meaning = new SyntaxClosure(passed.operator(), scope(passed.home()));
      } else if (meaning instanceof OpDefNode operator) {
        meaning = new SyntaxClosure(operator, outer);
      }
      // A definition that is bound to itself only marks a recursive call, so it is skipped.
      scope =
          meaning instanceof SyntaxClosure self && self.node.equals(TlcContexts.name(context))
              ? outer
              : outer.bind(
                  TlcContexts.name(context), meaning, scope(TlcContexts.enclosing(context)));
      scopes.put(context, scope);
    }
    return scope;
  }

  /** Returns the meaning to which a parameter is bound when {@code argument} is passed for it. */
  static Object argument(SemanticNode argument, NameScope scope) {
    if (argument instanceof OpArgNode operator) {
      Object bound = scope.find(operator.getOp());
      return bound != null ? bound : new SyntaxClosure(operator.getOp(), scope);
    }
    Object bound =
        argument instanceof OpApplNode name
                && name.getOperator() instanceof FormalParamNode
                && name.getArgs().length == 0
            ? scope.find(name.getOperator())
            : null;
    return bound != null ? bound : new SyntaxClosure(argument, scope);
  }

  static boolean isVariable(Object meaning) {
    return meaning instanceof OpDeclNode declared
        && declared.getKind() == ASTConstants.VariableDeclKind;
  }

  /**
   * Returns the meaning of a name. Variables that an instance substitutes need special treatment
   * inside {@code ENABLED}, because {@code ENABLED} does not commute with substitution.
   */
  Object meaning(SymbolNode name, NameScope scope, PrimeMode mode) {
    boolean isVariable = isVariable(name);
    if (isVariable && mode == PrimeMode.WITNESS) {
      int position = scope.positionOfSubstitution(name, translator.enabledScope());
      if (position >= 0) {
        return translator.slots.witness(position);
      }
    }
    Object bound = scope.find(name);
    return bound != null ? bound : isVariable ? name : translator.tool.lookup(name);
  }

  Term apply(OpApplNode application, NameScope scope, PrimeMode mode, boolean isAction) {
    Object[] arguments = new Object[application.getArgs().length];
    List<SyntaxClosure> cached = new ArrayList<>();
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = argument(application.getArgs()[i], scope);
      // A closure of another node was passed on, and belongs to an enclosing call.
      if (arguments[i] instanceof SyntaxClosure closure
          && closure.node.equals(application.getArgs()[i])) {
        closure.enableCache();
        cached.add(closure);
      }
    }
    Object operator = meaning(application.getOperator(), scope, mode);
    Term term =
        translator.effects.withCaches(cached, apply(operator, arguments, scope, mode, isAction));
    return CachedCall.translate(translator, application, scope, mode, term);
  }

  Term apply(
      Object meaning, Object[] arguments, NameScope scope, PrimeMode mode, boolean isAction) {
    if (meaning instanceof Term term) {
      return term;
    } else if (meaning instanceof SyntaxClosure closure) {
      NameScope home = closure.definingScope();
      if (closure.node instanceof SymbolNode operator) {
        // The name of a LET operator resolves to this same closure, so look up its definition.
        Object named = meaning(operator, home, mode);
        return apply(
            closure.equals(named) ? translator.tool.lookup(operator) : named,
            arguments,
            home,
            mode,
            isAction);
      }
      return isAction
          ? translator.translate(closure.node, home, mode, true)
          : closure.expression(translator, mode);
    } else if (isVariable(meaning)) {
      return translator.slots.variable((SymbolNode) meaning, mode);
    } else if (meaning instanceof OpDefNode definition) {
      if (definition.getBody() != null) {
        return calls.apply(definition, arguments, scope, mode, isAction);
      }
      return isAction
          ? terms.unsupported("a built-in operator as the argument of an action")
          : translator.builtIn(definition, values(arguments, scope, mode));
    } else if (meaning instanceof OpValue operator) {
      return library.apply(operator, arguments, scope, mode);
    } else if (meaning instanceof IValue value) {
      return constants.of(value);
    } else if (meaning instanceof EvaluatedBinding evaluated) {
      return evaluated.termIn(mode);
    } else if (meaning instanceof ThmOrAssumpDefNode theorem) {
      NameScope inner = OperatorCallTranslator.bind(theorem.getParams(), arguments, scope);
      return translator.translate(theorem.getBody(), inner, mode, isAction);
    }
    return terms.error("a name has no value");
  }

  Term value(Object meaning, NameScope scope, PrimeMode mode) {
    return apply(meaning, new Object[0], scope, mode, false);
  }

  Term[] values(Object[] meanings, NameScope scope, PrimeMode mode) {
    Term[] values = new Term[meanings.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = value(meanings[i], scope, mode);
    }
    return values;
  }
}
