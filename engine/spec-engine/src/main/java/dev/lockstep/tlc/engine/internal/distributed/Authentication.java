package dev.lockstep.tlc.engine.internal.distributed;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.lockstep.tlc.internal.settings.SharedSecret;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * The exchange in which the check and a worker prove to each other that they know the shared
 * secret. It precedes all messages of a connection, and reads only fields of a fixed size.
 *
 * <ol>
 *   <li>Each side sends whether it has a secret. If neither has one, the exchange ends here.
 *   <li>Each side sends a random nonce.
 *   <li>The worker sends its proof, which is the HMAC of its label and both nonces.
 *   <li>The check sends whether that proof is right. Only if it is, the check sends its own proof,
 *       so a stranger who connects gets nothing with which to test guesses of the secret.
 * </ol>
 *
 * <p>The nonces prevent the replay of an earlier proof, and the labels prevent that a proof is sent
 * back to the side that made it.
 */
final class Authentication {

  /** One of the two ends of a connection. */
  enum Side {
    CHECK,
    WORKER
  }

  /** Thrown if the two sides do not have the same secret. The message addresses this side. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private RefusedException(String reason) {
      super("%s; give both the same --secret-file or %s".formatted(reason, SharedSecret.VARIABLE));
    }
  }

  private static final int NONCE_BYTES = 32;

  private final Side side;
  private final Optional<SharedSecret> secret;

  Authentication(Side side, Optional<SharedSecret> secret) {
    this.side = side;
    this.secret = secret;
  }

  /** Performs the exchange. */
  void perform(DataInputStream in, DataOutputStream out) throws IOException {
    out.writeBoolean(secret.isPresent());
    out.flush();
    if (in.readBoolean() != secret.isPresent()) {
      throw new RefusedException(
          secret.isPresent() == (side == Side.CHECK)
              ? "the check has a secret, but the worker has none"
              : "the worker has a secret, but the check has none");
    }
    if (secret.isEmpty()) {
      return;
    }
    byte[] own = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(own);
    out.write(own);
    out.flush();
    byte[] other = read(in, NONCE_BYTES);
    if (side == Side.CHECK) {
      boolean isRight = verify(in, proof(Side.WORKER, own, other));
      out.writeBoolean(isRight);
      out.write(isRight ? proof(Side.CHECK, own, other) : new byte[0]);
      out.flush();
      require(isRight);
    } else {
      out.write(proof(Side.WORKER, other, own));
      out.flush();
      require(in.readBoolean() && verify(in, proof(Side.CHECK, other, own)));
    }
  }

  private byte[] proof(Side prover, byte[] checkNonce, byte[] workerNonce) {
    byte[] label = ("lockstep " + prover.name()).getBytes(US_ASCII);
    return secret.orElseThrow().proof(label, checkNonce, workerNonce);
  }

  /** Reads a proof, and compares it with the expected one in constant time. */
  private static boolean verify(DataInputStream in, byte[] expected) throws IOException {
    return MessageDigest.isEqual(expected, read(in, SharedSecret.PROOF_BYTES));
  }

  private static void require(boolean isProved) throws RefusedException {
    if (!isProved) {
      throw new RefusedException("the check and the worker have different secrets");
    }
  }

  private static byte[] read(DataInputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
