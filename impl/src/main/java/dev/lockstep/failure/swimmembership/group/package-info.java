/**
 * SWIM for a whole group: member lists, joins and leaves, numbered probes, and gossip on their
 * messages. Each entry of a list follows the rules of the package above, which has one subject.
 *
 * <p><b>Reading order.</b> {@link dev.lockstep.failure.swimmembership.group.Message} and {@link
 * dev.lockstep.failure.swimmembership.group.State}, then {@link
 * dev.lockstep.failure.swimmembership.group.Member} beside {@code SwimGroup.tla}.
 */
@NullMarked
package dev.lockstep.failure.swimmembership.group;

import org.jspecify.annotations.NullMarked;
