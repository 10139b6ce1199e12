package dev.lockstep.conformance.internal;

import dev.lockstep.simulation.ProtocolCode;
import dev.lockstep.simulation.Subject;
import dev.lockstep.simulation.SubjectFactory;

/**
 * Makes the subjects of a {@link ProtocolCode}, for the factories whose classes are public.
 *
 * @param <M> the messages
 */
public abstract class ForwardingFactory<M> implements SubjectFactory {

  private final ProtocolCode<M> code;

  protected ForwardingFactory(ProtocolCode<M> code) {
    this.code = code;
  }

  @Override
  public String protocol() {
    return code.protocol();
  }

  @Override
  @SuppressWarnings("unchecked") // the messages of a protocol are those of its subjects
  public Subject<M> subject(int size) {
    return (Subject<M>) code.subject(size);
  }
}
