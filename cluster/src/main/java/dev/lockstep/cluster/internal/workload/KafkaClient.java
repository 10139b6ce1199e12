package dev.lockstep.cluster.internal.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cluster.internal.protocol.Bodies;
import dev.lockstep.cluster.internal.protocol.Workload;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A producer and consumer. It polls a few keys from their committed offsets, commits what it gets,
 * and now and then turns to other keys. At the end it polls all keys from their beginning.
 */
final class KafkaClient implements Workload.Client {

  private static final int KEYS_PER_POLL = 3;
  private static final int KEYS_PER_FINAL_POLL = 8;

  /** One empty poll does not mean that a log has ended. */
  private static final int EMPTY_FINAL_POLLS = 3;

  private final KeyPool keys;
  private final RandomGenerator random;
  private final Map<String, Long> positions = new TreeMap<>();
  private final Map<String, Long> uncommitted = new TreeMap<>();
  private int nextFinalKey;
  private int emptyPolls = EMPTY_FINAL_POLLS;
  private int finalPollsWithMessages;

  KafkaClient(KeyPool keys, RandomGenerator random) {
    this.keys = keys;
    this.random = random;
  }

  @Override
  public ObjectNode next() {
    if (!uncommitted.isEmpty()) {
      ObjectNode commit = withOffsets("commit_offsets", uncommitted);
      uncommitted.clear();
      return commit;
    }
    if (random.nextBoolean()) {
      return Bodies.of("send")
          .put("key", Integer.toString(keys.forWrite(random)))
          .put("msg", keys.newValue());
    }
    if (!positions.isEmpty() && random.nextInt(4) > 0) {
      return withOffsets("poll", positions);
    }
    assign(IntStream.generate(() -> keys.forRead(random)).limit(KEYS_PER_POLL));
    ObjectNode list = Bodies.of("list_committed_offsets");
    positions.keySet().forEach(list.putArray("keys")::add);
    return list;
  }

  @Override
  public void answered(ObjectNode request, ObjectNode reply) {
    String type = reply.path("type").asText();
    if (type.equals("list_committed_offsets_ok")) {
      JsonNode offsets = reply.path("offsets");
      positions.replaceAll(
          (key, position) ->
              KafkaReplies.isOffset(offsets.path(key)) ? offsets.path(key).longValue() : position);
    } else if (type.equals("poll_ok") && KafkaReplies.hasMessages(reply)) {
      for (Map.Entry<String, Long> position : positions.entrySet()) {
        for (JsonNode pair : reply.path("msgs").path(position.getKey())) {
          long offset = pair.path(0).longValue();
          if (offset >= position.getValue() && offset < Long.MAX_VALUE) {
            uncommitted.put(position.getKey(), offset);
            position.setValue(offset + 1);
          }
        }
      }
    }
  }

  @Override
  public Optional<ObjectNode> nextFinal() {
    // A node that invents messages must not keep the run going.
    boolean progress = !uncommitted.isEmpty() && ++finalPollsWithMessages <= keys.valueCount();
    uncommitted.clear();
    emptyPolls = progress ? 0 : emptyPolls + 1;
    if (emptyPolls >= EMPTY_FINAL_POLLS) {
      assign(IntStream.range(nextFinalKey, keys.count()).limit(KEYS_PER_FINAL_POLL));
      nextFinalKey += positions.size();
      emptyPolls = 0;
    }
    return positions.isEmpty() ? Optional.empty() : Optional.of(withOffsets("poll", positions));
  }

  private void assign(IntStream assigned) {
    positions.clear();
    assigned.forEach(key -> positions.put(Integer.toString(key), 0L));
  }

  private static ObjectNode withOffsets(String type, Map<String, Long> offsets) {
    ObjectNode request = Bodies.of(type);
    offsets.forEach(request.putObject("offsets")::put);
    return request;
  }
}
