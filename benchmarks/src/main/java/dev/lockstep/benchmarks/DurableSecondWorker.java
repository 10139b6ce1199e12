package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.DurableBesideDbos.Rate;
import dev.lockstep.benchmarks.DurableBesideDbos.Workers;
import java.util.ArrayList;
import java.util.List;

/**
 * What a second worker process adds to {@code lockstep-durable}, for the programs of {@link
 * DurableBesideDbos}. One process and two take turns, since the speed of a disk drifts by more than
 * they differ. Run it with {@code URL SECONDS ROUNDS}. It makes and drops databases that are called
 * {@code bench_…}.
 */
public final class DurableSecondWorker {

  private DurableSecondWorker() {}

  /** Measures and prints a table. */
  public static void main(String[] arguments) throws Exception {
    String url = arguments[0];
    int seconds = Integer.parseInt(arguments[1]);
    int rounds = Integer.parseInt(arguments[2]);
    System.out.println(DurableBesideDbos.server(url) + "\n");
    System.out.println("| programs at a time | one process | two | ratio | rounds that two won |");
    System.out.println("|---|---|---|---|---|");
    try (Workers one = new Workers("lockstep", url, 1);
        Workers two = new Workers("lockstep", url, 2)) {
      one.warmUp(seconds);
      two.warmUp(seconds);
      for (int clients : List.of(16, 64)) {
        List<Rate> ofOne = new ArrayList<>();
        List<Rate> ofTwo = new ArrayList<>();
        int won = 0;
        for (int round = 0; round < rounds; round++) {
          ofOne.add(one.rate(clients, seconds));
          ofTwo.add(two.rate(clients, seconds));
          won += ofTwo.getLast().aSecond() > ofOne.getLast().aSecond() ? 1 : 0;
        }
        Rate alone = DurableBesideDbos.median(ofOne);
        Rate together = DurableBesideDbos.median(ofTwo);
        System.out.printf(
            "| %d | %s | %s | %.2f | %d of %d |%n",
            clients, alone, together, together.aSecond() / alone.aSecond(), won, rounds);
      }
    }
  }
}
