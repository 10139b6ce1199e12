package dev.lockstep.history.internal;

import dev.lockstep.common.internal.result.ResultCode;
import java.util.Arrays;

/**
 * A fact about a log that its operations do not show. Checkers use only the kind and the numbers.
 *
 * @param text a sentence for the user, without a full stop
 * @param numbers data whose meaning depends on the kind, and which nobody may change
 */
@SuppressWarnings("ArrayRecordComponent") // A note can have two numbers for each event of a log.
public record LogNote(Kind kind, ResultCode code, String text, int[] numbers) {

  /** The kinds of note. */
  public enum Kind {
    /** A plain warning, on which no verdict depends. It has no numbers. */
    WARNING(ResultCode.HISTORY_WARNING),
    /**
     * A field gives another order than the file. The numbers are the ranks of the events by it,
     * followed by their lines.
     */
    OTHER_ORDER(ResultCode.CONFLICTING_ORDER),
    /**
     * The file puts a response before another client's invocation with the same time. The numbers
     * are as for {@link #OTHER_ORDER}, and such events share a rank.
     */
    EQUAL_TIMES(ResultCode.EQUAL_TIMES),
    /** A damaged line may be a wrong response. The only number is that of the line. */
    DAMAGED_ANSWER(ResultCode.DAMAGED_LINE),
    /** A damaged line cannot be a wrong response. The only number is that of the line. */
    DAMAGED_OTHER_LINE(ResultCode.DAMAGED_LINE),
    /**
     * The end of the log is missing. If the clock is coarse, the numbers are the line and the
     * position of the first event with the last time. Otherwise there are none.
     */
    CUT_OFF(ResultCode.TRUNCATED_LOG),
    /**
     * Operations have the field {@code final?}. The numbers are the negated lines of their
     * invocations or, if events share a line, their positions.
     */
    FINAL_READS(ResultCode.HISTORY_WARNING);

    private final ResultCode code;

    Kind(ResultCode code) {
      this.code = code;
    }

    /** Returns a note of this kind. */
    public LogNote note(String text, int... numbers) {
      return new LogNote(this, code, text, numbers);
    }
  }

  /** Returns whether a log that is neither damaged nor out of order can have this note. */
  public boolean occursInCleanLog() {
    return kind == Kind.WARNING || kind == Kind.EQUAL_TIMES || kind == Kind.FINAL_READS;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LogNote note
        && note.kind == kind
        && note.code == code
        && note.text.equals(text)
        && Arrays.equals(note.numbers, numbers);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return kind + " " + Arrays.toString(numbers) + ": " + text;
  }

  /** Returns whether the note says that the reader had to guess. */
  public boolean isGuess() {
    return kind != Kind.WARNING && kind != Kind.FINAL_READS;
  }
}
