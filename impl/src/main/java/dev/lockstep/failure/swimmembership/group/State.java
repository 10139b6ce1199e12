package dev.lockstep.failure.swimmembership.group;

import dev.lockstep.core.NodeId;
import dev.lockstep.failure.swimmembership.Rumour;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a {@link Member}. Immutable.
 *
 * @param up whether it runs
 * @param list what it believes of each member that it knows, itself included
 * @param omitted of whom it does not gossip at present
 * @param number that of its last probe or join
 * @param probe the probe that it has open, if any
 */
public record State(
    boolean up, Map<NodeId, Rumour> list, Set<NodeId> omitted, int number, Set<OpenProbe> probe) {

  /** Copies the collections, and refuses more than one probe. */
  public State {
    if (probe.size() > 1) {
      throw new IllegalArgumentException("a member has at most one open probe, not " + probe);
    }
    list = Collections.unmodifiableSortedMap(new TreeMap<>(list));
    omitted = Collections.unmodifiableSortedSet(new TreeSet<>(omitted));
    probe =
        probe.isEmpty() ? Collections.emptySet() : Collections.singleton(probe.iterator().next());
  }

  /** Returns what it believes of a member, or nothing of a stranger. */
  public Optional<Rumour> entry(NodeId member) {
    return Optional.ofNullable(list.get(member));
  }

  State withEntry(NodeId member, Rumour rumour) {
    Map<NodeId, Rumour> changed = new TreeMap<>(list);
    changed.put(member, rumour);
    return withList(changed);
  }

  State withList(Map<NodeId, Rumour> other) {
    return new State(up, other, omitted, number, probe);
  }

  State withOmitted(Set<NodeId> other) {
    return new State(up, list, other, number, probe);
  }

  State withNumber(int other) {
    return new State(up, list, omitted, other, probe);
  }

  State withProbe(OpenProbe open) {
    return new State(up, list, omitted, number, Collections.singleton(open));
  }

  State withoutProbe() {
    return new State(up, list, omitted, number, Collections.emptySet());
  }
}
