package dev.lockstep.history.internal;

import dev.lockstep.history.History;
import dev.lockstep.history.HistoryVerdict;
import dev.lockstep.history.Operation;
import dev.lockstep.history.Outcome;
import dev.lockstep.history.Value;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A place where a log can be read in more than one way. A verdict stands only if it does not depend
 * on the way that the reader chose.
 *
 * @param reason names the line and says what to do; a sentence without its full stop
 * @param alternative makes the operations of the other reading from those that were read
 * @param confirms the verdicts that stand if the other reading has them too
 * @param unaffected the verdicts that stand anyway
 */
public record Guess(
    String reason,
    UnaryOperator<List<Operation>> alternative,
    Set<HistoryVerdict> confirms,
    Set<HistoryVerdict> unaffected) {

  /** Returns a guess between two complete readings. */
  public static Guess between(String reason, UnaryOperator<List<Operation>> alternative) {
    return new Guess(
        reason, alternative, Set.of(HistoryVerdict.HOLDS, HistoryVerdict.VIOLATED), Set.of());
  }

  /**
   * Returns a guess about a damaged line. A violation stands if the answers before it show one.
   *
   * @param mayHideAnswer whether the line may be an answer, which may be wrong
   */
  public static Guess aboutDamage(String reason, int line, boolean mayHideAnswer) {
    return new Guess(
        reason,
        operations -> operations.stream().map(one -> answeredBefore(line, one)).toList(),
        Set.of(HistoryVerdict.VIOLATED),
        mayHideAnswer ? Set.of() : Set.of(HistoryVerdict.HOLDS));
  }

  /** Returns the other reading of a history. It has no guesses of its own. */
  History applyTo(History history) {
    List<Operation> operations = alternative.apply(history.operations());
    return new History(history.name(), operations, history.skipped(), List.of());
  }

  private static Operation answeredBefore(int line, Operation operation) {
    if (!operation.isOk() || operation.returnedLine() < line) {
      return operation;
    }
    return new Operation(
        operation.number(),
        operation.process(),
        operation.function(),
        operation.key(),
        operation.argument(),
        Value.Nil.NIL,
        Outcome.PENDING,
        operation.invoked(),
        Operation.NEVER,
        operation.invokedLine(),
        0);
  }
}
