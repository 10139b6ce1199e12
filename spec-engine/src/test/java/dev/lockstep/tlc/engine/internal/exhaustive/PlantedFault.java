package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.CheckException;
import dev.lockstep.tlc.CheckException.Place;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.ModelChecker.Kind;
import dev.lockstep.tlc.ModelChecker.Printed;
import dev.lockstep.tlc.ModelChecker.Progress;
import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.ModelChecker.TraceStep;
import dev.lockstep.tlc.ModelChecker.Violation;
import dev.lockstep.tlc.SearchResult;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import dev.lockstep.tlc.engine.internal.TlcExit;
import dev.lockstep.tlc.engine.internal.checking.EvaluationFailure;
import dev.lockstep.tlc.engine.internal.checking.LivenessUnderReduction;
import dev.lockstep.tlc.engine.internal.checking.MessageRecorder;
import dev.lockstep.tlc.engine.internal.checking.PrintBuffer;
import dev.lockstep.tlc.engine.internal.checking.SafetyConjuncts;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.checking.ViolatedProperties;
import dev.lockstep.tlc.engine.internal.evaluation.ActionNames;
import dev.lockstep.tlc.engine.internal.evaluation.Alias;
import dev.lockstep.tlc.engine.internal.evaluation.LoadedSpec;
import dev.lockstep.tlc.engine.internal.loading.TlcWarnings;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.fp.FPSetConfiguration;
import tlc2.tool.fp.MSBDiskFPSet;
import tlc2.tool.impl.FastTool;
import tlc2.value.RandomEnumerableValues;
import util.ToolIO;

import dev.lockstep.evaluator.internal.search.Search;
import dev.lockstep.evaluator.internal.search.Model;
import dev.lockstep.evaluator.internal.search.Outcome;
import dev.lockstep.evaluator.internal.search.SearchOptions;
import dev.lockstep.evaluator.internal.search.Explorer;
import dev.lockstep.evaluator.internal.search.Successor;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.tlc.engine.internal.temporal.TemporalCheck;
import dev.lockstep.tlc.engine.internal.evaluation.Reductions;
import dev.lockstep.tlc.engine.internal.compilation.Translator;
import dev.lockstep.tlc.engine.internal.compilation.Scope;
import dev.lockstep.tlc.engine.internal.compilation.ValueConverter;
import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.internal.EngineErrors;
import tlc2.tool.Action;
import tlc2.tool.INextStateFunctor;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.SemanticNode;
import tlc2.value.IMVPerm;
import tlc2.value.IValue;
import tlc2.value.impl.ModelValue;
import java.util.Arrays;
import java.util.Set;
import java.util.HashSet;
import java.util.HashMap;
import java.util.function.Predicate;
import tlc2.util.Vect;
import tlc2.util.IdThread;

/** A check whose translation is wrong: it takes a definition {@code WrongX} for {@code X}. */
public final class PlantedFault {

private PlantedFault() {}

/** Checks a spec with {@code Next}, {@code Inv}, {@code Step} and {@code Bound}. */
public static Result load(SpecSource source, Path directory) throws SpecException {
  LoadedSpec spec = LoadedSpec.forSearch(source);
  Translator translator = new Translator(spec.tool());
  Model model = new Model(translator.terms(), spec.variables().size(),
    translator.action(body(spec, "Start"), Scope.EMPTY), translator.action(body(spec, "Next"), Scope.EMPTY),
    List.of(translator.expression(body(spec, "Inv"), Scope.EMPTY)), List.of(), List.of(translator.expression(body(spec, "Step"), Scope.EMPTY)),
    List.of(translator.expression(body(spec, "Bound"), Scope.EMPTY)), List.of(), null, List.of(), true);
  return new CompiledCheck(spec, new PrintBuffer(), directory, 1, 1 << 20).check(translator, model);
}

private static ExprNode body(LoadedSpec spec, String name) {
  var module = spec.tool().getSpecProcessor().getRootModule();
  return Objects.requireNonNullElse(module.getOpDef("Wrong" + name), module.getOpDef(name)).getBody();
}
}
