package dev.lockstep.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test runs on the real loopback interface and in the simulation, with the same result. */
class SocketsTest {
  @TempDir Path real;

  /** Both ends of a connection, and its listener. */
  private record Connection(ServerSocket listener, Socket client, Socket server)
      implements AutoCloseable {
    static Connection open() throws IOException {
      var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
      var client = new Socket(listener.getInetAddress(), listener.getLocalPort());
      return new Connection(listener, client, listener.accept());
    }

    @Override
    public void close() throws IOException {
      client.close();
      server.close();
      listener.close();
    }
  }

  interface Action {
    void run() throws Exception;
  }

  /** Returns the class and the message of the action's exception, without an address or a call. */
  static String failure(Action action) {
    try {
      action.run();
      return "no failure";
    } catch (Exception e) {
      String message = String.valueOf(e.getMessage()).replaceAll("(:| \\().*", "");
      return e.getClass().getSimpleName() + (e.getMessage() == null ? "" : ": " + message);
    }
  }

  static <T> FutureTask<T> background(Callable<T> action) {
    var task = new FutureTask<>(action);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  static InetSocketAddress anyPort() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  static String list(Object... observations) {
    return Arrays.toString(observations);
  }

  private static String text(InputStream in) throws IOException {
    return new String(in.readAllBytes(), UTF_8);
  }

  private static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    new Random(1).nextBytes(bytes);
    return bytes;
  }

  private void assertBothSee(String expected, Scenarios.Scenario scenario) throws Throwable {
    Serializable seen = Scenarios.compare(real, scenario);
    assertThat(seen).isEqualTo(expected);
  }

  @Test
  void a_half_closed_connection_still_carries_the_answer() throws Throwable {
    assertBothSee(
        "[question, answer, true, SocketException: Broken pipe]",
        folder -> {
          try (var both = Connection.open()) {
            var out = both.client.getOutputStream();
            out.write("question".getBytes(UTF_8));
            both.client.shutdownOutput();
            String question = text(both.server.getInputStream());
            both.server.getOutputStream().write("answer".getBytes(UTF_8));
            both.server.shutdownOutput();
            return list(
                question,
                text(both.client.getInputStream()),
                both.client.getLocalSocketAddress().equals(both.server.getRemoteSocketAddress()),
                failure(() -> out.write(1)));
          }
        });
  }

  @Test
  void a_stream_that_is_longer_than_the_window_arrives_whole() throws Throwable {
    assertBothSee(
        "[true]",
        folder -> {
          try (var both = Connection.open()) {
            byte[] sent = randomBytes(3_000_000);
            var received = background(() -> both.server.getInputStream().readAllBytes());
            both.client.getOutputStream().write(sent);
            both.client.close();
            return list(Arrays.equals(sent, received.get()));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"no lingering", "unread input", "late input"})
  @SuppressWarnings("try") // The moment of the closing is the subject.
  void a_reset_drops_the_bytes_that_have_not_been_sent(String cause) throws Throwable {
    assertBothSee(
        "[SocketException: Connection reset, true, true]",
        folder -> {
          try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
              var sender = SocketChannel.open(listener.getLocalSocketAddress());
              Socket receiver = listener.accept()) {
            long sent = fillBuffers(sender);
            switch (cause) {
              case "no lingering" -> sender.setOption(StandardSocketOptions.SO_LINGER, 0);
              case "unread input" -> receiver.getOutputStream().write(1);
              default -> sender.close();
            }
            Thread.sleep(20);
            sender.close();
            if (cause.equals("late input")) {
              receiver.getOutputStream().write(1);
            }
            Thread.sleep(20);
            var received = new ByteArrayOutputStream();
            String failure = failure(() -> receiver.getInputStream().transferTo(received));
            return list(failure, received.size() > 0, received.size() < sent);
          }
        });
  }

  private static long fillBuffers(SocketChannel sender) throws IOException {
    sender.configureBlocking(false);
    long sent = 0;
    for (int count = 1; count > 0; sent += count) {
      count = sender.write(ByteBuffer.allocate(65_536));
    }
    sender.configureBlocking(true);
    return sent;
  }

  @Test
  void a_lingering_close_waits_until_the_peer_has_room_for_the_rest() throws Throwable {
    assertBothSee(
        "[false, true]",
        folder -> {
          try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
              var sender = SocketChannel.open(listener.getLocalSocketAddress());
              Socket receiver = listener.accept()) {
            long sent = fillBuffers(sender);
            sender.setOption(StandardSocketOptions.SO_LINGER, 600);
            var closing = background(() -> failure(sender::close));
            Thread.sleep(50);
            boolean wasClosedEarly = closing.isDone();
            int received = receiver.getInputStream().readAllBytes().length;
            closing.get(60, TimeUnit.SECONDS);
            return list(wasClosedEarly, received == sent);
          }
        });
  }

  @Test
  void binding_and_connecting_fail_with_the_systems_messages() throws Throwable {
    assertBothSee(
        "[BindException: Address already in use, ConnectException: Connection refused, no failure]",
        folder -> {
          try (var both = Connection.open();
              var second = new ServerSocket();
              var deaf = new Socket();
              var caller = new Socket();
              var udp = new DatagramSocket(null)) {
            deaf.bind(anyPort());
            return list(
                failure(() -> second.bind(both.listener.getLocalSocketAddress())),
                failure(() -> caller.connect(deaf.getLocalSocketAddress())),
                failure(() -> udp.bind(anyPort())));
          }
        });
  }

  @Test
  void reading_and_accepting_time_out() throws Throwable {
    assertBothSee(
        "[SocketTimeoutException: Read timed out, SocketTimeoutException: Accept timed out, true]",
        folder -> {
          try (var both = Connection.open()) {
            both.client.setSoTimeout(20);
            both.listener.setSoTimeout(20);
            long start = System.nanoTime();
            return list(
                failure(() -> both.client.getInputStream().read()),
                failure(both.listener::accept),
                System.nanoTime() - start >= 40_000_000);
          }
        });
  }

  @Test
  void a_full_backlog_lets_a_connection_time_out() throws Throwable {
    assertBothSee(
        "[SocketTimeoutException: Connect timed out]",
        folder -> {
          try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
              var first = new Socket();
              var second = new Socket();
              var third = new Socket()) {
            first.connect(listener.getLocalSocketAddress());
            second.connect(listener.getLocalSocketAddress());
            Thread.sleep(20);
            return list(failure(() -> third.connect(listener.getLocalSocketAddress(), 50)));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void closing_with_unread_data_or_without_lingering_resets(boolean unread) throws Throwable {
    assertBothSee(
        "[SocketException: Connection reset]",
        folder -> {
          try (var listener = ServerSocketChannel.open().bind(anyPort());
              var client = SocketChannel.open(listener.getLocalAddress())) {
            try (SocketChannel server = listener.accept()) {
              client.write(ByteBuffer.allocate(unread ? 2 : 1));
              server.read(ByteBuffer.allocate(1));
              while (unread && server.socket().getInputStream().available() == 0) {
                Thread.sleep(1);
              }
              server.setOption(StandardSocketOptions.SO_LINGER, unread ? -1 : 0);
            }
            return list(failure(() -> client.read(ByteBuffer.allocate(1))));
          }
        });
  }

  @Test
  void writing_to_a_closed_peer_breaks_the_pipe() throws Throwable {
    assertBothSee(
        "[-1, SocketException: Broken pipe]",
        folder -> {
          try (var both = Connection.open()) {
            both.server.close();
            return list(
                both.client.getInputStream().read(),
                failure(
                    () -> {
                      while (true) {
                        both.client.getOutputStream().write(1);
                        Thread.sleep(1);
                      }
                    }));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void closing_a_socket_and_interrupting_a_channel_end_a_wait(boolean virtual) throws Throwable {
    assertBothSee(
        "[SocketException: Socket closed, ClosedByInterruptException, 7]",
        folder -> {
          try (var both = Connection.open();
              var other = Connection.open();
              var channel = ServerSocketChannel.open().bind(anyPort())) {
            Thread.Builder threads = virtual ? Thread.ofVirtual() : Thread.ofPlatform();
            InputStream in = both.client.getInputStream();
            var read = new FutureTask<>(() -> failure(in::read));
            var accept = new FutureTask<>(() -> failure(channel::accept));
            var served = new FutureTask<>(() -> other.client.getInputStream().read());
            threads.start(read);
            threads.start(served);
            Thread accepting = threads.start(accept);
            Thread.sleep(20);
            both.client.close();
            accepting.interrupt();
            other.server.getOutputStream().write(7);
            return list(read.get(), accept.get(), served.get());
          }
        });
  }

  @Test
  void a_selector_reports_each_kind_of_readiness() throws Throwable {
    assertBothSee(
        "[0, 16, true, 0, 1, 4, 0, 0]",
        folder -> {
          try (var selector = Selector.open();
              var listener = ServerSocketChannel.open().bind(anyPort());
              var client = SocketChannel.open()) {
            List<Object> seen = new ArrayList<>();
            listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            seen.add(selector.select(5));
            SelectionKey key = client.configureBlocking(false).register(selector, 0);
            client.connect(listener.getLocalAddress());
            selector.select(ready -> seen.add(ready.readyOps()));
            try (SocketChannel server = listener.accept()) {
              if (!client.isConnected()) {
                key.interestOps(SelectionKey.OP_CONNECT);
                selector.select(ready -> {});
              }
              seen.add(client.finishConnect());
              seen.add(client.read(ByteBuffer.allocate(1)));
              server.write(ByteBuffer.allocate(1));
              for (int wanted : List.of(SelectionKey.OP_READ, SelectionKey.OP_WRITE)) {
                key.interestOps(wanted);
                selector.select(ready -> seen.add(ready.readyOps()));
              }
              key.cancel();
              new Thread(selector::wakeup).start();
              seen.add(selector.select());
              Thread.currentThread().interrupt();
              seen.add(selector.select());
              Thread.interrupted();
            }
            return seen.toString();
          }
        });
  }

  @Test
  void a_writer_is_stopped_until_the_peer_reads() throws Throwable {
    assertBothSee(
        "[true, 1]",
        folder -> {
          try (var selector = Selector.open();
              var listener = ServerSocketChannel.open().bind(anyPort());
              var client = SocketChannel.open(listener.getLocalAddress());
              var server = listener.accept()) {
            client.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            int sent = 0;
            for (int count = 1; count > 0; sent += count) {
              count = client.write(ByteBuffer.allocate(100_000));
            }
            byte[] received = Channels.newInputStream(server).readNBytes(sent);
            return list(received.length == sent, selector.select());
          }
        });
  }

  @Test
  void vectors_files_and_pipes_carry_their_bytes_in_order() throws Throwable {
    assertBothSee(
        "[true, abc, de, -1, IOException: Broken pipe]",
        folder -> {
          byte[] content = randomBytes(40_000);
          Pipe pipe = Pipe.open();
          Pipe broken = Pipe.open();
          try (var listener = ServerSocketChannel.open().bind(anyPort());
              var client = SocketChannel.open(listener.getLocalAddress());
              var server = listener.accept();
              var file = FileChannel.open(Files.write(folder.resolve("file"), content));
              var source = pipe.source();
              var sink = broken.sink()) {
            var received = background(() -> Channels.newInputStream(server).readAllBytes());
            for (long sent = 0; sent < content.length; ) {
              sent += file.transferTo(sent, content.length, client);
            }
            client.shutdownOutput();
            pipe.sink().write(new ByteBuffer[] {UTF_8.encode("ab"), UTF_8.encode("cde")});
            pipe.sink().close();
            ByteBuffer[] parts = {ByteBuffer.allocate(3), ByteBuffer.allocate(9)};
            source.read(parts);
            broken.source().close();
            return list(
                Arrays.equals(content, received.get()),
                UTF_8.decode(parts[0].flip()),
                UTF_8.decode(parts[1].flip()),
                source.read(ByteBuffer.allocate(1)),
                failure(() -> sink.write(ByteBuffer.allocate(1))));
          }
        });
  }

  @Test
  void options_keep_their_values_and_pass_to_accepted_sockets() throws Throwable {
    assertBothSee(
        "[-1, false, true, true, 3, true, 30]",
        folder -> {
          try (var both = Connection.open()) {
            Socket client = both.client;
            List<Object> seen = new ArrayList<>();
            seen.addAll(List.of(client.getSoLinger(), client.getTcpNoDelay()));
            seen.add(both.server.getReuseAddress());
            client.setTcpNoDelay(true);
            client.setSoLinger(true, 3);
            client.setKeepAlive(true);
            client.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 30);
            seen.addAll(List.of(client.getTcpNoDelay(), client.getSoLinger()));
            seen.add(client.getKeepAlive());
            seen.add(client.getOption(ExtendedSocketOptions.TCP_KEEPIDLE));
            return seen.toString();
          }
        });
  }

  @Test
  void datagrams_keep_their_bounds_and_their_sender() throws Throwable {
    assertBothSee(
        "[abc, true, 0, SocketException: Message too long, PortUnreachableException, false]",
        folder -> {
          try (var server = new DatagramSocket(anyPort());
              var client = DatagramChannel.open().bind(anyPort());
              var stranger = DatagramChannel.open().bind(anyPort())) {
            var address = server.getLocalSocketAddress();
            var packet = new DatagramPacket(new byte[3], 3);
            client.send(UTF_8.encode("abcdef"), address);
            server.receive(packet);
            String text = new String(packet.getData(), UTF_8);
            client.send(ByteBuffer.allocate(0), address);
            server.receive(packet);
            // A socket that is connected to another peer refuses the datagram, and keeps the port.
            stranger.connect(address);
            client.connect(stranger.getLocalAddress());
            return list(
                text,
                packet.getSocketAddress().equals(client.getLocalAddress()),
                packet.getLength(),
                failure(() -> server.send(new DatagramPacket(new byte[70_000], 70_000, address))),
                failure(
                    () -> {
                      client.write(ByteBuffer.allocate(1));
                      client.read(ByteBuffer.allocate(1));
                    }),
                client.disconnect().isConnected());
          }
        });
  }

  @Test
  void the_loopback_interface_has_localhost() throws Throwable {
    assertBothSee(
        "[127.0.0.1, lo, true, true, null]",
        folder -> {
          InetAddress address = InetAddress.getLoopbackAddress();
          NetworkInterface lo = NetworkInterface.getByInetAddress(address);
          return list(
              address.getHostAddress(),
              lo.getName(),
              lo.isLoopback(),
              lo.isUp(),
              NetworkInterface.getByName("no such interface"));
        });
  }
}
