package dev.lockstep.tlc.engine.internal.loading;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Optional;
import tla2sany.parser.SimpleCharStream;

/** Translates the Unicode symbols of TLA+ to the ASCII forms that the bundled lexer knows. */
public final class UnicodeText {

  /** The symbols, each directly followed by its ASCII form. */
  private static final String FORMS =
      """
      ≜== ←<- ∷:: ∀\\A ∃\\E ⟨<< ⟩>> →-> ↦|-> □[] ◇<> ↝~> ⇸-+-> ¬~ ∧/\\ ∨\\/ ⇒=> ⇔<=> ≡\\equiv
      ≠/= ≤<= ≥>= ≪\\ll ≫\\gg ∈\\in ∉\\notin ∩\\cap ∪\\cup ⊂\\subset ⊆\\subseteq ⊃\\supset
      ⊇\\supseteq ‥.. …... ×\\X ÷\\div ⋅\\cdot ∘\\o ⊕\\oplus ⊖\\ominus ⊙\\odot ⊘\\oslash ⊗\\otimes
      ⊎\\uplus ⊓\\sqcap ⊔\\sqcup ⊏\\sqsubset ⊑\\sqsubseteq ⊐\\sqsupset ⊒\\sqsupseteq ≺\\prec
      ⪯\\preceq ≻\\succ ⪰\\succeq ∼\\sim ≃\\simeq ≈\\approx ≍\\asymp ≅\\cong ≐\\doteq ∝\\propto
      ◯\\bigcirc ●\\bullet ⋆\\star ≀\\wr ≔:= ⩴::= ⊢|- ⊣-| ⊨|= ⫤=| ‖|| ‼!! ⁇?? ⁺^+ ℕNat ℤInt ℝReal
      """;

  /**
   * A stream of the characters of a module, in which the added characters do not advance the
   * column.
   */
  private static final class Columns extends SimpleCharStream {
    private final BitSet added;
    private int read;

    Columns(String text, BitSet added) {
      super(new StringReader(text), 1, 1);
      this.added = added;
    }

    /**
     * Hides backticks from the lexer, which would treat one as the start of a quotation inside a
     * string (tlaplus#802). The text of a token comes from the buffer, and keeps its backticks.
     */
    @Override
    public char readChar() throws IOException {
      char character = super.readChar();
      return character == '`' ? '´' : character;
    }

    @Override
    @SuppressWarnings("IdentifierName") // The name is inherited from the parser.
    protected void UpdateLineColumn(char character) {
      if (added.get(read++)) {
        bufline[bufpos] = line;
        bufcolumn[bufpos] = column;
      } else {
        super.UpdateLineColumn(character);
      }
    }
  }

  private UnicodeText() {}

  /** Returns the characters of a text, with each ASCII form in the column of its symbol. */
  public static SimpleCharStream forLexer(String text) {
    BitSet added = new BitSet();
    return new Columns(isAscii(text) ? text : ascii(text, added), added);
  }

  /** Returns whether a text has only ASCII characters, each of which is one byte in UTF-8. */
  static boolean isAscii(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length == text.length();
  }

  /**
   * Replaces the symbols outside strings and comments with their ASCII forms, and marks the added
   * characters in {@code added}.
   */
  private static String ascii(String text, BitSet added) {
    StringBuilder ascii = new StringBuilder(text.length());
    // Text before the module is not TLA+, and need not close its comments.
    int at = Math.max(0, text.indexOf("----"));
    ascii.append(text, 0, at);
    while (at < text.length()) {
      char character = text.charAt(at);
      int form = character > Byte.MAX_VALUE ? FORMS.indexOf(character) : -1;
      int end = form < 0 ? endOfText(text, at) : at + 1;
      if (form < 0) {
        ascii.append(text, at, end);
      } else {
        // Spaces separate the ASCII form from its neighbours. The first space takes the symbol's
        // column.
        int from = ascii.append(' ').length();
        ascii.append(formAt(form));
        if (!text.startsWith("⟩_", at)) {
          ascii.append(' ');
        }
        added.set(from, ascii.length());
      }
      at = end;
    }
    return ascii.toString();
  }

  /** Returns the ASCII form of a token that consists of one Unicode symbol. */
  public static Optional<String> asciiForm(String token) {
    int form = token.length() == 1 && token.charAt(0) > Byte.MAX_VALUE ? FORMS.indexOf(token) : -1;
    return form < 0 ? Optional.empty() : Optional.of(formAt(form));
  }

  private static String formAt(int symbol) {
    return FORMS.substring(symbol + 1).split("\\s", 2)[0];
  }

  /**
   * Returns the end of the string or comment that begins at {@code from}, or else the end of the
   * character there.
   */
  private static int endOfText(String text, int from) {
    int at = from + 1;
    if (text.charAt(from) == '"') {
      while (at < text.length() && text.charAt(at) != '"' && text.charAt(at) != '\n') {
        at += text.charAt(at) == '\\' ? 2 : 1;
      }
      at++;
    } else if (text.startsWith("\\*", from)) {
      while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
        at++;
      }
    } else if (text.startsWith("(*", from)) {
      at++;
      for (int open = 1; open > 0 && at < text.length(); ) {
        int change = text.startsWith("(*", at) ? 1 : text.startsWith("*)", at) ? -1 : 0;
        open += change;
        at += change == 0 ? 1 : 2;
      }
    } else if (text.startsWith("/\\", from)) {
      at++;
    }
    return Math.min(at, text.length());
  }
}
