package dev.lockstep.turns;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Protocol;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Which protocols a build tests. Safe for use by several threads.
 *
 * <p>Two system properties change it: {@code lockstep.turn} is {@code all}, the number that another
 * build printed, to test the same protocols again, or the name of the only protocol to test; {@code
 * lockstep.keep} writes the records of what passed into the sources.
 */
public final class Turn {

  /** Reading the sources and the records takes a moment, and all tests of a build need them. */
  private static final class OfThisBuild {
    private static final Turn TURN = ofThisBuild();
  }

  /** A build has room for so many that changed. */
  static final int MOST_CHANGED = 16;

  private static final String ALL = "all";

  /** Follows a digest if the test had the sizes of the long profile, which include the others. */
  private static final String LONG = "-long";

  private final Records records;
  private final Sources sources;
  private final boolean all;
  private final boolean onlyOne;
  private final boolean keeps;
  private final boolean isLong;
  private final List<String> catalog;
  private final String which;
  private final SortedSet<String> inTurn;

  /**
   * Creates a turn.
   *
   * @param protocols all protocols
   * @param which {@code all}, the number of the turn, or the name of a protocol
   * @param keeps whether what passes is recorded
   * @param isLong whether tests have the sizes of the long profile
   */
  Turn(
      List<String> protocols,
      String which,
      boolean keeps,
      boolean isLong,
      Records records,
      Sources sources) {
    this.records = records;
    this.sources = sources;
    this.keeps = keeps;
    this.isLong = isLong;
    this.all = which.equals(ALL);
    this.onlyOne = protocols.contains(which);
    this.catalog = List.copyOf(protocols);
    this.which = which;
    this.inTurn = Collections.unmodifiableSortedSet(new TreeSet<>(chosen(0)));
  }

  /** Returns the protocols in turn for a test that is so many places ahead in the catalog. */
  private List<String> chosen(int ahead) {
    if (all) {
      return catalog;
    }
    if (onlyOne) {
      return List.of(which);
    }
    if (!which.matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          "-Dlockstep.turn is a number, a protocol or all, not " + which);
    }
    return List.of(catalog.get(Math.floorMod(Long.parseLong(which) + ahead, catalog.size())));
  }

  /** Returns what all tests of this build share. */
  static Turn get() {
    return OfThisBuild.TURN;
  }

  /** Returns the protocols in turn for tests that keep no records. */
  public static SortedSet<String> protocols() {
    return get().inTurn;
  }

  private static Turn ofThisBuild() {
    List<String> protocols = Catalog.load().protocols().stream().map(Protocol::name).toList();
    String given = System.getProperty("lockstep.turn", "");
    String which =
        given.isEmpty() ? String.valueOf(Instant.now().getEpochSecond() % protocols.size()) : given;
    Turn turn =
        new Turn(
            protocols,
            which,
            Boolean.getBoolean("lockstep.keep"),
            Sizes.runs() > 1,
            new Records(Path.of("src/test/verified")),
            new Sources(Path.of("..")));
    System.out.println("To test the same protocols again: -Dlockstep.turn=" + which);
    return turn;
  }

  /**
   * Returns those of the protocols that a test has to look at.
   *
   * @throws IllegalStateException if more of them changed than a build has room for
   */
  List<String> of(Method test, List<String> protocols) {
    List<String> changed =
        onlyOne
            ? List.of()
            : protocols.stream().filter(protocol -> !isRecorded(test, protocol)).toList();
    if (!all && !keeps && changed.size() > MOST_CHANGED) {
      throw new IllegalStateException(
          ("%d protocols changed since they passed %s, and a build has room for %d: run"
                  + " `mvn verify -Dlockstep.keep=true` and commit conformance/src/test/verified")
              .formatted(changed.size(), name(test), MOST_CHANGED));
    }
    // Each test has another protocol, or a build would take long whenever a large one is in turn.
    List<String> chosen = chosen(name(test).hashCode());
    return protocols.stream()
        .filter(protocol -> chosen.contains(protocol) || changed.contains(protocol))
        .toList();
  }

  /** Returns how much of a protocol a test has to look at. */
  Sample sample(Method test, String protocol) {
    return all || onlyOne || !isRecorded(test, protocol)
        ? Sample.ALL
        : new Sample(OptionalInt.of(Integer.parseInt(which) / catalog.size()));
  }

  /** Is told that a protocol passed a test. */
  void passed(Method test, String protocol) {
    if (keeps && !isRecorded(test, protocol)) {
      String digest = digest(test, protocol);
      records.put(protocol, name(test), isLong ? digest + LONG : digest);
    }
  }

  private boolean isRecorded(Method test, String protocol) {
    String digest = digest(test, protocol);
    return records
        .get(protocol, name(test))
        .filter(kept -> kept.equals(digest + LONG) || (!isLong && kept.equals(digest)))
        .isPresent();
  }

  private String digest(Method test, String protocol) {
    ProtocolTest about = test.getAnnotation(ProtocolTest.class);
    String[] folders = about == null ? new String[0] : about.reads();
    return sources.digest(protocol, test.getDeclaringClass(), folders);
  }

  private static String name(Method test) {
    return test.getDeclaringClass().getSimpleName() + "." + test.getName();
  }
}
