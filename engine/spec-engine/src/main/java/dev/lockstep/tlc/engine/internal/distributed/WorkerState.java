package dev.lockstep.tlc.engine.internal.distributed;

import java.util.Set;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import util.UniqueString;

/**
 * A state of either engine, in the form that TLC's worker accepts. That worker uses only the
 * fingerprint and the {@link #uid} of a state.
 *
 * @param <S> the engine's type of states
 */
@SuppressWarnings("serial") // Instances never leave this JVM.
final class WorkerState<S> extends TLCState {

  final S state;

  /** The mask of the variables in which the state may differ from its predecessor. */
  final long changes;

  /** The position of the state among the successors of its block. */
  int ordinal;

  private final long fingerprint;

  WorkerState(S state, long fingerprint, long changes) {
    this.state = state;
    this.fingerprint = fingerprint;
    this.changes = changes;
  }

  WorkerState(S state, long fingerprint) {
    this(state, fingerprint, /* changes= */ -1);
  }

  @Override
  public long fingerPrint() {
    return fingerprint;
  }

  @Override
  public String toString() {
    return "the state with the fingerprint " + fingerprint;
  }

  @Override
  public String toString(TLCState last) {
    return toString();
  }

  private static UnsupportedOperationException unused() {
    return new UnsupportedOperationException("a worker of TLC does not look into a state");
  }

  @Override
  public TLCState bind(UniqueString name, IValue value) {
    throw unused();
  }

  @Override
  public TLCState bind(SymbolNode name, IValue value) {
    throw unused();
  }

  @Override
  public TLCState unbind(UniqueString name) {
    throw unused();
  }

  @Override
  public IValue lookup(UniqueString name) {
    throw unused();
  }

  @Override
  public boolean containsKey(UniqueString name) {
    throw unused();
  }

  @Override
  public TLCState copy() {
    throw unused();
  }

  @Override
  public TLCState deepCopy() {
    throw unused();
  }

  @Override
  public StateVec addToVec(StateVec states) {
    throw unused();
  }

  @Override
  public void deepNormalize() {
    throw unused();
  }

  @Override
  public boolean allAssigned() {
    throw unused();
  }

  @Override
  public Set<OpDeclNode> getUnassigned() {
    throw unused();
  }

  @Override
  public TLCState createEmpty() {
    throw unused();
  }
}
