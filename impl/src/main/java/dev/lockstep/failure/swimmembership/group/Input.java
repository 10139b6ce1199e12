package dev.lockstep.failure.swimmembership.group;

import dev.lockstep.core.NodeId;
import dev.lockstep.failure.swimmembership.Rumour;

/** What can happen to a {@link Member}. */
public sealed interface Input {

  /** It is time to probe a member. */
  record Probe(NodeId target) implements Input {}

  /** The probe with this number has no answer so far. */
  record AskOther(NodeId helper, int number) implements Input {}

  /** The time for the probe with this number is over. */
  record Suspect(int number) implements Input {}

  /** The time in which this suspicion could be refuted is over. */
  record Expire(NodeId member, Rumour suspicion) implements Input {}

  /** A member has been dead for so long that nobody talks of it. */
  record Forget(NodeId member) implements Input {}

  /** The next messages have no room for the rumour about a member. */
  record Omit(NodeId member) implements Input {}

  /** They have room for it again. */
  record Include(NodeId member) implements Input {}

  /** It is time to ping a stranger, or a member that is believed dead. */
  record Join(NodeId contact) implements Input {}

  /** The member leaves, and tells another one. */
  record Leave(NodeId told) implements Input {}

  /** The member fails. This is for whoever explores what can happen. */
  record Crash() implements Input {}

  /** It starts again, in a later incarnation than all before. */
  record Restart(long incarnation) implements Input {}

  /** A message has arrived. */
  record Received(Message message) implements Input {}
}
