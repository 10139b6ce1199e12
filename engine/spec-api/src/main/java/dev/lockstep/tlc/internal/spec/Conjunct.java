package dev.lockstep.tlc.internal.spec;

import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.SortedMap;

/**
 * One conjunct of an action, evaluated in a state. Conjuncts are the smallest parts of an
 * explanation of why the action is enabled or disabled.
 *
 * @param module the module that contains the conjunct
 * @param line the line, counted from 1
 * @param column the column, counted from 1
 * @param text the source text, with whitespace collapsed
 * @param truth whether the conjunct holds
 * @param values the values of the variables, constants and parameters that the conjunct mentions,
 *     by name
 * @param notes further remarks, for example which elements a set lacks
 * @param summary a short description if the source text is long and {@code causes} is not empty;
 *     otherwise the source text
 * @param held the number of the action's guards that hold before this conjunct, or before its first
 *     cause if it has causes. The higher the number, the closer the action is to being enabled
 * @param distance a score, without a unit, that ranks false conjuncts whose {@code held} is equal.
 *     The score is lower if fewer of the later guards are false, and if the values are closer to
 *     making the conjunct true
 * @param causes the reasons why a compound formula is false: for each alternative of the formula,
 *     the first false conjunct. The list has at most eight causes, and begins with the one that is
 *     closest to being true. The {@code values} of a cause contain only the values that the cause
 *     reads, keyed by the text of the expression, such as {@code m.term}. A cause has no causes of
 *     its own
 */
public record Conjunct(
    String module,
    int line,
    int column,
    String text,
    boolean truth,
    SortedMap<String, TlaValue> values,
    List<String> notes,
    String summary,
    int held,
    long distance,
    List<Conjunct> causes) {

  /** Copies the notes and the causes. */
  public Conjunct {
    notes = List.copyOf(notes);
    causes = List.copyOf(causes);
  }

  /** Returns this conjunct with other values and notes. */
  public Conjunct with(SortedMap<String, TlaValue> named, List<String> remarks) {
    return new Conjunct(
        module, line, column, text, truth, named, remarks, summary, held, distance, causes);
  }

  /** Returns the text with its location, for example {@code x > 0 (Spec.tla:7)}. */
  public String withPlace() {
    return text + "  (" + module + ".tla:" + line + ")";
  }
}
