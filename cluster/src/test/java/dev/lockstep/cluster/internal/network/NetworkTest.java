package dev.lockstep.cluster.internal.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cluster.internal.process.ErrorLog;
import dev.lockstep.cluster.internal.protocol.Json;
import dev.lockstep.cluster.internal.store.Journal;
import dev.lockstep.cluster.internal.store.Manifest;
import dev.lockstep.cluster.internal.store.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links and real processes. Each wait is for a condition, never for a time. */
final class NetworkTest {

  private static final long PATIENCE_MILLIS = 120_000;

  /** Answers init with what is in its folder, and leaves a line unfinished in the same write. */
  private static final String SCRIPT =
      """
      read -r line; id=${line##*:}
      printf x >> "$LOCKSTEP_NODE_DIR/starts"
      printf '{"src":"n0","dest":"c0","body":{"type":"init_ok","starts":"%s","in_reply_to":%s\\n{"sr' \\
        "$(cat "$LOCKSTEP_NODE_DIR/starts")" "$id"
      cat > /dev/null
      """;

  @TempDir Path folder;

  private final EventLoop loop = new EventLoop();
  private final List<Packet> delivered = new ArrayList<>();
  private final Latency latency = new Latency(0, Latency.Distribution.CONSTANT);
  private Journal journal;
  private Links links;

  @BeforeEach
  void open() throws IOException {
    journal =
        new Journal(
            new RunFolder(folder),
            new Manifest(1, "echo", 1, 1, 1, List.of(), List.of(), null),
            loop::micros);
    links = new Links(loop, journal, latency, new SplittableRandom(1), delivered::add);
  }

  @AfterEach
  void close() throws IOException {
    journal.close();
  }

  @Test
  void a_cut_message_is_lost_and_a_held_one_arrives_behind_newer_ones() {
    links.cut(packet -> packet.line() == 2);
    links.hold(packet -> packet.line() == 1);
    send(4, false);
    await(() -> delivered.size() == 2);
    links.heal();

    assertThat(delivered).extracting(Packet::line).containsExactly(3, 4, 1);
    assertThat(links.bytesInFlight()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "LOSS, false, 970, 999",
    "DUPLICATE, false, 1020, 1080",
    "DUPLICATE, true, 1000, 1000",
    "DELAY, false, 1000, 1000"
  })
  void random_faults_strike_at_their_rates_but_copy_no_request_of_a_client(
      FaultKind kind, boolean isClientRequest, int least, int most) {
    links.setRandomFaults(Set.of(kind));
    send(1000, isClientRequest);
    await(() -> links.bytesInFlight() == 0);

    assertThat(delivered).hasSizeBetween(least, most);
  }

  @Test
  void a_killed_node_keeps_its_folder_loses_its_calls_and_is_not_blamed_for_a_cut_line()
      throws IOException {
    RunListener listener =
        new RunListener() {
          @Override
          public void delivered(Packet packet) {
            delivered.add(packet);
          }
        };
    Router router =
        new Router(loop, journal, latency, 100, Map.of(), new SplittableRandom(1), listener);
    List<String> starts = new ArrayList<>();
    router.onReply((client, reply) -> starts.add(reply.path("starts").asText()));
    Node.Launch launch =
        new Node.Launch(
            List.of("sh", "-c", SCRIPT),
            folder,
            List.of(Json.MAPPER.createObjectNode().put("type", "init")),
            PATIENCE_MILLIS);
    try (Node node =
        new Node("n0", launch, new ErrorLog(folder.resolve("log"), line -> {}), loop, router)) {
      router.add(node);
      node.start();
      await(node::isReady);
      node.setPaused(true);
      node.kill();
      node.start();
      router.deliver(new Packet(1, "n1", "n0", "old reply", true, false, new byte[1]));
      router.deliver(new Packet(1, "n1", "n0", "old request", false, false, new byte[1]));
      await(node::isReady);
    }

    assertThat(starts).containsExactly("x", "xx");
    assertThat(delivered)
        .extracting(Packet::type)
        .containsExactly("init", "init_ok", "init", "init_ok", "old request");
  }

  private void send(int count, boolean isClientRequest) {
    for (int line = 1; line <= count; line++) {
      links.send(new Packet(line, "n0", "n1", "any", false, isClientRequest, new byte[1]));
    }
  }

  private void await(BooleanSupplier condition) {
    assertThat(loop.await(condition, PATIENCE_MILLIS)).isTrue();
  }
}
