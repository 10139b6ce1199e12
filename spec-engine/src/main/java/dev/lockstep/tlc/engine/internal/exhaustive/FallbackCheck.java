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

/** A check by Lockstep's engine, and then by TLC on the same loaded spec if that has no answer. */
public final class FallbackCheck implements ModelChecker.Run {

private final CompiledCheck compiled;
private final ExhaustiveCheck tlc;
private final boolean mayFallBack;
private volatile @Nullable String fallback;
private volatile boolean cancelled;

/** Puts Lockstep's engine in front of a check that has not begun. */
public FallbackCheck(ExhaustiveCheck tlc, Engine engine, Path directory, int workers, long fingerprintBytes) {
  this.compiled = new CompiledCheck(tlc.spec(), tlc.printBuffer(), directory, workers, fingerprintBytes);
  this.tlc = tlc;
  this.mayFallBack = engine == Engine.AUTO;
}

@Override public Result check() throws SpecException {
  Printed whileLoading = tlc.printed();
  String reason;
  try {
    return compiled.check();
  } catch (EvaluationException e) {
    reason = (e.isUnsupported() ? "unsupported: " : "") + e.getMessage();
  } catch (StackOverflowError e) {
    reason = "the stack overflowed";
  } catch (OutOfMemoryError e) {
    reason = "memory ran out";
  }
  if (cancelled) {
    return StepChecker.nothing(progress()).inconclusive("it was ended early");
  }
  if (!mayFallBack) {
    throw EngineErrors.refusal(tlc.spec().module(), reason);
  }
  // TLC evaluates the assumptions again.
  tlc.printBuffer().rewind(whileLoading);
  fallback = reason;
  return tlc.check();
}

private ModelChecker.Run current() { return fallback == null ? compiled : tlc; }

@Override public Progress progress() { return current().progress(); }

@Override public void cancel() { cancelled = true; compiled.cancel(); tlc.cancel(); }

@Override public Optional<Result> found() { return current().found(); }

@Override public List<String> warnings() { return tlc.warnings(); }

@Override public Printed printed() { return tlc.printed(); }

/** Lockstep's engine leaves nothing behind when it is cancelled. */
@Override public boolean cameToItsEnd() { return fallback == null && compiled.cameToItsEnd(); }

@Override public Engine engine() { return current().engine(); }

@Override public Optional<String> fallback() { return Optional.ofNullable(fallback); }
}
