package dev.lockstep.tlc.engine.internal.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionGreetingTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Authentication WITHOUT_SECRET =
      new Authentication(Authentication.Side.WORKER, Optional.empty());

  @Test
  void connecting_to_a_server_that_sends_no_greeting_times_out() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK);
        Socket socket = new Socket(LOOPBACK, silent.getLocalPort())) {
      assertThatExceptionOfType(SocketTimeoutException.class)
          .isThrownBy(() -> PeerConnection.handshake(socket, WITHOUT_SECRET, 1));
    }
  }

  @Test
  void a_check_sends_its_greeting_before_it_has_its_initial_states() throws Exception {
    try (WorkerAcceptor port =
            WorkerAcceptor.listenAt(
                new InetSocketAddress(LOOPBACK, 0),
                Optional.empty(),
                new FingerprintSetPool(0, note -> {}),
                note -> {});
        PeerConnection wire =
            PeerConnection.handshake(
                new Socket(LOOPBACK, port.address().getPort()),
                WITHOUT_SECRET,
                PeerConnection.READ_TIMEOUT_MILLIS)) {
      assertThat(wire.peerAddress()).isEqualTo(LOOPBACK.getHostAddress());
    }
  }
}
