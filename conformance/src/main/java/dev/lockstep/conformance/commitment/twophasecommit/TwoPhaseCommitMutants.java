package dev.lockstep.conformance.commitment.twophasecommit;

import dev.lockstep.commitment.twophasecommit.Message;
import dev.lockstep.conformance.Binding;
import dev.lockstep.mutants.Mutant;
import dev.lockstep.mutants.MutantSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The mutants of two-phase commit, each with one deliberate fault. The coordinator's mutants come
 * first, followed by the participant's.
 *
 * @hidden only kept for compatibility
 */
public final class TwoPhaseCommitMutants implements MutantSet<Message> {

  @Override
  public Binding<Message> binding() {
    return new TwoPhaseCommitBinding();
  }

  @Override
  public List<Mutant<Message>> mutants() {
    return Stream.concat(CoordinatorMutants.all().stream(), ParticipantMutants.all().stream())
        .toList();
  }
}
