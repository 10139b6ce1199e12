package dev.lockstep.testbed;

import dev.lockstep.history.internal.check.HistoryRequest;
import dev.lockstep.tlc.SpecException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The options of a {@link TestBed}, which documents them. They do not change during a run. */
final class Settings {

  static final String RAFT_WIRE = "raft-wire";

  /** A check of a history against a model. */
  @FunctionalInterface
  interface HistoryCheck {
    HistoryRequest.Builder request() throws SpecException;
  }

  List<String> nodes = List.of("n1", "n2", "n3");
  int clients = 3;
  Optional<String> protocol = Optional.empty();
  Optional<Path> spec = Optional.empty();
  String module = "";
  Optional<Path> mapping = Optional.empty();
  final Map<String, Object> constants = new LinkedHashMap<>();
  Optional<HistoryCheck> history = Optional.empty();
  final Set<String> excluded = new HashSet<>();
  boolean hasOrderedLinks;
  boolean isStrict;
  Duration timeout = Duration.ofSeconds(1);
  Duration hangLimit = Duration.ofSeconds(30);
  Duration maxOutage = Duration.ofSeconds(3);

  boolean checksMessages() {
    return protocol.isPresent() || spec.isPresent();
  }

  boolean isRaft() {
    return protocol.equals(Optional.of(RAFT_WIRE));
  }
}
