package dev.lockstep.tlc.engine.internal.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.tlc.engine.internal.distributed.Authentication.RefusedException;
import dev.lockstep.tlc.engine.internal.distributed.Authentication.Side;
import dev.lockstep.tlc.internal.settings.SharedSecret;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class AuthenticationTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** The length of the flag and the nonce with which each side begins. */
  private static final int OPENING_BYTES = 1 + 32;

  private final BlockingQueue<String> notes = new LinkedBlockingQueue<>();

  @TempDir private Path directory;

  private Optional<SharedSecret> secret(@Nullable String text) throws Exception {
    return text == null
        ? Optional.empty()
        : Optional.of(SharedSecret.read(Files.writeString(directory.resolve("secret"), text)));
  }

  private void connect(WorkerAcceptor check, @Nullable String secret) throws Exception {
    PeerConnection.handshake(
            new Socket(LOOPBACK, check.address().getPort()),
            new Authentication(Side.WORKER, secret(secret)),
            PeerConnection.READ_TIMEOUT_MILLIS)
        .close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "one | two | the check and the worker have different secrets",
        "one |     | the check has a secret, but the worker has none",
        "    | two | the worker has a secret, but the check has none"
      })
  void both_sides_explain_a_refusal_and_the_check_admits_the_next_worker(
      @Nullable String ofCheck, @Nullable String ofWorker, String reason) throws Exception {
    try (WorkerAcceptor check =
            WorkerAcceptor.listenAt(
                new InetSocketAddress(LOOPBACK, 0),
                secret(ofCheck),
                new FingerprintSetPool(0, note -> {}),
                notes::add);
        Socket silent = new Socket(LOOPBACK, check.address().getPort())) {
      assertThatExceptionOfType(RefusedException.class)
          .isThrownBy(() -> connect(check, ofWorker))
          .withMessageContainingAll(reason, "--secret-file");
      assertThat(notes.take()).contains("was refused", reason);

      connect(check, ofCheck);

      assertThat(silent.isConnected()).isTrue();
    }
  }

  @Test
  void a_check_sends_no_proof_to_a_worker_whose_proof_is_wrong() throws Exception {
    byte[] fromWorker = new byte[OPENING_BYTES + SharedSecret.PROOF_BYTES];
    fromWorker[0] = 1;

    byte[] first = sentUntilRefusal(Side.CHECK, new ByteArrayInputStream(fromWorker));
    byte[] second = sentUntilRefusal(Side.CHECK, new ByteArrayInputStream(fromWorker));

    assertThat(first).hasSize(OPENING_BYTES + 1).endsWith(0);
    assertThat(second).as("a fresh nonce").isNotEqualTo(first);
  }

  @Test
  void a_worker_does_not_accept_its_own_nonce_and_proof_as_those_of_the_check() throws Exception {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    InputStream opening = echo(sent, 0, OPENING_BYTES);
    InputStream accepted = new ByteArrayInputStream(new byte[] {1});
    InputStream proof = echo(sent, OPENING_BYTES, OPENING_BYTES + SharedSecret.PROOF_BYTES);

    assertRefused(
        Side.WORKER,
        new SequenceInputStream(opening, new SequenceInputStream(accepted, proof)),
        sent);
  }

  /** Returns a stream that repeats a part of what has been sent. */
  @SuppressWarnings("InputStreamSlowMultibyteRead") // It has only a few bytes.
  private static InputStream echo(ByteArrayOutputStream sent, int from, int to) {
    return new InputStream() {
      private int position = from;

      @Override
      public int read() {
        return position == to ? -1 : Byte.toUnsignedInt(sent.toByteArray()[position++]);
      }
    };
  }

  private byte[] sentUntilRefusal(Side side, InputStream in) throws Exception {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    assertRefused(side, in, sent);
    return sent.toByteArray();
  }

  private void assertRefused(Side side, InputStream in, ByteArrayOutputStream sent)
      throws Exception {
    Authentication authentication = new Authentication(side, secret("one"));
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(
            () -> authentication.perform(new DataInputStream(in), new DataOutputStream(sent)));
  }
}
