package dev.lockstep.durable.jdbc.internal.connection;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of SQLite's syntax that this package needs. The patterns match masked text. */
final class SqliteText {

  /** A byte-order mark is white space. It has three characters in a definition from UTF-8. */
  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile(
          "(?s)('[^']*+'|\"[^\"]*+\"|`[^`]*+`|\\[[^]]*+])|--[^\\n"
              + "]*+|/\\*.*?(?:\\*/|\\z)|\\uFEFF|\\xEF\\xBB\\xBF");

  private static final String LETTER = "[\\w$\\P{ASCII}]";
  private static final String NAME = "\\s*+((?:\"_*+\")++|" + LETTER + "++)";
  private static final String QUALIFIED_NAME = "(?:%s\\s*+\\.)?%1$s".formatted(NAME);

  /** As in {@code sqlite3_complete}, a trigger ends only at {@code ; END ;}. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?is)(?!\\z)(?:%s.*?;\\s*+END\\s*+|[^;]*+)(?:;|\\z)"
              .formatted(words("(?:EXPLAIN (?:QUERY PLAN )?)?CREATE (?:TEMP\\w*+ )?TRIGGER")));

  /** The groups are the schema and the table. */
  static final Pattern DROP =
      start(words("DROP TABLE") + "(?:" + words("IF EXISTS") + ")?+" + QUALIFIED_NAME);

  /** The groups are the schema and the table. */
  static final Pattern RENAME = start(words("ALTER TABLE") + QUALIFIED_NAME + words("RENAME TO"));

  /** The groups are the schema, the name of the pragma and its value. */
  static final Pattern SETTING =
      start(words("PRAGMA") + QUALIFIED_NAME + "\\s*+[=(][\\s+]*+" + NAME);

  static final Pattern CHANGE =
      start("(?s:%s.*?\\))?%s".formatted(words("WITH"), words("(?:INSERT|REPLACE|UPDATE|DELETE)")));

  private static final Pattern PRAGMA = start(words("PRAGMA"));

  static final Pattern ROLLBACK = start(words("ROLLBACK"));

  /** Unless it is a {@link #CHANGE}, such a statement writes nothing and ends no transaction. */
  static final Pattern INERT =
      start(
          "(?:"
              + words(
                  "(?:SELECT|VALUES|WITH|EXPLAIN(?!\\s*+(?:QUERY"
                      + " PLAN\\s*+)?PRAGMA)|BEGIN|SAVEPOINT)")
              + "|\\z)");

  /** This one applies to the text before it is masked, because the name may be quoted. */
  static final Pattern READS_KEYS = Pattern.compile("(?i)pragma_foreign_key_");

  /** The first group is the key without its actions and its mode. */
  private static final Pattern FOREIGN_KEY =
      Pattern.compile(
          "(?i)(?<!%s)((?:FOREIGN%s\\s*+\\([^)]*+\\)\\s*+)?REFERENCES(?!%1$s)%s(?:\\s*+\\([^)]*+\\))?)"
                  .formatted(LETTER, words("KEY"), NAME)
              + "(?:%s|%s%s)*+(?:%s(?:%s)?)?"
                  .formatted(
                      words("ON \\w++ (?:SET\\s++|NO\\s++)?\\w++"),
                      words("MATCH"),
                      NAME,
                      words("(?:NOT\\s++)?DEFERRABLE"),
                      words("INITIALLY \\w++")));

  private SqliteText() {}

  private static String words(String phrase) {
    return "\\s*+" + phrase.replace(" ", "\\s++") + "(?!" + LETTER + ")";
  }

  private static Pattern start(String statement) {
    return Pattern.compile("(?i)[\\s;]*+" + statement);
  }

  /** Blanks out comments and the content of quotes, and keeps the positions of all other text. */
  static String mask(String sql) {
    return QUOTED_OR_COMMENT
        .matcher(sql)
        .replaceAll(
            token ->
                token.group(1) == null
                    ? " ".repeat(token.group().length())
                    : '"' + "_".repeat(token.group().length() - 2) + '"');
  }

  static boolean isPragma(String sql) {
    return PRAGMA.matcher(mask(sql)).lookingAt();
  }

  static boolean hasKeys(String definition) {
    return FOREIGN_KEY.matcher(mask(definition)).find();
  }

  /** Keeps the length, because {@code ADD COLUMN} edits the stored text at a cached offset. */
  static String withoutKeys(String definition) {
    // This is valid both as a constraint of a column and as one of the table.
    String nothing = " CHECK (1) ";
    return replaceKeys(
        definition, (key, reference) -> nothing + " ".repeat(key.length() - nothing.length()));
  }

  static String withoutActions(String definition) {
    return replaceKeys(
        definition, (key, reference) -> reference + " DEFERRABLE INITIALLY DEFERRED ");
  }

  private static String replaceKeys(String definition, BinaryOperator<String> replacement) {
    StringBuilder changed = new StringBuilder();
    int start = 0;
    for (Matcher key = FOREIGN_KEY.matcher(mask(definition)); key.find(); start = key.end()) {
      changed
          .append(definition, start, key.start())
          .append(
              replacement.apply(
                  definition.substring(key.start(), key.end()),
                  definition.substring(key.start(), key.end(1))));
    }
    return changed + definition.substring(start);
  }

  /** Cuts a script after each of its statements. */
  static List<String> split(String script) {
    return STATEMENT
        .matcher(mask(script))
        .results()
        .map(statement -> script.substring(statement.start(), statement.end()))
        .toList();
  }
}
