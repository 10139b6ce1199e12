package dev.lockstep.tlc.engine.internal.simulation;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * What a stretch of a behaviour prefers: some actions to others, most processes to a few slow ones,
 * and new messages to old ones. Nothing is ruled out. Immutable.
 */
final class Bias {

  /** Weights are powers of two, up to this exponent. */
  private static final int MAX_EXPONENT = 10;

  private final double[] weights;

  /** Which elements of a constant set are slow, by their places in it modulo 64. */
  private final long slow;

  /** For how many steps an element of a set in the state is new. */
  private final int horizon;

  private Bias(double[] weights, RandomGenerator random) {
    this.weights = weights;
    this.slow =
        switch (random.nextInt(3)) {
          case 0 -> 0;
          case 1 -> random.nextLong() & random.nextLong();
          default -> random.nextLong();
        };
    this.horizon = random.nextInt(4) == 0 ? Integer.MAX_VALUE : 4 << random.nextInt(3);
  }

  static Bias random(int actions, RandomGenerator random) {
    double[] weights = new double[actions];
    Arrays.setAll(weights, action -> weight(random));
    return new Bias(weights, random);
  }

  private static double weight(RandomGenerator random) {
    return 1 << random.nextInt(MAX_EXPONENT + 1);
  }

  /** Returns one with most of these weights, in which all else is drawn anew. */
  Bias varied(RandomGenerator random) {
    double[] varied = new double[weights.length];
    Arrays.setAll(varied, action -> random.nextInt(5) == 0 ? weight(random) : weights[action]);
    return new Bias(varied, random);
  }

  double weight(int action) {
    return weights[action];
  }

  boolean isSlow(int index) {
    return (slow >>> index & 1) != 0;
  }

  int horizon() {
    return horizon;
  }
}
