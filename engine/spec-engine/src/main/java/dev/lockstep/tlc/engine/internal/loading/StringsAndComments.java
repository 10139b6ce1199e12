package dev.lockstep.tlc.engine.internal.loading;

import java.util.BitSet;

/**
 * Scans a module or a configuration for the positions of strings, and for a comment that is never
 * closed.
 */
final class StringsAndComments {

  private final String text;
  private final BitSet inString = new BitSet();
  private final BitSet inComment = new BitSet();
  private int unclosed = -1;

  StringsAndComments(String text) {
    this.text = text;
    int at = 0;
    while (at < text.length()) {
      char character = text.charAt(at);
      if (character == '"') {
        at = skipString(at);
      } else if (character == '(' && text.startsWith("(*", at)) {
        int start = at;
        at = skipComment(at);
        inComment.set(start, at);
      } else if (character == '\\' && text.startsWith("\\*", at)) {
        int start = at;
        while (!endsLine(at)) {
          at++;
        }
        inComment.set(start, at);
      } else {
        at++;
      }
    }
  }

  /** Returns the text with spaces instead of comments. Everything else keeps its position. */
  String withBlankComments() {
    char[] blanked = text.toCharArray();
    for (int start = inComment.nextSetBit(0); start >= 0; ) {
      int end = inComment.nextClearBit(start);
      for (int at = start; at < end; at++) {
        if (blanked[at] != '\n' && blanked[at] != '\r') {
          blanked[at] = ' ';
        }
      }
      start = inComment.nextSetBit(end);
    }
    return new String(blanked);
  }

  /** Returns the offset of the unclosed comment, or -1 if there is none. */
  int unclosedComment() {
    return unclosed;
  }

  /** Returns the first of some offsets that is inside a string, or -1 if there is none. */
  int firstInString(BitSet offsets) {
    return offsets.stream().filter(inString::get).findFirst().orElse(-1);
  }

  /** Returns the line number of an offset, starting at 1. */
  int line(int offset) {
    return (int) text.substring(0, offset + 1).lines().count();
  }

  /** Returns the column number of an offset, starting at 1. */
  int column(int offset) {
    return offset - Math.max(text.lastIndexOf('\n', offset), text.lastIndexOf('\r', offset));
  }

  private int skipString(int from) {
    int at = from + 1;
    while (!endsLine(at) && text.charAt(at) != '"') {
      inString.set(at);
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return at + 1;
  }

  private int skipComment(int from) {
    int at = from + 2;
    int open = 1;
    while (open > 0 && at < text.length()) {
      char first = text.charAt(at);
      char second = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
      int change = first == '(' && second == '*' ? 1 : first == '*' && second == ')' ? -1 : 0;
      open += change;
      at += change == 0 ? 1 : 2;
    }
    if (open > 0) {
      unclosed = from;
    }
    return at;
  }

  private boolean endsLine(int at) {
    return at >= text.length() || text.charAt(at) == '\n' || text.charAt(at) == '\r';
  }
}
