package dev.lockstep.formats.internal;

import dev.lockstep.trace.TraceException;
import java.util.Optional;

/** Lines or records, one at a time. None is read before it is asked for, which may mean waiting. */
interface Source<T> {

  /** Returns the next one, or nothing at the end of the log. */
  Optional<T> next() throws TraceException;
}
