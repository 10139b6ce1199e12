package dev.lockstep.benchmarks;

import dev.lockstep.core.NodeId;
import dev.lockstep.failure.swimmembership.Rumour;
import dev.lockstep.failure.swimmembership.Status;
import dev.lockstep.parts.Membership;
import dev.lockstep.parts.Membership.News;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/**
 * What it costs one member of a group to hear rumours and to pass them on, beside
 * scalecube-cluster. Both sides run in the calling thread, and neither serializes or sends
 * anything.
 */
@State(Scope.Thread)
@Warmup(iterations = 4, time = 1)
public class MembershipBenchmark extends CallBenchmark {

  /** To how many others a member talks in a period: the default of scalecube-cluster. */
  private static final int FANOUT = 3;

  /** For how many periods it repeats a rumour by default, for each doubling of the group. */
  private static final int REPETITIONS = 3;

  /** Enough periods for the rumours of the start to be over. */
  private static final int PERIODS = 200;

  /** How many members the group has. */
  @Param({"30", "1000"})
  public int members;

  /** Whose class it is. */
  @Param({"lockstep", "scalecube"})
  public String whose = "";

  private int other = 1;
  private int incarnation;
  private long told;

  @SuppressWarnings("NullAway.Init")
  private Gossiper member;

  /** Member 0 of a group. */
  interface Gossiper {

    /** Takes the rumour that another member is alive. */
    void hear(int other, int incarnation);

    /** Tells rumours to some others, as it does once in each period. */
    void spread();

    /** Returns in which incarnation it believes another member to be. */
    long incarnation(int other);
  }

  private static final class Ours implements Gossiper {

    private final List<NodeId> names;
    private final Membership group;
    private final int room;
    private final Consumer<Object> network;
    private int receiver;

    Ours(int members, Consumer<Object> network) {
      this.names = IntStream.range(0, members).mapToObj(i -> new NodeId("m" + i)).toList();
      this.group = new Membership(names.getFirst(), 0, Duration.ofSeconds(5), System::nanoTime);
      // As many rumours as the library repeats, if there is a new one in each period.
      this.room = REPETITIONS * (Integer.SIZE - Integer.numberOfLeadingZeros(members)) + 1;
      this.network = network;
    }

    @Override
    public void hear(int other, int incarnation) {
      group.hear(List.of(new News(names.get(other), new Rumour(Status.ALIVE, incarnation))));
    }

    @Override
    public void spread() {
      for (int i = 0; i < FANOUT; i++) {
        receiver = receiver % (names.size() - 1) + 1;
        group.tell(names.get(receiver), room).forEach(network);
      }
    }

    @Override
    public long incarnation(int other) {
      return group.incarnation(names.get(other));
    }
  }

  /** Creates a member, after a look whether those of both libraries learn and tell as much. */
  @Setup
  public void create(Blackhole sink) {
    long ours = rumoursTold("lockstep", sink);
    long theirs = rumoursTold("scalecube", sink);
    if (Math.abs(ours - theirs) > ours / 10) {
      throw new IllegalStateException("one tells %d rumours, the other %d".formatted(ours, theirs));
    }
    rumoursTold(whose, sink);
  }

  private long rumoursTold(String whose, Blackhole sink) {
    Consumer<Object> network =
        rumour -> {
          told++;
          sink.consume(rumour);
        };
    member =
        switch (whose) {
          case "lockstep" -> new Ours(members, network);
          case "scalecube" -> new ScalecubeMember(members, network);
          default -> throw new IllegalArgumentException("there is no member of " + whose);
        };
    other = 1;
    incarnation = 0;
    for (int i = 1; i < members; i++) {
      member.hear(i, 0);
    }
    IntStream.range(0, PERIODS).forEach(i -> period());
    told = 0;
    for (int i = 0; i < PERIODS; i++) {
      period();
      if (member.incarnation(other) != incarnation) {
        throw new IllegalStateException(whose + " has not learned of incarnation " + incarnation);
      }
    }
    return told;
  }

  /** Hears that the next member has a new incarnation, and tells recent rumours to three others. */
  @Benchmark
  @Warmup(iterations = 10, time = 1)
  public void period() {
    other = other % (members - 1) + 1;
    if (other == 2) {
      incarnation++;
    }
    member.hear(other, incarnation);
    member.spread();
  }

  /** Hears the latest rumour once more: most rumours that arrive are known already. */
  @Benchmark
  public void hearAgain() {
    member.hear(other, incarnation);
  }
}
