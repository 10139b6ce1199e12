package dev.lockstep.tlc.engine.internal.loading;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import tla2sany.parser.TLAplusParserConstants;
import tla2sany.parser.TLAplusParserTokenManager;
import tla2sany.parser.Token;

/**
 * Reformats TLA+ definitions onto a single line. Only bulleted lists of conjuncts and disjuncts
 * depend on the layout, so they are rewritten with parentheses.
 */
final class SingleLineFormatter {

  private static final Set<String> OPENING = Set.of("(", "[", "{", "<<");
  private static final Set<String> CLOSING = Set.of(")", "]", "}", ">>", "]_", ">>_");

  /** The tokens that are followed by bound names, commas and a colon. */
  private static final Set<String> BINDING =
      Set.of("\\E", "\\A", "\\EE", "\\AA", "\\exists", "\\forall", "CHOOSE", "LAMBDA");

  private static final Set<String> NO_SPACE_BEFORE = Set.of("'", ",", ")");

  private static final Set<String> BEFORE_OPERAND =
      Set.of(
          "IF",
          "THEN",
          "ELSE",
          "LET",
          "IN",
          "CASE",
          "OTHER",
          "EXCEPT",
          "UNION",
          "SUBSET",
          "DOMAIN",
          "UNCHANGED",
          "ENABLED",
          "CHOOSE",
          "LAMBDA");

  /**
   * A construct that has begun and not yet ended.
   *
   * @param opener a bracket, IF, LET, CASE, a quantifier, or the operator of a bulleted list
   * @param column the column of a list's bullets, or 0 for any other construct
   */
  private record OpenConstruct(String opener, int column) {
    boolean isList() {
      return column > 0;
    }
  }

  private final Deque<OpenConstruct> open = new ArrayDeque<>();
  private final StringBuilder text = new StringBuilder();
  private boolean afterOperand;

  private SingleLineFormatter() {}

  static String of(String definitions) {
    TLAplusParserTokenManager lexer =
        new TLAplusParserTokenManager(
            UnicodeText.forLexer(definitions), ConfigTokens.SPEC_LEXER_STATE);
    SingleLineFormatter line = new SingleLineFormatter();
    for (Token word = lexer.getNextToken();
        word.kind != TLAplusParserConstants.EOF;
        word = lexer.getNextToken()) {
      line.add(word.image, word.beginColumn);
    }
    line.closeUntil(0);
    return line.text.toString();
  }

  private void add(String word, int column) {
    if (isNextItem(word, column)) {
      append(")").append(word).append(" (");
      afterOperand = false;
      return;
    }
    closeUntil(column);
    if (isJunction(word) && !afterOperand) {
      open.push(new OpenConstruct(word, column));
      append("((");
      return;
    }
    closeParts(word);
    if (OPENING.contains(word)
        || BINDING.contains(word)
        || word.equals("IF")
        || word.equals("LET")
        || word.equals("CASE")) {
      open.push(new OpenConstruct(word, 0));
    }
    append(word);
    afterOperand = endsOperand(word);
  }

  /** Closes the constructs that {@code word} ends regardless of its column. */
  private void closeParts(String word) {
    if (CLOSING.contains(word)) {
      closeTo(OPENING);
      open.poll();
    } else {
      switch (word) {
        case "THEN" -> closeTo(Set.of("IF"));
        case "ELSE" -> {
          closeTo(Set.of("IF"));
          open.poll();
        }
        case "IN" -> {
          closeTo(Set.of("LET"));
          open.poll();
        }
        case "[]" -> {
          if (afterOperand) {
            closeTo(Set.of("CASE"));
          }
        }
        case ":" -> {
          if (isBinding()) {
            open.poll();
          }
        }
        case "," -> {
          if (!isBinding()) {
            closeTo(OPENING);
          }
        }
        default -> {}
      }
    }
  }

  private boolean isBinding() {
    return !open.isEmpty() && BINDING.contains(open.peek().opener());
  }

  private static boolean endsOperand(String word) {
    char last = word.charAt(word.length() - 1);
    return CLOSING.contains(word)
        || word.equals("@")
        || (word.length() == 2 && word.charAt(0) == '^')
        || (!BEFORE_OPERAND.contains(word)
            && !word.startsWith("\\")
            && (Character.isLetterOrDigit(last) || "_'\"".indexOf(last) >= 0));
  }

  private StringBuilder append(String word) {
    if (!text.isEmpty() && !NO_SPACE_BEFORE.contains(word)) {
      text.append(' ');
    }
    return text.append(word);
  }

  private static boolean isJunction(String word) {
    return word.equals("/\\") || word.equals("\\/");
  }

  /**
   * Returns whether a token is the bullet of the next item in an open list. If it is, closes the
   * constructs in the current item.
   */
  private boolean isNextItem(String word, int column) {
    OpenConstruct list = new OpenConstruct(word, column);
    if (!isJunction(word) || !openInsideBracket().contains(list)) {
      return false;
    }
    while (!list.equals(open.peek())) {
      close();
    }
    return true;
  }

  /** Returns the open constructs, such as lists, that began inside the innermost open bracket. */
  private Deque<OpenConstruct> openInsideBracket() {
    Deque<OpenConstruct> lists = new ArrayDeque<>();
    for (OpenConstruct each : open) {
      if (OPENING.contains(each.opener())) {
        break;
      }
      lists.add(each);
    }
    return lists;
  }

  /** Closes the lists to which a token at {@code column} no longer belongs. */
  private void closeUntil(int column) {
    while (openInsideBracket().stream()
        .anyMatch(each -> each.isList() && column <= each.column())) {
      close();
    }
  }

  /**
   * Closes the constructs that began after the innermost of {@code openers}, if one of those is
   * open.
   */
  private void closeTo(Set<String> openers) {
    if (open.stream().anyMatch(each -> openers.contains(each.opener()))) {
      while (!openers.contains(open.element().opener())) {
        close();
      }
    }
  }

  private void close() {
    if (open.pop().isList()) {
      append("))");
      afterOperand = true;
    }
  }
}
