package example;

import java.util.*;

class Handoff {
  private final Set<String> holders = new HashSet<>();
  private final SequencedSet<String> waiting = new LinkedHashSet<>();

  boolean request(String client) {
    if (holders.contains(client) || !waiting.add(client)) return false;
    handOver();
    return true;
  }

  boolean release(String client) {
    if (!holders.remove(client)) return false;
    handOver();
    return true;
  }

  boolean cancel(String client) {
    return waiting.remove(client);
  }

  private void handOver() {
    if (holders.isEmpty() && !waiting.isEmpty()) holders.add(waiting.removeFirst());
  }
}
