package dev.lockstep.tlc.engine.internal.interpreted;

import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.internal.SourceDigest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * Describes what the search of a model takes from files, from the environment and from the random
 * generator. Two processes with the same modules check different models if these inputs differ.
 * Assumptions are left out, because they do not affect the states.
 */
public final class ExternalInputs {
  private static final String ENVIRONMENT = "IOEnv";
  private static final String READERS = "CSVRe.*|.*Deserialize";
  private static final String WRITERS = "CSVWrite.*|.*Serialize";
  private static final String SOURCES = READERS + "|IOEnv.*|IOExec.*|Random.*";

  private final LoadedSpec spec;
  private final FastTool tool;
  private final ReachabilityWalk walk = new ReachabilityWalk();
  private final Set<SymbolNode> constants = new HashSet<>();
  private final Set<String> readFiles = new HashSet<>();
  private final Set<String> writtenFiles = new HashSet<>();
  private final SortedSet<String> inputs = new TreeSet<>();
  private boolean readsEnvironment;

  private ExternalInputs(LoadedSpec spec) {
    this.spec = spec;
    this.tool = spec.tool();
  }

  /** Returns one line for each input and its value. The list is empty for most models. */
  public static List<String> of(LoadedSpec spec) throws IOException {
    return new ExternalInputs(spec).find();
  }

  private List<String> find() throws IOException {
    TlcNodes.toList(tool.getInitStateSpec(), Action.class).forEach(init -> walk.add(init.pred));
    Stream.of(
            tool.getInvariants(),
            tool.getImpliedInits(),
            tool.getImpliedActions(),
            tool.getTemporals(),
            tool.getImpliedTemporals())
        .flatMap(Stream::of)
        .forEach(formula -> walk.add(formula.pred));
    Stream.ofNullable(tool.getNextStateSpec()).forEach(next -> walk.add(next.pred));
    Stream.of(tool.getModelConstraints(), tool.getActionConstraints())
        .flatMap(Stream::of)
        .forEach(walk::add);
    walk.add(tool.getViewSpec());
    walk.run(this::visit);

    // A file that the model writes itself differs in every run.
    readFiles.removeAll(writtenFiles);
    for (String name : readFiles) {
      File file = new File(name);
      if (file.isFile()) {
        inputs.add(name + ": " + SourceDigest.sha256(Files.readAllBytes(file.toPath())));
      }
    }
    if (readsEnvironment) {
      // The rest of the environment differs from one shell to the next.
      for (SemanticNode node : walk.seen()) {
        String name = text(node);
        if (name != null && System.getenv(name) != null) {
          inputs.add(name + "=" + System.getenv(name));
        }
      }
    }
    return new ArrayList<>(inputs);
  }

  private void visit(SymbolNode operator, SemanticNode site) {
    Object found = tool.lookup(operator, Context.Empty, false);
    OpDefNode definition = definitionOf(operator);
    if (definition == null) {
      return;
    }
    String name = SideEffects.nameInTlc(definition);
    if (name.equals(ENVIRONMENT)) {
      readsEnvironment = true;
    } else if (name.matches(READERS) || name.matches(WRITERS)) {
      addTexts(site, name.matches(READERS) ? readFiles : writtenFiles);
    } else if (!(found instanceof Value value) || isEnvironment(definition)) {
      addBodies(operator, definition, walk);
    } else if (constants.add(operator) && isComputedFromInput(operator, definition)) {
      TlcValues.Materialized listed = TlcValues.tryMaterialize(value);
      String text = listed.isComplete() ? describe(listed.value()) : null;
      if (text != null) {
        inputs.add(operator.getName() + " = " + text);
      } else {
        addBodies(operator, definition, walk);
      }
    }
  }

  /** Returns a text of a value that does not depend on TLC's order of strings, if it is finite. */
  private @Nullable String describe(Value value) {
    try {
      return spec.values().fromTlc(value).toString();
    } catch (RuntimeException e) {
      return null;
    }
  }

  /** Returns the definition that a name stands for after the configuration's replacements. */
  private @Nullable OpDefNode definitionOf(SymbolNode operator) {
    if (tool.lookup(operator, Context.Empty, false) instanceof OpDefNode definition) {
      return definition;
    }
    String replacement = tool.getModelConfig().getOverrides().get(operator.getName().toString());
    if (replacement != null) {
      return tool.getSpecProcessor().getRootModule().getOpDef(replacement);
    }
    return operator instanceof OpDefNode definition ? definition : null;
  }

  /**
   * Adds the body of a definition to a walk, and the bodies of the definitions that replace its
   * name in any module. Once TLC has evaluated a name, its value does not tell which of them
   * applies.
   */
  private void addBodies(SymbolNode operator, OpDefNode definition, ReachabilityWalk target) {
    target.add(definition.getBody());
    String name = operator.getName().toString();
    Map<?, ?> byModule = tool.getModelConfig().getModOverrides();
    List<Object> tables = new ArrayList<>(byModule.values());
    tables.add(tool.getModelConfig().getOverrides());
    for (Object table : tables) {
      Object replacement = ((Map<?, ?>) table).get(name.substring(name.lastIndexOf('!') + 1));
      OpDefNode found =
          replacement instanceof String other
              ? tool.getSpecProcessor().getRootModule().getOpDef(other)
              : null;
      if (found != null) {
        target.add(found.getBody());
      }
    }
  }

  private static boolean isEnvironment(OpDefNode definition) {
    return definition.getBody() instanceof OpApplNode body
        && SideEffects.nameInTlc(body.getOperator()).equals(ENVIRONMENT);
  }

  private boolean isComputedFromInput(SymbolNode name, OpDefNode constant) {
    Set<String> names = new HashSet<>();
    ReachabilityWalk parts = new ReachabilityWalk();
    addBodies(name, constant, parts);
    parts.run(
        (operator, site) -> {
          OpDefNode definition = definitionOf(operator);
          if (definition != null) {
            names.add(SideEffects.nameInTlc(definition));
            addBodies(operator, definition, parts);
          }
        });
    return names.stream().anyMatch(used -> used.matches(SOURCES));
  }

  /** Adds the arguments of a call that are constant strings, one of which names the file. */
  private void addTexts(SemanticNode site, Set<String> texts) {
    if (site instanceof OpApplNode call) {
      for (ExprOrOpArgNode argument : call.getArgs()) {
        String text = text(argument);
        if (text != null) {
          texts.add(text);
        }
      }
    }
  }

  /** Returns the value of a string literal, or of a constant that is a string. */
  private @Nullable String text(SemanticNode node) {
    if (node instanceof StringNode literal) {
      return literal.getRep().toString();
    }
    return node instanceof OpApplNode use
            && tool.lookup(use.getOperator(), Context.Empty, false) instanceof StringValue value
        ? value.getVal().toString()
        : null;
  }
}
