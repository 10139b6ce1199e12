package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.exhaustive.TlcStateFinder;
import java.io.IOException;
import java.nio.file.Path;
import java.rmi.NotBoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tlc2.tool.TLCState;
import tlc2.tool.distributed.TLCApp;
import tlc2.tool.distributed.TLCServer;
import tlc2.tool.distributed.fp.FPSetRMI;
import tlc2.tool.distributed.fp.IFPSetManager;
import tlc2.tool.distributed.fp.NonDistributedFPSetManager;
import tlc2.tool.impl.FastTool;
import tlc2.util.BitVector;
import tlc2.util.BufferedRandomAccessFile;
import tlc2.util.LongVec;

/**
 * TLC's distributed server, embedded in this process. The server maintains the queue, the
 * fingerprints and the trace, and hands out states to workers. TLC's methods {@code main} and
 * {@code modelCheck} are never called, because they start TLC's mailer and listen on all network
 * interfaces.
 */
@SuppressWarnings("serial") // Instances never leave this JVM.
abstract class EmbeddedTlcServer extends TLCServer {

  /** The value that TLC's trace file stores as the predecessor of an initial state. */
  private static final long NO_PREDECESSOR = 1;

  /**
   * The number of initial states to add in one batch. Each batch may require a message to every
   * fingerprint set.
   */
  private static final int BATCH_SIZE = 1024;

  private final FastTool tool;
  private final StateFingerprinter fingerprinter;
  private final Path traceFile;
  private final List<TLCState> initial = new ArrayList<>();
  private LongVec initialFingerprints = new LongVec();

  private EmbeddedTlcServer(TLCApp app, StateFingerprinter fingerprinter)
      throws IOException, NotBoundException {
    super(app);
    this.tool = (FastTool) app.tool;
    this.fingerprinter = fingerprinter;
    this.traceFile = Path.of(app.getMetadir(), app.getFileName() + ".st");
  }

  static EmbeddedTlcServer of(
      FastTool tool, StateFingerprinter fingerprinter, Path directory, FPSetRMI fingerprints)
      throws IOException {
    try {
      // Every constructor of TLCApp would load the spec a second time, into the same static fields.
      TLCApp app = TlcInternals.allocate(TLCApp.class);
      app.tool = tool;
      TlcInternals.set(TLCApp.class, "metadir", app, directory.toString());
      // TLC's constructor calls this method before any field of a subclass is initialized, so an
      // anonymous class captures the set.
      return new EmbeddedTlcServer(app, fingerprinter) {
        @Override
        protected IFPSetManager getFPSetManagerImpl(TLCApp work, String folder, int sets)
            throws IOException {
          return new NonDistributedFPSetManager(fingerprints, "server", trace);
        }
      };
    } catch (NotBoundException e) {
      throw new IllegalStateException("TLC's server cannot be made", e);
    }
  }

  /**
   * Buffers an initial state, which is added at the latest by {@link #flush}. This method must be
   * called before any worker is registered.
   */
  void addInitialState(TLCState state) throws IOException {
    WorkerState<TLCState> identified = fingerprinter.identify(state);
    initialFingerprints.addElement(identified.fingerPrint());
    initial.add(identified.state);
    if (initial.size() == BATCH_SIZE) {
      flush();
    }
  }

  /** Adds the buffered initial states to the fingerprint set, the trace and the queue. */
  void flush() throws IOException {
    BitVector unseen = fpSetManager.putBlock(new LongVec[] {initialFingerprints})[0];
    for (int i = 0; i < initial.size(); i++) {
      if (unseen.get(i)) {
        initial.get(i).uid = trace.writeState(initialFingerprints.elementAt(i));
        stateQueue.enqueue(initial.get(i));
      }
    }
    initial.clear();
    initialFingerprints = new LongVec();
  }

  /**
   * Returns whether one of the server's threads has terminated with an exception, even if TLC did
   * not report it.
   */
  synchronized boolean hasFailed() {
    return Boolean.TRUE.equals(TlcInternals.get(TLCServer.class, "keepCallStack", this));
  }

  /** Closes the files. All threads must have stopped. */
  void closeFiles() throws IOException {
    ((FPSetRMI) TlcInternals.get(NonDistributedFPSetManager.class, "fpSet", fpSetManager)).close();
    trace.close();
  }

  /**
   * Reconstructs the run to a state. This method must be called after {@link #closeFiles}. The
   * result is empty if replaying the trace does not reach the state, which can happen under a view.
   */
  List<TLCState> runTo(TLCState state) throws IOException {
    List<Long> fingerprints = new ArrayList<>();
    try (BufferedRandomAccessFile file = new BufferedRandomAccessFile(traceFile.toString(), "r")) {
      long position = state.uid;
      while (position != NO_PREDECESSOR) {
        file.seek(position);
        position = file.readLongNat();
        fingerprints.add(file.readLong());
      }
    }
    List<TLCState> run = new ArrayList<>();
    for (long fingerprint : fingerprints.reversed()) {
      Optional<TLCState> found =
          run.isEmpty() ? initialState(fingerprint) : successor(run.getLast(), fingerprint);
      if (found.isEmpty()) {
        return List.of();
      }
      run.add(found.get());
    }
    return run;
  }

  private Optional<TLCState> initialState(long fingerprint) {
    return TlcStateFinder.findInitial(
            tool, state -> tool.isInModel(state) && hasFingerprint(state, fingerprint))
        .map(found -> found.state);
  }

  private Optional<TLCState> successor(TLCState from, long fingerprint) {
    Optional<TLCState> found =
        StepChecker.findSuccessor(
            tool,
            from,
            to ->
                tool.isInModel(to)
                    && tool.isInActions(from, to)
                    && hasFingerprint(to, fingerprint));
    found.ifPresent(to -> TlcInternals.call(TlcInternals.setPredecessorMethod(), to, from));
    return found;
  }

  private boolean hasFingerprint(TLCState state, long fingerprint) {
    // A counterexample shows normalised states, whichever fingerprints the check uses.
    state.deepNormalize();
    return fingerprinter.identify(state).fingerPrint() == fingerprint;
  }
}
