package dev.lockstep.tlc.engine.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import pcal.PCalLocation;
import pcal.Region;
import pcal.TLAtoPCalMapping;
import tla2sany.parser.SimpleCharStream;
import tla2sany.parser.TLAplusParserConstants;
import tla2sany.parser.TLAplusParserTokenManager;
import tla2sany.parser.Token;
import tla2sany.parser.TokenMgrError;
import tla2sany.st.Location;
import util.UniqueString;

/**
 * Maps locations in the translation of a PlusCal algorithm to the algorithm. The translator's own
 * mapping is about its output, and the loaded module may have the same tokens in another layout, so
 * tokens are matched by their number. The maps are static, because a copy of TLC has one spec at a
 * time. This class is thread-safe.
 */
public final class AlgorithmMap {

  /** The tokens that depend on the layout, because a bulleted list needs parentheses on a line. */
  private static final Set<String> LAYOUT = Set.of("(", ")", "/\\", "\\/");

  private static final Map<String, AlgorithmMap> BY_MODULE = new ConcurrentHashMap<>();

  private record Word(Token previous, Token token, Token next) {}

  private final TreeMap<Long, Integer> numberAt = new TreeMap<>();
  private final List<Word> output;
  private final TLAtoPCalMapping mapping;

  private AlgorithmMap(List<Word> loaded, List<Word> output, TLAtoPCalMapping mapping) {
    this.output = output;
    this.mapping = mapping;
    for (int i = 0; i < Math.min(loaded.size(), output.size()); i++) {
      Token token = loaded.get(i).token();
      if (token.image.equals("Next") && loaded.get(i).next().image.equals("==")) {
        // The rest has no origin, and depends on the translator's release and options.
        break;
      }
      if (output.get(i).token().beginLine > mapping.tlaStartLine) {
        numberAt.put(position(token.beginLine, token.beginColumn), i);
      }
    }
  }

  /** Records that the actions of a loaded module are those that the translator has written. */
  public static void put(
      String module, SimpleCharStream loaded, SimpleCharStream output, TLAtoPCalMapping mapping) {
    BY_MODULE.put(module, new AlgorithmMap(words(loaded), words(output), mapping));
  }

  /** Forgets the map of an earlier module with this name. */
  public static void remove(String module) {
    BY_MODULE.remove(module);
  }

  private static List<Word> words(SimpleCharStream module) {
    var lexer = new TLAplusParserTokenManager(module);
    List<Word> words = new ArrayList<>();
    try {
      Token previous = lexer.getNextToken();
      for (Token token = lexer.getNextToken(); token.kind != TLAplusParserConstants.EOF; ) {
        Word word = new Word(previous, token, lexer.getNextToken());
        if (previous.image.equals("UNCHANGED") && !token.image.equals("<<")) {
          // Depending on the width of the line, the translator writes x' = x for this.
          words.addAll(List.of(word, word, word));
        } else if (!LAYOUT.contains(token.image)) {
          words.add(word);
        }
        previous = token;
        token = word.next();
      }
    } catch (TokenMgrError _) {
      // Any text may follow the end of a module.
    }
    return words;
  }

  /** Returns the location in the algorithm, or the given one if it has no origin there. */
  public static Location origin(Location at) {
    AlgorithmMap map = BY_MODULE.get(String.valueOf(at.source()));
    return map == null ? at : map.find(at);
  }

  private Location find(Location at) {
    var inside = numberAt.tailMap(position(at.beginLine(), at.beginColumn()), true);
    var last = inside.floorEntry(position(at.endLine(), at.endColumn()));
    if (last == null) {
      return at;
    }
    Token from = output.get(inside.firstEntry().getValue()).token();
    Token to = output.get(last.getValue()).token();
    // The translator counts from 0, and from the first line of the translation.
    int offset = mapping.tlaStartLine + 1;
    try {
      Region origin =
          TLAtoPCalMapping.ApplyMapping(
              mapping,
              new Region(
                  new PCalLocation(from.beginLine - offset, from.beginColumn - 1),
                  new PCalLocation(to.endLine - offset, to.endColumn)));
      return origin == null
          ? at
          : new Location(
              UniqueString.uniqueStringOf(at.source()),
              origin.getBegin().getLine() + 1,
              origin.getBegin().getColumn() + 1,
              origin.getEnd().getLine() + 1,
              origin.getEnd().getColumn());
    } catch (RuntimeException unmapped) {
      return at;
    }
  }

  /** Returns whether the translator has written a token without a space before it. */
  static boolean isAttached(String token, Location at) {
    AlgorithmMap map = BY_MODULE.get(String.valueOf(at.source()));
    long position = position(at.beginLine(), at.beginColumn());
    var nearest = map == null ? null : map.numberAt.floorEntry(position);
    if (map == null || nearest == null || map.numberAt.lastKey() < position) {
      return false;
    }
    Word word = map.output.get(nearest.getValue());
    return nearest.getKey() == position
        ? word.token().image.equals(token) && touch(word.previous(), word.token())
        : token.equals("(") && touch(word.token(), word.next());
  }

  private static boolean touch(Token one, Token next) {
    return one.endLine == next.beginLine && one.endColumn + 1 == next.beginColumn;
  }

  private static long position(int line, int column) {
    return (long) line << Integer.SIZE | column;
  }
}
