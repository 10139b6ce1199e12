package dev.lockstep.cluster.internal.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cluster.internal.process.ErrorLog;
import dev.lockstep.cluster.internal.protocol.MessageBodies;
import dev.lockstep.cluster.internal.store.RunFolder;
import dev.lockstep.cluster.internal.store.RunJournal;
import dev.lockstep.cluster.internal.store.RunManifest;
import dev.lockstep.common.internal.faults.EventLoop;
import dev.lockstep.common.internal.faults.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the links, and the router with real processes. The tests wait only for conditions, and
 * never for a fixed time.
 */
final class NetworkTest {

  private static final long TIMEOUT_MILLIS = 120_000;

  /**
   * A node that answers init with the content of a file in its folder, and begins an unfinished
   * line in the same write.
   */
  private static final String SCRIPT =
      """
      read -r line; id=${line##*:}
      printf x >> "$LOCKSTEP_NODE_DIR/starts"
      printf '{"src":"n0","dest":"c0","body":{"type":"init_ok","starts":"%s","in_reply_to":%s\\n{"sr' \\
        "$(cat "$LOCKSTEP_NODE_DIR/starts")" "$id"
      cat > /dev/null
      """;

  @TempDir Path folder;

  private final EventLoop loop = new EventLoop(RunAbortedException::interrupted);
  private final List<Packet> delivered = new ArrayList<>();
  private final Latency latency = new Latency(0, Latency.Distribution.CONSTANT);
  @AutoClose private RunJournal journal;
  private Links links;

  @BeforeEach
  void open() throws IOException {
    journal =
        new RunJournal(
            new RunFolder(folder),
            new RunManifest(
                1, "echo", 1, 1, 1, List.of(), List.of(), false, false, List.of(), null),
            loop::micros);
    links = new Links(loop, journal, latency, new SplittableRandom(1), delivered::add);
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
  @Tag("ci")
  void random_faults_occur_at_their_rates_but_never_duplicate_a_client_request(
      FaultKind kind, boolean isClientRequest, int min, int max) {
    links.setRandomFaults(Set.of(kind));
    send(1000, isClientRequest);
    await(() -> links.bytesInFlight() == 0);

    assertThat(delivered).hasSizeBetween(min, max);
  }

  @Test
  void a_killed_node_keeps_its_folder_loses_its_calls_and_may_leave_a_truncated_line()
      throws IOException {
    Router router = router();
    List<String> starts = new ArrayList<>();
    router.onReply((client, reply) -> starts.add(reply.path("starts").asText()));
    try (Node node = node(router)) {
      router.add(node);
      node.start();
      await(node::isReady);
      node.setPaused(true);
      node.kill();
      node.start();
      router.deliver(
          new Packet(1, "n1", "n0", "old reply", true, false, OptionalLong.empty(), new byte[1]));
      router.deliver(
          new Packet(
              1, "n1", "n0", "old request", false, false, OptionalLong.empty(), new byte[1]));
      await(node::isReady);
    }

    assertThat(starts).containsExactly("x", "xx");
    assertThat(delivered)
        .extracting(Packet::type)
        .containsExactly("init", "init_ok", "init", "init_ok", "old request");
  }

  /**
   * The node sends requests to itself, always with the same id. Each step is a restart or a message
   * type.
   */
  @ParameterizedTest
  @CsvSource({
    "read read_ok read_ok, 2, false",
    "read restart read_ok, 0, false",
    "read restart read_ok read read_ok, 1, false",
    "read read_ok restart read read_ok, 2, false",
    "read restart read read_ok read_ok, 0, false",
    "write restart read write_ok read_ok, 1, false",
    "write restart read read_ok, 1, false",
    "read restart read read_ok read read_ok, 1, true",
    "read read_ok restart read read_ok read_ok, 3, true"
  })
  @Tag("ci")
  void a_reply_that_may_be_for_a_former_process_is_dropped_or_marked(
      String steps, int replies, boolean isMarked) throws IOException {
    Router router = router();
    try (Node node = node(router)) {
      router.add(node);
      node.start();
      for (String step : steps.split(" ", -1)) {
        await(node::isReady);
        if (step.equals("restart")) {
          node.kill();
          node.start();
        } else {
          String field = step.endsWith("_ok") ? "in_reply_to" : "msg_id";
          router.send("n0", "n0", "n0", MessageBodies.of(step).put(field, 1));
          await(() -> router.links().bytesInFlight() == 0);
        }
      }
    }
    journal.close();

    assertThat(delivered)
        .filteredOn(packet -> packet.isReply() && packet.to().equals("n0"))
        .hasSize(replies);
    assertThat(Files.readString(folder.resolve("events.jsonl")).contains("ambiguous"))
        .isEqualTo(isMarked);
  }

  private Router router() {
    RunListener listener =
        new RunListener() {
          @Override
          public void delivered(Packet packet) {
            delivered.add(packet);
          }
        };
    return new Router(loop, journal, latency, 100, Map.of(), new SplittableRandom(1), listener);
  }

  private Node node(Router router) throws IOException {
    Node.LaunchSettings launch =
        new Node.LaunchSettings(
            List.of("sh", "-c", SCRIPT), folder, List.of(MessageBodies.of("init")), TIMEOUT_MILLIS);
    return new Node("n0", launch, new ErrorLog(folder.resolve("log"), line -> {}), loop, router);
  }

  private void send(int count, boolean isClientRequest) {
    for (int line = 1; line <= count; line++) {
      links.send(
          new Packet(
              line, "n0", "n1", "any", false, isClientRequest, OptionalLong.empty(), new byte[1]));
    }
  }

  private void await(BooleanSupplier condition) {
    assertThat(loop.await(condition, TIMEOUT_MILLIS)).isTrue();
  }
}
