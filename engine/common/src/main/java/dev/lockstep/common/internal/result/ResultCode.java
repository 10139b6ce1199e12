package dev.lockstep.common.internal.result;

import java.util.Locale;

/**
 * The codes of all warnings, and of all reasons why a check is inconclusive.
 *
 * <p>Users name these codes, so a released one keeps its name and its meaning. {@code
 * CodesPageTest} generates {@code docs/reference/codes.md} from the comments in this file. The
 * first sentence of each says what the code means, and the others say what to do.
 */
public enum ResultCode {

  // Any check

  /**
   * The result would hold, but the check is strict and has warnings. Remove their causes, or accept
   * their codes.
   */
  UNACCEPTED_WARNING(Kind.REASON),
  /**
   * The check has used up its time, states, steps or memory. Raise the limit that the text names,
   * or check something smaller.
   */
  BUDGET_EXHAUSTED(Kind.REASON),
  /** The check was stopped from outside, for example by Ctrl-C. Run it again. */
  INTERRUPTED(Kind.REASON),
  /** A log is malformed, or does not suit the spec or the workload. Correct what the text names. */
  BAD_INPUT(Kind.REASON),
  /**
   * Nothing was checked, because no variable, result or event could be compared with the spec. Let
   * it show variables, results or events of the spec.
   */
  NOTHING_OBSERVED(Kind.REASON),
  /**
   * Too many states of the code differ only in what {@code equals} ignores. Bound that content, or
   * implement {@code Composed} without it.
   */
  HIDDEN_CONTENT(Kind.REASON),
  /**
   * The scenario has no command, or no model was compared with the code. Add commands, or name a
   * model.
   */
  NOTHING_COMPARED(Kind.WARNING),
  /**
   * An invariant or a property was not checked, or not as it is written. Check it with an
   * exhaustive {@code check}, in a configuration with a {@code SPECIFICATION}.
   */
  UNCHECKED_PROPERTY(Kind.WARNING),
  /**
   * The log or the driver never shows a variable, so its values were not compared. Show it, or
   * accept this if the actions determine it. A log of calls need not show any variable.
   */
  UNOBSERVED_VARIABLE(Kind.WARNING),
  /**
   * Some events or answers omit an action, an argument or a variable, so any value was accepted
   * there. Supply the value. In an adapter, look for a function that returns {@code undefined} or
   * {@code None}.
   */
  OMITTED_VALUE(Kind.WARNING),
  /**
   * A call has failed or did not end, and was accepted with or without an effect. Record definite
   * failures as such, or accept this if the test injects faults.
   */
  UNKNOWN_OUTCOME(Kind.WARNING),
  /**
   * The log has fields that do not affect the verdict. Look for a misspelt name, and map the fields
   * that matter.
   */
  UNUSED_FIELD(Kind.WARNING),
  /**
   * Lines that hold no event, or that the mapping does not select, were left out. Make sure that no
   * event is among them.
   */
  SKIPPED_LINE(Kind.WARNING),
  /**
   * The verdict depends on the order of calls that have the same time. Log with a finer clock or
   * with a counter.
   */
  EQUAL_TIMES(Kind.WARNING),

  // Specs and model checks

  /**
   * The heap is too small. Raise it with {@code LOCKSTEP_JAVA_OPTS=-Xmx…}, or check a smaller
   * model.
   */
  OUT_OF_MEMORY(Kind.REASON),
  /**
   * The checker cannot use its own files. Free space, or choose another folder for temporary files.
   */
  DISK_FAILURE(Kind.REASON),
  /**
   * A thread or a process of the check has failed. Remove the cause that the text names, and run
   * the check again.
   */
  CHECKER_FAILURE(Kind.REASON),
  /** The search was ended before its last state, and does not know why. Run it again. */
  CANCELLED(Kind.REASON),
  /**
   * A simulation has found no violation, which proves nothing about other behaviours. Use an
   * exhaustive check to get <i>holds</i>.
   */
  SIMULATION_ENDED(Kind.REASON),
  /**
   * The safety properties hold, and the temporal ones were left out on request. Check those on one
   * machine, without {@code --safety-only}.
   */
  SAFETY_ONLY(Kind.REASON),
  /**
   * No initial state exists, or none satisfies the constraints. Correct {@code Init}, the constants
   * or the constraints.
   */
  NO_INITIAL_STATE(Kind.BOTH),
  /**
   * A violating run was found, but the spec's fairness conditions exclude it, or may do so. Use
   * only fairness of sub-actions of {@code Next}.
   */
  NOT_MACHINE_CLOSED(Kind.BOTH),
  /**
   * A {@code VIEW} or {@code SYMMETRY} may merge states that behave differently. Change the line
   * that the text names, or check a smaller model without the reduction.
   */
  DOUBTFUL_REDUCTION(Kind.BOTH),
  /** The spec has ended the search with {@code TLCSet}. Remove the call to check all states. */
  ENDED_BY_SPEC(Kind.BOTH),
  /**
   * The {@code SYMMETRY} was left out, because it can hide a violation of a temporal property. Give
   * those properties a configuration without it.
   */
  IGNORED_SYMMETRY(Kind.WARNING),
  /** A symmetry set has fewer than two elements, so it saves nothing. Enlarge or remove it. */
  SMALL_SYMMETRY_SET(Kind.WARNING),
  /**
   * Temporal properties were checked under a {@code SYMMETRY}, which can hide a violation. Remove
   * the symmetry.
   */
  LIVENESS_WITH_SYMMETRY(Kind.WARNING),
  /**
   * Temporal properties were checked only within the constraints, which can hide a violation. Bound
   * the model in its actions instead.
   */
  LIVENESS_WITH_CONSTRAINTS(Kind.WARNING),
  /** No run can violate a property. Correct the property, or the fairness of the spec. */
  VACUOUS_PROPERTY(Kind.WARNING),
  /**
   * An invariant mentions no variable, so it tests no state. Correct it, or make it an {@code
   * ASSUME}.
   */
  CONSTANT_INVARIANT(Kind.WARNING),
  /**
   * An operator that may choose freely, such as {@code Guess} or {@code RandomElement}, had only
   * one value. Use {@code \E} to check every value.
   */
  FIXED_CHOICE(Kind.WARNING),
  /** A postcondition has failed after another violation. Correct that violation first. */
  FAILED_POSTCONDITION(Kind.WARNING),
  /**
   * A simulation counts a state as a deadlock, because the constraints exclude its steps. Relax
   * them, or give {@code --no-deadlock}.
   */
  DEADLOCK_BY_CONSTRAINTS(Kind.WARNING),
  /**
   * The counterexample is missing, or is not shown exactly. The verdict stands. Try more time or
   * memory, or one worker.
   */
  INEXACT_COUNTEREXAMPLE(Kind.WARNING),
  /** The {@code ALIAS} cannot be evaluated, so the variables are shown. Correct its definition. */
  UNUSABLE_ALIAS(Kind.WARNING),
  /**
   * The check writes no checkpoints, so it cannot be resumed. Remove the cause that the text names.
   */
  NO_CHECKPOINTS(Kind.WARNING),
  /**
   * A resumed check uses the specs of the release that wrote its checkpoint. Start anew to check
   * the current ones.
   */
  OLDER_SPEC(Kind.WARNING),
  /** A part of the configuration has no effect, or not the apparent one. Correct or remove it. */
  SUSPICIOUS_CONFIGURATION(Kind.WARNING),
  /** The translation of a PlusCal algorithm is missing or outdated. Translate it again. */
  OUTDATED_PLUSCAL(Kind.WARNING),
  /** A string is not in UTF-8, and was read as Windows-1252. Save the file as UTF-8. */
  GUESSED_ENCODING(Kind.WARNING),
  /**
   * A definition is evaluated instead of its Java override, which may give other results. Supply
   * the class, or remove your copy of the module.
   */
  UNUSED_JAVA_OVERRIDE(Kind.WARNING),
  /** The subscript of the next-state relation lacks a variable. Add it. */
  INCOMPLETE_SUBSCRIPT(Kind.WARNING),
  /**
   * An action changes a variable that it also declares {@code UNCHANGED}. Remove one of the two.
   */
  UNCHANGED_VARIABLE_CHANGED(Kind.WARNING),
  /**
   * An {@code EXCEPT} names a field that the value lacks, so it changes nothing. Correct the name.
   */
  UNKNOWN_EXCEPT_FIELD(Kind.WARNING),
  /** TLC or its parser has given another warning. Correct the place that the text names. */
  TLC_WARNING(Kind.WARNING),

  // Proofs

  /**
   * Some obligations are not proved. Add the lemmas that their counterexamples suggest, or try
   * {@code --infer} or a higher {@code --effort}.
   */
  OPEN_OBLIGATION(Kind.REASON),
  /** Inference has found no proof. Add lemmas of your own, or raise {@code --effort}. */
  NO_INFERRED_PROOF(Kind.REASON),
  /**
   * Theorems of the module were left out. Rewrite them in a supported form, or ask for less with
   * {@code --invariant}.
   */
  UNPROVED_THEOREM(Kind.REASON),
  /**
   * A lemma is proved only for the reachable states. Add the missing premise, which is usually a
   * type invariant.
   */
  UNPROVED_LEMMA(Kind.REASON),
  /**
   * The configuration replaces a definition, and the proof is about the original. Choose another
   * configuration with {@code --config}.
   */
  REPLACED_DEFINITION(Kind.REASON),
  /** A recursion is only assumed to end. Give it a contract. */
  ASSUMED_TERMINATION(Kind.REASON),
  /**
   * The configuration contradicts what the prover has assumed about a constant. State the
   * constant's type in an {@code ASSUME}.
   */
  CONTRADICTED_ASSUMPTION(Kind.REASON),
  /**
   * The assumptions and the initial condition may contradict each other. Give a configuration whose
   * constants satisfy them.
   */
  NO_WITNESS(Kind.REASON),
  /** The solver and the model checker disagree. Please report this bug. */
  SOLVER_DISAGREEMENT(Kind.REASON),
  /**
   * The configuration asks for a check that no theorem covers. Add a theorem, give the proof its
   * own configuration, or use {@code --invariant}.
   */
  UNPROVED_PROPERTY(Kind.BOTH),
  /**
   * The configuration names another spec than the theorems do. Choose another one with {@code
   * --config}.
   */
  DIFFERENT_SPEC(Kind.BOTH),
  /**
   * A property of the configuration asks for liveness, which no proof covers. Check it with {@code
   * check}.
   */
  UNPROVED_LIVENESS(Kind.WARNING),
  /**
   * A lemma that the proof merely uses is proved only for the reachable states. The theorems stand.
   * Add a type invariant to its premises.
   */
  UNPROVED_HELPER_LEMMA(Kind.WARNING),
  /** The proof does not cover a theorem of an extended module. Prove that module too. */
  UNPROVED_EXTENDED_THEOREM(Kind.WARNING),
  /**
   * The configuration's constants are not known to satisfy the assumptions. Give values that do.
   */
  UNUSED_CONSTANT_VALUES(Kind.WARNING),
  /**
   * The model checker could not evaluate a claim or a step, so it has not confirmed the solver
   * there. Give a configuration in which it can.
   */
  INCOMPLETE_CROSS_CHECK(Kind.WARNING),

  // Logs

  /**
   * Events were lost, or the log cannot be read to its end. Repair the logging, and record the run
   * again.
   */
  INCOMPLETE_LOG(Kind.REASON),
  /**
   * The verdict depends on a guess about a damaged or ambiguous line. Correct the line that the
   * text names, or the code that writes it.
   */
  AMBIGUOUS_LOG(Kind.REASON),
  /**
   * A violation may be due to a last line that was cut off. End the line if it is complete, and
   * otherwise remove it.
   */
  UNTERMINATED_LINE(Kind.REASON),
  /**
   * The spec cannot judge a step or an answer, for example beyond the bounds of the model. Enlarge
   * the model, or show more of the step.
   */
  UNDECIDED_STEP(Kind.REASON),
  /** A definition that the log shows cannot be evaluated in a state. Define it for all states. */
  UNDEFINED_VALUE(Kind.REASON),
  /** The mapping still marks guesses. Review them, and remove the marks. */
  GUESSED_MAPPING(Kind.REASON),
  /**
   * Growing logs fit only in another order than their events arrived in. Validate the finished logs
   * with {@code --merge}.
   */
  ARRIVAL_ORDER(Kind.REASON),
  /**
   * The limit on hidden steps has restricted the search. Raise {@code --hidden-max}, or log those
   * steps.
   */
  HIDDEN_STEP_LIMIT(Kind.BOTH),
  /**
   * The log's header names another spec, or a constant that the configuration lacks. Correct the
   * header, or choose that spec.
   */
  HEADER_MISMATCH(Kind.WARNING),
  /**
   * The order of the events of several logs is not fully known. Log clocks or message ids, or
   * choose another {@code --order}.
   */
  UNCERTAIN_ORDER(Kind.WARNING),
  /**
   * No event names its action, so any action that fits the values was accepted. Log the actions.
   */
  UNNAMED_ACTION(Kind.WARNING),
  /** Several states of the spec may fit the log. Log more arguments or variables. */
  UNDETERMINED_STATE(Kind.WARNING),
  /**
   * Some of the behaviours that fit the log break an invariant. Log the variables of that
   * invariant.
   */
  POSSIBLE_VIOLATION(Kind.WARNING),
  /** The mapping names fields that no event has. Correct their names. */
  MISSING_FIELD(Kind.WARNING),
  /**
   * The mapping leaves events out, because the spec does not model them. Accept this if they change
   * no variable of the spec.
   */
  UNMODELLED_EVENT(Kind.WARNING),
  /**
   * The reader has made an assumption about a line, such as that a missing value may be anything.
   * Complete the line or the mapping.
   */
  ASSUMED_VALUE(Kind.WARNING),
  /**
   * The run begins in a state that the spec may be unable to reach. Validate the log from its
   * beginning if you have it.
   */
  ASSUMED_START(Kind.WARNING),
  /** The invariants and safety properties were turned off. Leave out {@code --no-invariants}. */
  UNCHECKED_INVARIANTS(Kind.WARNING),
  /**
   * No finite log can decide a formula of the configuration, such as liveness. Check it with {@code
   * check}.
   */
  UNCHECKABLE_PROPERTY(Kind.WARNING),
  /**
   * The log was rotated while it was followed, so events may be missing. Validate the finished
   * files.
   */
  ROTATED_LOG(Kind.WARNING),

  // Histories

  /** The command was ended before it reached this history. Run it again. */
  NOT_CHECKED(Kind.REASON),
  /**
   * The history does not show enough for the rule of its workload. Add what the text names, such as
   * a final read.
   */
  UNDECIDED_WORKLOAD(Kind.REASON),
  /** No read has completed, so the history cannot reveal a violation. Record successful reads. */
  VACUOUS_HISTORY(Kind.WARNING),
  /** The answer to a read has no value, and counts as null. Log the value, even if it is null. */
  READ_WITHOUT_VALUE(Kind.WARNING),
  /**
   * Only some operations have a key, and the others access a separate object. Give every operation
   * a key.
   */
  MIXED_KEYS(Kind.WARNING),
  /**
   * Keys or values such as {@code 1} and {@code "1"} look alike, but are different. Log them with
   * one type.
   */
  MIXED_TYPES(Kind.WARNING),
  /**
   * All values of a violated history are pairs, which may mean a key and a value. If so, follow the
   * advice in the text.
   */
  PAIRED_VALUES(Kind.WARNING),
  /**
   * The field {@code time} or {@code index} gives another order than the file. Sort the log, or
   * remove the field.
   */
  CONFLICTING_ORDER(Kind.WARNING),
  /** A line cannot be read. Repair or remove it. */
  DAMAGED_LINE(Kind.WARNING),
  /** The end of the log is missing. Flush the log before the process ends. */
  TRUNCATED_LOG(Kind.WARNING),
  /**
   * An operation that is logged as failed would explain the violation if it had taken effect. Log
   * an unknown outcome as {@code info}.
   */
  FAILED_OPERATION(Kind.WARNING),
  /**
   * The history cannot reveal every write cycle that the isolation level forbids. Use lists, or let
   * transactions read what they overwrite.
   */
  HIDDEN_WRITE_CYCLE(Kind.WARNING),
  /** A program has given the {@code History} a warning of its own. See its text. */
  HISTORY_WARNING(Kind.WARNING),

  // Drives

  /**
   * A call or a task of the code has failed, and nobody has read the exception. Wait for its result
   * in the driver.
   */
  UNREAD_EXCEPTION(Kind.REASON),
  /**
   * An invariant or a property is false beyond the bounds of the model. Raise the bounds to see the
   * run.
   */
  VIOLATION_BEYOND_BOUNDS(Kind.REASON),
  /**
   * The end of a scenario was not replayed. Correct the step that the text names, or record the
   * scenario again.
   */
  INCOMPLETE_REPLAY(Kind.BOTH),
  /**
   * No variable was observed or no step was taken, so <i>holds</i> means almost nothing. Let the
   * driver show variables and take steps.
   */
  VACUOUS_DRIVE(Kind.WARNING),
  /**
   * An action has a method and is also declared internal, so almost any answer passes. Make it only
   * one of the two.
   */
  CALLED_INTERNAL_ACTION(Kind.WARNING),
  /**
   * The code has used its freedom to refuse steps, which were therefore not checked. Accept this if
   * the refusals are intended.
   */
  REFUSED_STEP(Kind.WARNING),
  /**
   * The model has a {@code VIEW} or {@code SYMMETRY}, so the steps of merged states may be
   * untested. Drive a model without it.
   */
  REDUCED_MODEL(Kind.WARNING),
  /** The driver cannot cause some steps of the model. Implement the action. */
  UNSUPPORTED_ACTION(Kind.WARNING),
  /** The model has no step of an action, so its code was not tested. Enlarge the bounds. */
  IMPOSSIBLE_ACTION(Kind.WARNING),
  /**
   * The model has steps of an action, but the code took none. Take more steps, or find out what
   * prevents it.
   */
  UNTAKEN_ACTION(Kind.WARNING),
  /**
   * The spec chooses a value that the method has no parameter for, so some values were never
   * tested. Pass the choice, or declare that the code makes it.
   */
  UNTOLD_CHOICE(Kind.WARNING),
  /**
   * The drive could not confirm that the code refuses some calls which the spec always forbids. Let
   * the driver refuse them explicitly, or use smaller sets of arguments.
   */
  UNTRIED_CALL(Kind.WARNING),
  /**
   * A call that changes no variable returned nothing that could be compared with the spec. Return
   * the result, or refuse a wrong one.
   */
  UNCONFIRMED_READ(Kind.WARNING),
  /** Some random walks were ended early. Remove the cause that the text names. */
  SHORTENED_WALK(Kind.WARNING),
  /**
   * The spec has no value for a result of the code beyond the bounds of the model. Enlarge the
   * constants.
   */
  RESULT_BEYOND_BOUNDS(Kind.WARNING),
  /** Closing a driver has thrown an exception. Correct its {@code close}. */
  UNCLOSED_DRIVER(Kind.WARNING),
  /** A command of a scenario has no result to compare. Add it with {@code --write}. */
  MISSING_RESULT(Kind.WARNING),

  // Clusters and the test bed

  /** A node, the glue or the run itself has failed. Remove the cause that the text names. */
  INCOMPLETE_RUN(Kind.REASON),
  /**
   * Too few operations have succeeded to test anything. Look at their errors, or inject fewer
   * faults.
   */
  FEW_SUCCESSES(Kind.REASON),
  /**
   * A node did not serve after the last fault. Give it more time, or look for a bug in its
   * recovery.
   */
  NO_RECOVERY(Kind.REASON),
  /** The nodes differ at the end, so an update is lost or late. Give them more time to recover. */
  NOT_CONVERGED(Kind.REASON),
  /**
   * A request has two different replies, and only the first was checked. Answer once, or repeat the
   * same answer.
   */
  CONFLICTING_REPLIES(Kind.REASON),
  /** The spec does not understand a message. Map it to an action, or leave it out. */
  UNKNOWN_MESSAGE(Kind.REASON),
  /**
   * No traffic has passed through the test's network, so its faults had no effect. Use the
   * addresses that the test bed gives.
   */
  BYPASSED_NETWORK(Kind.REASON),
  /** The run had few successes, faults or elections. Run it for longer, or with more faults. */
  WEAK_RUN(Kind.WARNING),
  /**
   * No node was killed, so recovery was not tested. Keep the nodes' state in {@code
   * $LOCKSTEP_NODE_DIR}, or ask for kills with {@code --nemesis}.
   */
  NO_KILL(Kind.WARNING),
  /**
   * A message to a client answers none of its requests, and was ignored. Correct its {@code
   * in_reply_to}.
   */
  STRAY_REPLY(Kind.WARNING),
  /**
   * The replies leave a part of the workload untested. Run it for longer, and answer the requests
   * that the text names.
   */
  UNTESTED_GUARANTEE(Kind.WARNING),
  /**
   * At the end, a node lists older offsets than the cluster has committed. Give it more time, or
   * replicate the commits.
   */
  LAGGING_OFFSET(Kind.WARNING),
  /** The workload has no transactions. Leave out {@code --consistency}. */
  UNUSED_ISOLATION_LEVEL(Kind.WARNING),
  /** No operation of one client has succeeded. Look at its errors. */
  UNSUCCESSFUL_CLIENT(Kind.WARNING),

  // Schedules of threads

  /** The code has used something that the scheduler cannot control. Replace what the text names. */
  UNCONTROLLED_OPERATION(Kind.REASON),
  /**
   * A run has failed, but its replay differed. Look for something that the seed does not decide,
   * such as a file or a native thread.
   */
  UNREPEATABLE_FAILURE(Kind.REASON),
  /**
   * A schedule that held fails when it is repeated. Remove what the test leaves behind, such as a
   * file or a system property.
   */
  LEAKED_STATE(Kind.REASON),
  /** The test fails only on the simulated date. Give it a {@code Clock} of its own. */
  DATE_DEPENDENCE(Kind.REASON),
  /**
   * The test also fails if no thread is preempted, so it may lack its set-up. Make it independent
   * of extensions and other tests.
   */
  FAILURE_WITHOUT_PREEMPTION(Kind.REASON),
  /**
   * The check of a schedule's log or history is inconclusive. See the code of that result, which
   * follows.
   */
  INCONCLUSIVE_RECORDING(Kind.REASON),
  /**
   * The run may differ from a real one in the way that the text names. Confirm a failure with real
   * threads.
   */
  INEXACT_SIMULATION(Kind.BOTH),
  /**
   * Two threads use a field or an element without synchronisation, and one writes. Guard it with a
   * lock, or make it {@code volatile}.
   */
  DATA_RACE(Kind.WARNING),
  /**
   * A thread has ended with an exception, which JUnit ignores. Handle it, or wait for the thread's
   * result.
   */
  UNCAUGHT_EXCEPTION(Kind.WARNING),
  /** The test ran without its JUnit extensions. Create its objects in the test itself. */
  SKIPPED_EXTENSIONS(Kind.WARNING),
  /**
   * An assumption of the test has failed in some schedules, which were not checked. Make it
   * independent of the schedule.
   */
  ABORTED_SCHEDULE(Kind.WARNING);

  /** The uses of a code. A strict check can accept only warnings. */
  public enum Kind {
    WARNING,
    REASON,
    BOTH
  }

  private final Kind kind;

  ResultCode(Kind kind) {
    this.kind = kind;
  }

  /** Returns the code whose {@link #word} is given. */
  public static ResultCode of(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Returns whether this is the code of a warning, of a reason, or of both. */
  public Kind kind() {
    return kind;
  }

  /** Returns the name that users see, such as {@code equal-times}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the end of a line of text that has this code. */
  public String tag() {
    return " [" + word() + "]";
  }

  /** Returns a diagnostic with this code. */
  public Diagnostic with(String text) {
    return new Diagnostic(this, text);
  }
}
