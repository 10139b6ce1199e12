package dev.lockstep.conformance.durable.execution;

import dev.lockstep.conformance.Binding;
import dev.lockstep.durable.execution.Message;
import dev.lockstep.mutants.Mutant;
import dev.lockstep.mutants.MutantSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The mutants of the Java implementation of durable executions, with one deliberate fault each.
 *
 * @hidden only kept for compatibility
 */
public final class DurableExecutionMutants implements MutantSet<Message> {

  @Override
  public Binding<Message> binding() {
    return new DurableExecutionBinding();
  }

  @Override
  public List<Mutant<Message>> mutants() {
    return Stream.concat(
            ExecutionStoreMutants.all().stream(), ExecutionWorkerMutants.all().stream())
        .toList();
  }
}
