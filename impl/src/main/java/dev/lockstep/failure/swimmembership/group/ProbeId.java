package dev.lockstep.failure.swimmembership.group;

import dev.lockstep.core.NodeId;

/**
 * Says to which probe or join a message belongs.
 *
 * @param asker who wants an answer
 * @param target from whom
 * @param number the asker's count of its probes and joins
 */
public record ProbeId(NodeId asker, NodeId target, int number) {}
