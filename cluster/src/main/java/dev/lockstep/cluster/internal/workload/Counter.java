package dev.lockstep.cluster.internal.workload;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cluster.internal.protocol.Bodies;
import dev.lockstep.cluster.internal.protocol.Call;
import dev.lockstep.cluster.internal.protocol.Message;
import dev.lockstep.history.Outcome;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A counter that begins at 0. Its reads may be stale until the end. */
final class Counter extends ConvergingWorkload {

  static final int MAX_DELTA = 5;

  /** The sums of the negative and of the positive deltas of some adds. */
  private record Range(long low, long high) {
    static final Range ZERO = new Range(0, 0);

    Range plus(int delta) {
      return new Range(low + Math.min(delta, 0), high + Math.max(delta, 0));
    }

    boolean contains(long value) {
      return low <= value && value <= high;
    }
  }

  private final int minDelta;

  Counter(int minDelta) {
    this.minDelta = minDelta;
  }

  @Override
  ObjectNode update(RandomGenerator random) {
    return Bodies.of("add").put("delta", random.nextInt(minDelta, MAX_DELTA + 1));
  }

  @Override
  String promise() {
    return "all nodes end with the sum of the adds";
  }

  @Override
  Optional<String> lacks(Message request, ObjectNode reply) {
    return unless(
        request.type().equals("add") || Calls.isInteger(reply.path("value")),
        "an integer of at most 64 bits in 'value'");
  }

  @Override
  void check(List<Call> calls, List<String> nodes, Duration budget, Findings findings) {
    checkRanges(calls, findings);
    Collection<Call> reads = finalReads(calls, nodes, findings);
    checkSums(calls, reads, findings);
    List<Long> values = reads.stream().map(Counter::value).distinct().toList();
    if (values.size() > 1) {
      findings.notConverged("the final reads differ: " + values);
    }
    if (minDelta >= 0) {
      checkEarlierReads(calls, reads, findings);
    }
  }

  /** An add that a client has seen must stay, even if it was never acknowledged. */
  private static void checkEarlierReads(
      List<Call> calls, Collection<Call> reads, Findings findings) {
    List<Call> all = Calls.acknowledged(calls, "read");
    for (Call last : reads) {
      all.stream()
          .filter(read -> !read.isFinal() && value(read) > value(last))
          .findFirst()
          .ifPresent(
              read ->
                  findings.notConverged(
                      "%s has %s, but the reply at line %s had %s"
                          .formatted(
                              nameOf(last), value(last), Calls.reply(read).line(), value(read))));
    }
  }

  private static void checkRanges(List<Call> calls, Findings findings) {
    NavigableMap<Integer, Range> byLine = new TreeMap<>(Map.of(0, Range.ZERO));
    for (Call add : Calls.attempted(calls, "add")) {
      byLine.put(add.request().line(), byLine.lastEntry().getValue().plus(delta(add)));
    }
    for (Call read : Calls.acknowledged(calls, "read")) {
      Range range = requireNonNull(byLine.floorEntry(Calls.reply(read).line())).getValue();
      if (!range.contains(value(read))) {
        findings.violation(
            "out-of-range",
            "a read has %s, but the adds by then allow only %s to %s"
                .formatted(value(read), range.low(), range.high()),
            read);
      }
    }
  }

  private static void checkSums(List<Call> calls, Collection<Call> reads, Findings findings) {
    long certain = Calls.acknowledged(calls, "add").stream().mapToLong(Counter::delta).sum();
    Range range = new Range(certain, certain);
    // Bit i says that some choice of the pending adds gives the sum range.low() + i.
    BigInteger sums = BigInteger.ONE;
    for (Call add : Calls.ofType(calls, "add")) {
      if (add.outcome() == Outcome.PENDING) {
        range = range.plus(delta(add));
        sums = sums.or(sums.shiftLeft(Math.abs(delta(add))));
      }
    }
    for (Call read : reads) {
      if (!range.contains(value(read)) || !sums.testBit((int) (value(read) - range.low()))) {
        findings.notConverged(
            "%s has %s, but the acknowledged adds give %s, and no others explain the difference"
                .formatted(nameOf(read), value(read), certain));
      }
    }
  }

  private static int delta(Call add) {
    return add.request().body().path("delta").intValue();
  }

  private static long value(Call read) {
    return Calls.reply(read).body().path("value").longValue();
  }
}
