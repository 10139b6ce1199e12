package dev.lockstep.cli;

import dev.lockstep.cli.internal.jar.TrainingRun;
import java.io.IOException;

/**
 * The training runs from which the launcher creates the class data archives for {@code check},
 * {@code tlc} and short validations. The archives hold the classes that these runs load, and the
 * lambdas that they link. Each run needs a JVM of its own, because the copy of TLC on the class
 * path is used only once.
 */
final class CheckTraining {

  private CheckTraining() {}

  /**
   * Runs a command and exits the JVM.
   *
   * @param arguments {@code holds}, {@code violated} or {@code symmetric}, to check such a model.
   *     {@code operators} also loads the classes for all operators. Any other arguments are a
   *     command, before which these classes are loaded too
   */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    switch (arguments[0]) {
      case "holds" -> check("Moves", "--workers=1", "--format=json");
      // A large check looks for a symmetry too, in order to suggest it.
      case "symmetric" -> check("Clears", "--workers=1", "--symmetry");
      // The second option is one that only picocli reads.
      case "violated" -> check("Rests", "--workers=2", "--color=never");
      case "operators" -> {
        TrainingRun.preload();
        check("Rests", "--workers=1", "--format=json");
      }
      default -> {
        TrainingRun.preload();
        Start.main(arguments);
      }
    }
  }

  private static void check(String property, String workers, String option) throws IOException {
    String spec = "--spec=" + TrainingRun.writeModel(property);
    Start.main(new String[] {"check", spec, "--engine=auto", workers, option});
  }
}
