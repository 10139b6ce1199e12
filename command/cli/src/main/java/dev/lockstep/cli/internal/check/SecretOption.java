package dev.lockstep.cli.internal.check;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.SharedSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The option that gives the processes of a distributed check their shared secret. It takes a file,
 * because other users of a machine can read a command line.
 */
final class SecretOption {

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description =
          "A file with the secret that a distributed check and its workers prove to each other"
              + " (default: the value of LOCKSTEP_SECRET, or else no secret).")
  Optional<Path> file = Optional.empty();

  /** Adds the secret of the file to a request, if a file is given. */
  CheckRequest.Builder addTo(CheckRequest.Builder request) throws InputException, SpecException {
    return file.isEmpty() ? request : request.secret(read(file.get()));
  }

  private static SharedSecret read(Path file) throws InputException, SpecException {
    try {
      return SharedSecret.read(file);
    } catch (IOException e) {
      throw InputException.ofFile(file, e);
    }
  }
}
