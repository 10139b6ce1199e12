package dev.lockstep.conformance.durable.saga;

import dev.lockstep.conformance.Binding;
import dev.lockstep.durable.saga.Message;
import dev.lockstep.mutants.Mutant;
import dev.lockstep.mutants.MutantSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The mutants of the Java implementation of sagas, with one deliberate fault each.
 *
 * @hidden only kept for compatibility
 */
public final class SagaMutants implements MutantSet<Message> {

  @Override
  public Binding<Message> binding() {
    return new SagaBinding();
  }

  @Override
  public List<Mutant<Message>> mutants() {
    return Stream.concat(OrchestratorMutants.all().stream(), ServiceMutants.all().stream())
        .toList();
  }
}
