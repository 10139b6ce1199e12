package dev.lockstep.search.internal;

/** Implemented by a schedule that has to know from where on all behaviours break an invariant. */
public interface ViolationListener {

  /** Reports that every behaviour breaks an invariant or a property within this many events. */
  void allViolatedAfter(long events);
}
