package dev.lockstep.tlc.engine.internal.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** For each feature that was met, how often, and a short way to it. For one thread at a time. */
final class Corpus {

  private static final int MAX_FEATURES = 1 << 13;

  private static final class Entry {
    Prefix prefix;
    long uses;

    Entry(Prefix prefix) {
      this.prefix = prefix;
    }
  }

  private final Map<Long, Entry> byFeature = new HashMap<>();
  private final List<Entry> entries = new ArrayList<>();
  private final RandomGenerator random;

  Corpus(RandomGenerator random) {
    this.random = random;
  }

  void add(SwarmBehaviour behaviour) {
    for (SwarmBehaviour.Visit visit : behaviour.visits()) {
      Entry entry = byFeature.get(visit.feature());
      if (entry != null) {
        entry.uses++;
        if (visit.moves() <= entry.prefix.moves().size()) {
          entry.prefix = behaviour.prefix(visit);
        }
      } else if (entries.size() < MAX_FEATURES) {
        entry = new Entry(behaviour.prefix(visit));
        entries.add(entry);
        byFeature.put(visit.feature(), entry);
      }
    }
  }

  /** Returns from where another behaviour goes on; nothing for an initial state. */
  Optional<Prefix> draw() {
    if (entries.isEmpty() || random.nextInt(8) == 0) {
      return Optional.empty();
    }
    Entry rarest = entries.get(random.nextInt(entries.size()));
    for (int i = 0; i < 8; i++) {
      Entry other = entries.get(random.nextInt(entries.size()));
      rarest = other.uses < rarest.uses ? other : rarest;
    }
    rarest.uses++;
    return Optional.of(rarest.prefix);
  }
}
