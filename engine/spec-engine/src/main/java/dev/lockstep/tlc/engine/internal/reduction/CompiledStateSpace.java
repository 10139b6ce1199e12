package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.evaluator.internal.search.SampledState;
import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.search.StateExplorer;
import dev.lockstep.evaluator.internal.search.Successor;
import dev.lockstep.evaluator.internal.symmetry.LeastStateFinder;
import dev.lockstep.evaluator.internal.symmetry.PermutationGroup;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;

/** The state space of a model, evaluated by Lockstep's engine. It ignores temporal properties. */
final class CompiledStateSpace implements StateSpace<Value[]> {

  private static final long MEMORY_BYTES = 2 << 20;

  private final FastTool tool;
  private final ValueConverter values;
  private final List<SampledState> sample;
  private final Function<List<Value[]>, List<TLCState>> replay;
  private final PermutationGroup group;
  private final LeastStateFinder images;
  private final StateExplorer reduced;

  /**
   * An explorer without the invariants and the symmetry, which only a few of the generated states
   * need.
   */
  private final StateExplorer plain;

  CompiledStateSpace(
      FastTool tool,
      SearchModel model,
      ValueConverter values,
      List<SampledState> sample,
      Function<List<Value[]>, List<TLCState>> replay) {
    this.tool = tool;
    this.values = values;
    this.sample = sample;
    this.replay = replay;
    this.group = new PermutationGroup(model.permutations());
    this.images = new LeastStateFinder(group, model.variables(), MEMORY_BYTES);
    this.reduced = new StateExplorer(model);
    this.plain = new StateExplorer(model.withoutInvariantsAndSymmetry());
  }

  @Override
  public List<Step<Value[]>> initialStates(int limit) {
    return steps(plain.initialStates(limit), tool.getImpliedInitNames());
  }

  @Override
  public List<Step<Value[]>> steps(Value[] state) {
    return steps(plain.successors(state), tool.getImpliedActNames());
  }

  private static List<Step<Value[]>> steps(List<Successor> successors, String[] properties) {
    return successors.stream()
        .map(
            to ->
                new Step<>(
                    to.state(),
                    to.isInModel(),
                    name(properties, to.violatedProperty()),
                    new BitSet(0)))
        .toList();
  }

  private static @Nullable String name(String[] names, int index) {
    return index < 0 ? null : names[index];
  }

  @Override
  public BitSet stutteringLabels(Value[] state) {
    return new BitSet(0);
  }

  @Override
  public @Nullable String violatedInvariant(Value[] state) {
    return name(tool.getInvNames(), reduced.violatedInvariant(state));
  }

  @Override
  public boolean satisfiesConstraints(Value[] state) {
    return plain.satisfiesConstraints(state);
  }

  @Override
  public long identity(Value[] state) {
    return Value.sequence(state).hash();
  }

  @Override
  public long fingerprint(Value[] state) {
    return reduced.fingerprint(state);
  }

  @Override
  public long view(Value[] state) {
    return plain.fingerprint(state);
  }

  @Override
  public int permutations() {
    return group.order();
  }

  @Override
  public Value[] permuted(Value[] state, int permutation) {
    return images.permuted(state, permutation);
  }

  @Override
  public long size(Value[] state) {
    return Value.sequence(state).weight() / 4;
  }

  @Override
  public int stepCost() {
    return 1 + permutations() / (tool.getViewSpec() == null ? 120 : 6);
  }

  @Override
  public List<Value[]> searchSample() {
    return sample.stream().map(SampledState::state).toList();
  }

  @Override
  public TLCState toTlc(Value[] state) {
    return values.toTlc(state);
  }

  @Override
  public List<TLCState> confirmRun(List<Value[]> run) {
    return replay.apply(run);
  }
}
