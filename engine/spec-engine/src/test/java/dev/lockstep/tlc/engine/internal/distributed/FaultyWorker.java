package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.tlc.CheckWorker;
import dev.lockstep.tlc.engine.internal.compiler.NameScope;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.util.List;
import java.util.Objects;
import tla2sany.semantic.ExprNode;

/**
 * A worker with a deliberately wrong translation: if the spec defines {@code WrongNext} or {@code
 * WrongInv}, that definition is compiled instead of {@code Next} or {@code Inv}.
 */
public final class FaultyWorker extends DistributedWorker {

  private FaultyWorker(CheckWorker.Job job) {
    super(job);
  }

  /** Returns a worker that has not been started. */
  public static CheckWorker.Run load(CheckWorker.Job job) {
    return new FaultyWorker(job);
  }

  @Override
  protected SearchModel translate(LoadedSpec spec, TermCompiler translator) {
    return new SearchModel(
        translator.terms(),
        spec.variables().size(),
        translator.init(),
        translator.action(body(spec, "Next"), NameScope.EMPTY),
        List.of(translator.expression(body(spec, "Inv"), NameScope.EMPTY)),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        null,
        List.of(),
        true);
  }

  private static ExprNode body(LoadedSpec spec, String name) {
    var module = spec.tool().getSpecProcessor().getRootModule();
    return Objects.requireNonNullElse(module.getOpDef("Wrong" + name), module.getOpDef(name))
        .getBody();
  }
}
