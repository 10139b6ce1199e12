package dev.lockstep.testbed;

import dev.lockstep.common.internal.result.Strictness;
import dev.lockstep.history.internal.check.HistoryRequest;
import dev.lockstep.testbed.internal.JsonLines;
import dev.lockstep.tlc.SpecException;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The options of a {@link TestBed}, which documents them. They do not change during a run. */
final class Settings {

  static final String RAFT_WIRE = "raft-wire";

  /** A check of a history against a model. */
  @FunctionalInterface
  interface HistoryCheck {
    HistoryRequest.Builder request() throws SpecException;
  }

  /**
   * The options that a run needs, in a form that can be sent to a child JVM.
   *
   * @param header the lines with which the log of messages begins
   */
  record OfRun(
      List<String> nodes,
      int clients,
      List<String> header,
      boolean isRaft,
      boolean hasSpec,
      boolean hasMapping,
      Set<String> excluded,
      boolean hasOrderedLinks,
      boolean hasVirtualTime,
      Duration timeout,
      Duration hangLimit,
      Duration maxOutage,
      @Nullable HostSettings hosts)
      implements Serializable {}

  List<String> nodes = List.of("n1", "n2", "n3");
  int clients = 3;
  Optional<String> protocol = Optional.empty();
  Optional<Path> spec = Optional.empty();
  String module = "";
  Optional<Path> mapping = Optional.empty();
  final Map<String, Object> constants = new LinkedHashMap<>();
  Optional<HistoryCheck> history = Optional.empty();

  /** The {@code Design} or the {@code Drive} from which clients on hosts draw their calls. */
  @Nullable Object design;

  final Set<String> excluded = new HashSet<>();
  final Set<String> requested = new HashSet<>();
  final Set<String> knownSymptoms = new TreeSet<>();
  boolean hasOrderedLinks;
  Strictness strictness = Strictness.DEFAULT;
  boolean hasVirtualTime;
  Duration timeout = Duration.ofSeconds(1);
  Duration hangLimit = Duration.ofSeconds(30);
  Duration maxOutage = Duration.ofSeconds(3);
  @Nullable HostSettings hosts;

  boolean checksMessages() {
    return protocol.isPresent() || spec.isPresent();
  }

  OfRun ofRun() {
    Set<String> omitted = new HashSet<>(hosts == null ? List.of() : HostFaults.ON_REQUEST);
    omitted.removeAll(requested);
    omitted.addAll(excluded);
    return new OfRun(
        nodes,
        clients,
        header(),
        isRaft(),
        checksMessages(),
        mapping.isPresent(),
        omitted,
        hasOrderedLinks,
        hasVirtualTime,
        timeout,
        hangLimit,
        maxOutage,
        hosts);
  }

  private List<String> header() {
    if (!checksMessages() || mapping.isPresent()) {
      return List.of();
    }
    Map<String, Object> values = new LinkedHashMap<>();
    if (isRaft()) {
      values.put("Server", nodes);
    }
    values.putAll(constants);
    Map<String, Object> header = new LinkedHashMap<>();
    header.put("lockstep-trace", 1);
    header.put("spec", module);
    header.put("constants", values);
    return List.of(JsonLines.text(header));
  }

  private boolean isRaft() {
    return protocol.equals(Optional.of(RAFT_WIRE));
  }
}
