package dev.lockstep.durable.jdbc.internal.connection;

import java.util.List;
import java.util.regex.Pattern;

/** The parts of SQLite's syntax that {@link ForeignKeys} needs. The patterns match masked text. */
final class SqliteText {

  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile(
          "(?s)('[^']*+'|\"[^\"]*+\"|`[^`]*+`|\\[[^]]*+])|--[^\\n]*+|/\\*.*?(?:\\*/|\\z)|\\uFEFF");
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

  static final Pattern ROLLBACK = start(words("ROLLBACK"));

  /** Unless it is a {@link #CHANGE}, such a statement writes nothing and ends no transaction. */
  static final Pattern INERT =
      start("(?:" + words("(?:SELECT|VALUES|WITH|EXPLAIN|BEGIN|SAVEPOINT)") + "|\\z)");

  /** This one applies to the text before it is masked, because the name may be quoted. */
  static final Pattern READS_KEYS = Pattern.compile("(?i)pragma_foreign_key_");

  /** The first group is the key without its actions and its mode. */
  static final Pattern FOREIGN_KEY =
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

  /** Cuts a script after each of its statements. */
  static List<String> split(String script) {
    return STATEMENT
        .matcher(mask(script))
        .results()
        .map(statement -> script.substring(statement.start(), statement.end()))
        .toList();
  }
}
