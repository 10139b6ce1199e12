package dev.lockstep.prover.internal.request;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.UUID;

/** Writes the modules of inferred proofs. */
public final class ProofFiles {

  private ProofFiles() {}

  /** Creates a file, unless it already has this text. It fails instead of replacing a file. */
  public static void create(Path file, String text) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && Files.readString(file).equals(text)) {
      return;
    }
    Path partial = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID());
    try {
      Files.move(Files.writeString(partial, text), file);
    } finally {
      Files.deleteIfExists(partial);
    }
  }
}
