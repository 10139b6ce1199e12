package dev.lockstep.failure.swimmembership.group;

import dev.lockstep.core.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What all members of a group are set up with. Immutable.
 *
 * @param members those for which {@link Member#localInputs} offers inputs. Others can join, too
 * @param founders those that know each other from the start
 * @param helpers how many members are asked for help before a suspicion
 * @param numbers after how many probes their numbers repeat; no message may be in flight so long
 * @param leap how many later incarnations {@link Member#localInputs} offers for a restart
 */
public record Config(
    Set<NodeId> members, Set<NodeId> founders, int helpers, int numbers, int leap) {

  /** Copies the sets, and refuses founders that are no members and counts below 1. */
  public Config {
    members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    founders = Collections.unmodifiableSortedSet(new TreeSet<>(founders));
    if (!members.containsAll(founders)) {
      throw new IllegalArgumentException("the founders " + founders + " must be among " + members);
    }
    if (helpers < 1 || numbers < 1 || leap < 1) {
      throw new IllegalArgumentException(
          "helpers, numbers and leap must be 1 or more, not " + List.of(helpers, numbers, leap));
    }
  }
}
