package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.loading.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import tla2sany.parser.SimpleCharStream;
import tla2sany.parser.TLAplusParser;
import tla2sany.parser.TLAplusParserTokenManager;
import tla2sany.parser.Token;

/**
 * Allows the Unicode symbols of TLA+ in modules, as release 1.8 of TLC does. The parser receives
 * the ASCII form of each symbol. The ASCII form starts in the same column as the symbol, so
 * bulleted lists stay aligned and the locations in messages match the file.
 */
@Only17
final class UnicodeSymbols {

  private static final Pattern NUMBER_SET =
      Pattern.compile(
          "(?m)^\\h*(LOCAL\\s+)?(ℕ\\s*(≜|==)\\s*Nat|ℤ\\s*(≜|==)\\s*Int|ℝ\\s*(≜|==)\\s*Real)\\b");

  private UnicodeSymbols() {}

  @After("tla2sany.parser.TLAplusParser.<init>(InputStream, String)")
  static void read(TLAplusParser parser, InputStream module) throws IOException {
    String text;
    try (module) {
      text = new String(module.readAllBytes(), StandardCharsets.UTF_8);
    }
    // For TLC 1.8, a module has to define these three symbols. Blank out such definitions.
    if (text.contains("ℕ") || text.contains("ℤ") || text.contains("ℝ")) {
      text = NUMBER_SET.matcher(text).replaceAll(found -> found.group().replaceAll("\\S", " "));
    }
    SimpleCharStream characters = UnicodeText.forLexer(text);
    TlcInternals.set(TLAplusParser.class, "jj_input_stream", parser, characters);
    parser.token_source = new TLAplusParserTokenManager(characters);
    // The lexer has a bit set of the non-ASCII characters that a string may contain, indexed by
    // their lower byte. Allow all of them.
    Arrays.fill(
        (long[]) TlcInternals.get(TLAplusParserTokenManager.class, "jjbitVec0", parser), -1L);
  }

  /**
   * Returns the column after the start of a bullet. The parser aligns bullets by their second
   * column, but a Unicode symbol has only one.
   */
  @Redirect(
      instruction = "endColumn",
      in = {
        "tla2sany.parser.TLAplusParser.Junctions",
        "tla2sany.parser.TLAplusParser.ConjList",
        "tla2sany.parser.TLAplusParser.DisjList"
      })
  static int secondColumn(Token bullet) {
    return bullet.beginColumn + 1;
  }
}
