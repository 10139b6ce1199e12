package dev.lockstep.cluster.internal.protocol;

import dev.lockstep.common.internal.result.Diagnostic;

/** The warnings about a cluster run, besides those of its history check and its validation. */
public enum ClusterWarning implements Diagnostic.Code {
  /** The run had few successes, faults or elections. */
  EXERCISED_LITTLE,
  /** No fault killed a node. */
  NO_KILL,
  /** A message to a client answers none of its requests. */
  STRAY_REPLY,
  /** The replies satisfy the workload, but are suspicious or leave a part of it untested. */
  WORKLOAD,
  /** Isolation levels were given for a workload without transactions. */
  UNUSED_LEVELS
}
