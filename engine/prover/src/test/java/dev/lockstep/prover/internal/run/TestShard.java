package dev.lockstep.prover.internal.run;

/**
 * One of several disjoint subsets of a test's cases, which can run on different machines.
 *
 * @param number the number of this shard, from 1 to {@code count}
 */
record TestShard(int number, int count) {

  /** Parses the value of {@code -Dlockstep.shard}, such as {@code 2/6}. */
  static TestShard parse(String text) {
    if (text.matches("[1-9]\\d{0,3}/[1-9]\\d{0,3}")) {
      String[] numbers = text.split("/", -1);
      TestShard shard = new TestShard(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
      if (shard.number() <= shard.count()) {
        return shard;
      }
    }
    throw new IllegalArgumentException(
        "-Dlockstep.shard=" + text + " names no shard. Write 2/6 for the second of six shards");
  }

  /** The result depends only on the name, so the shards need not run with the same seed. */
  boolean contains(String caseName) {
    return Math.floorMod(caseName.hashCode(), count) + 1 == number;
  }
}
