package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.checking.StringTable;
import dev.lockstep.tlc.engine.internal.distributed.PeerConnection.Kind;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.ProtocolException;
import java.net.URI;
import java.rmi.RemoteException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateVec;
import tlc2.tool.WorkerException;
import tlc2.tool.distributed.NextStateResult;
import tlc2.tool.distributed.TLCWorkerRMI;
import tlc2.tool.distributed.fp.IFPSetManager;
import tlc2.util.BitVector;
import tlc2.util.LongVec;

/**
 * In a distributed check, the object through which TLC's server calls one thread of a remote
 * worker. Each instance is used by only one thread of the server.
 */
final class RemoteWorker implements TLCWorkerRMI {

  /** A state from which a worker found a faulty step, and the worker's message about it. */
  record FailureReport(TLCState state, String message) {}

  /**
   * The totals of all workers. A block of states is counted only when its whole response has
   * arrived, so a block that is handed out twice is counted once.
   */
  static final class Totals {
    final LongAdder generated = new LongAdder();
    final LongAdder explored = new LongAdder();
    final AtomicInteger depth = new AtomicInteger();
    final AtomicReference<@Nullable FailureReport> failureReport = new AtomicReference<>();

    /** The reason why the first worker thread fell back to TLC's evaluator. */
    final AtomicReference<@Nullable String> fallback = new AtomicReference<>();

    /** The first difference between the results of the two engines. */
    final AtomicReference<@Nullable String> disagreement = new AtomicReference<>();
  }

  private final PeerConnection connection;
  private final IFPSetManager fingerprints;
  private final StateFingerprinter fingerprinter;
  private final Totals totals;
  private final TlcStateCodec codec;
  private final Method setPredecessor = TlcInternals.setPredecessorMethod();

  /** The number of results that have contained a state. */
  private long results;

  RemoteWorker(
      LoadedSpec spec,
      PeerConnection connection,
      IFPSetManager fingerprints,
      StateFingerprinter fingerprinter,
      Totals totals) {
    this.connection = connection;
    this.fingerprints = fingerprints;
    this.fingerprinter = fingerprinter;
    this.totals = totals;
    this.codec = new TlcStateCodec(spec);
  }

  @Override
  public NextStateResult getNextStates(TLCState[] block) throws RemoteException, WorkerException {
    int depth = 0;
    for (TLCState state : block) {
      depth = Math.max(depth, state.getLevel());
    }
    totals.depth.accumulateAndGet(depth, Math::max);
    try {
      connection.send(Kind.STATES, out -> codec.write(Arrays.asList(block), out));
      while (true) {
        PeerConnection.Message message = connection.receive();
        DataInputStream in = message.body();
        switch (message.kind()) {
          case UNSEEN -> respondWithUnseen(in);
          case STATES -> {
            return readResult(in, block);
          }
          case FALLBACK -> totals.fallback.compareAndSet(null, StringTable.read(in));
          case FOUND -> throw failure(readStateOf(block, in), StringTable.read(in));
          case DISAGREEMENT -> throw disagreement(StringTable.read(in));
          default -> throw PeerConnection.unexpected(message);
        }
      }
    } catch (TlcStateCodec.InfiniteValueException e) {
      throw failure(block[0], String.valueOf(e.getMessage()));
    } catch (IOException e) {
      connection.close();
      // Omit the cause. For some causes TLC would retry on this worker, whose cache would then drop
      // states as already seen.
      throw new RemoteException(PeerConnection.describeFailure(e));
    }
  }

  private WorkerException failure(TLCState state, String message) {
    totals.failureReport.compareAndSet(null, new FailureReport(state, message));
    return new WorkerException(message);
  }

  private WorkerException disagreement(String difference) {
    totals.disagreement.compareAndSet(null, difference);
    return new WorkerException(difference);
  }

  private void respondWithUnseen(DataInputStream in) throws IOException {
    LongVec asked = FingerprintCodec.read(in);
    BitVector unseen = fingerprints.containsBlock(new LongVec[] {asked})[0];
    connection.send(Kind.UNSEEN, out -> FingerprintCodec.writeUnseen(unseen, asked.size(), out));
  }

  private NextStateResult readResult(DataInputStream in, TLCState[] block)
      throws IOException, WorkerException {
    long millis = in.readLong();
    long generated = in.readLong();
    List<TLCState> successors = codec.read(in);
    TLCStateVec states = new TLCStateVec();
    LongVec successorFingerprints = new LongVec();
    for (TLCState state : successors) {
      successorFingerprints.addElement(in.readLong());
      TLCState predecessor = readStateOf(block, in);
      // TLC's server expects the predecessor's position in the trace here.
      state.uid = predecessor.uid;
      TlcInternals.call(setPredecessor, state, predecessor);
      states.addElement(state);
    }
    // The 1st, 2nd, 4th, ... result is a cross-check of the codecs and of the worker's
    // fingerprints.
    if (!successors.isEmpty()
        && Long.bitCount(++results) == 1
        && fingerprinter.identify(successors.getFirst()).fingerPrint()
            != successorFingerprints.elementAt(0)) {
      throw disagreement(
          "the worker at %s, which may run another build of Lockstep, has computed a wrong fingerprint"
              .formatted(connection.peerAddress()));
    }
    totals.generated.add(generated);
    totals.explored.add(block.length);
    return new NextStateResult(
        new TLCStateVec[] {states}, new LongVec[] {successorFingerprints}, millis, generated);
  }

  /** Reads an index, and returns the state of the block at that index. */
  private static TLCState readStateOf(TLCState[] block, DataInputStream in) throws IOException {
    int index = in.readInt();
    if (index < 0 || index >= block.length) {
      throw new ProtocolException("a response about a state that the worker was not given");
    }
    return block[index];
  }

  /**
   * Always returns true, because the loss of a worker is detected when states are sent to it. If
   * TLC's timer detected the loss first, the next block of states for this worker would never be
   * explored.
   */
  @Override
  public boolean isAlive() {
    return true;
  }

  @Override
  public void exit() {
    connection.close();
  }

  @Override
  public URI getURI() {
    return URI.create("lockstep:worker");
  }

  /** Returns -1, which means that the ratio is unknown. */
  @Override
  public double getCacheRateRatio() {
    return -1;
  }
}
