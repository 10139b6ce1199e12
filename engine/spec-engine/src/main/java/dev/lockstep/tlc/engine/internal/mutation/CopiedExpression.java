package dev.lockstep.tlc.engine.internal.mutation;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.Location;

/** An expression whose text a mutation copies into another definition. */
final class CopiedExpression {

  private final SemanticNode expression;
  private final Set<String> bound = new HashSet<>();
  private final Set<SymbolNode> used = new HashSet<>();

  CopiedExpression(SemanticNode expression) {
    this.expression = expression;
    collectNames(expression);
  }

  private void collectNames(SemanticNode node) {
    if (node instanceof OpApplNode application) {
      used.add(application.getOperator());
      if (application.getBdedQuantSymbolLists() != null) {
        Arrays.stream(application.getBdedQuantSymbolLists()).forEach(this::bind);
      }
    } else if (node instanceof OpArgNode argument) {
      if (argument.getOp() instanceof OpDefNode lambda && lambda.getName().equals("LAMBDA")) {
        bind(lambda.getParams());
        collectNames(lambda.getBody());
      } else {
        used.add(argument.getOp());
      }
    } else if (node instanceof LetInNode let) {
      for (OpDefNode local : let.getLets()) {
        bind(local);
        bind(local.getParams());
        collectNames(local.getBody());
      }
    }
    TlcNodes.children(node).forEach(this::collectNames);
  }

  private void bind(SymbolNode... symbols) {
    Arrays.stream(symbols).forEach(symbol -> bound.add(symbol.getName().toString()));
  }

  boolean uses(SymbolNode symbol) {
    return used.contains(symbol);
  }

  /** Returns whether all free names of the expression are declared before a place in a module. */
  boolean isInScopeAt(Location place, ModuleNode module) {
    return used.stream()
        .filter(symbol -> !bound.contains(symbol.getName().toString()))
        .allMatch(
            symbol ->
                place.source().equals(symbol.getLocation().source())
                    ? symbol.getLocation().beginLine() <= place.beginLine()
                    : module.getContext().getSymbol(symbol.getName()) != null);
  }

  /** Returns the text with new bound names, because TLA+ does not let a name hide another. */
  String text() {
    return SourceText.renamed(
        expression,
        bound.stream()
            .filter(name -> name.matches("\\w+"))
            .collect(Collectors.toMap(name -> name, name -> name + "_copy")));
  }
}
