package dev.lockstep.cli;

import dev.lockstep.cli.internal.jar.TrainingRun;
import java.io.IOException;

/**
 * The training run from which the launcher creates the class data archive for {@code check} and
 * {@code tlc}. The archive holds the classes that this run loads.
 */
final class CheckTraining {

  private CheckTraining() {}

  /** Checks a model that has a temporal property and a counterexample, and exits the JVM. */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    TrainingRun.preload();
    Main.main(new String[] {"check", "two-phase-commit", "--model=blocking", "--engine=auto"});
  }
}
