package dev.lockstep.harness.internal;

/**
 * A compact index of the worlds (states of the cluster) that a comparison has reached. For each
 * world, the index stores the world's fingerprint, the key of the corresponding spec state, and the
 * step that led to the world. The worlds themselves are not kept; {@link DivergenceExplainer}
 * reconstructs them when needed.
 *
 * <p>Only one thread may add worlds, but any thread may read the index.
 */
final class WorldIndex {

  private static final int ROOT = -1;

  /** The symmetry classes of worlds. A class's number is also its index in {@link #keys}. */
  private final FingerprintTable classes = new FingerprintTable();

  private final ChunkedLongList keys = new ChunkedLongList();

  /** The hidden content of the first world of each class, up to the last one that has any. */
  private final ChunkedLongList hidden = new ChunkedLongList();

  private volatile int hiddenSize;

  /** The symmetry classes of spec states. Several worlds can map to the same state. */
  private final FingerprintTable states = new FingerprintTable();

  /** Under symmetry, the signature of the steps from the first world of each class. */
  private final ChunkedLongList signatures = new ChunkedLongList();

  /** The fingerprints of the further members of known classes that were sampled. */
  private final FingerprintTable members = new FingerprintTable();

  /**
   * For each world in order of discovery, its parent's number and the index of the step from it.
   */
  private final ChunkedLongList predecessors = new ChunkedLongList();

  private final int sampleRate;

  /** Creates an index that samples one in {@code sampleRate} worlds, or none if that is 0. */
  WorldIndex(int sampleRate) {
    this.sampleRate = sampleRate;
  }

  /** Returns the number of a class of worlds, or -1 if it is unknown. Any thread may call this. */
  int find(long ofClass) {
    return classes.find(ofClass);
  }

  /** Returns the key of the spec state that the first world of a class maps to. */
  long key(int ofClass) {
    return keys.get(ofClass);
  }

  /** Returns the hash of the hidden content of the first world of a class. */
  long hidden(int ofClass) {
    return ofClass < hiddenSize ? hidden.get(ofClass) : 0;
  }

  /**
   * Adds a world that is the first of its class.
   *
   * @return whether it is also the first world that maps to its spec state
   */
  boolean add(long ofClass, long content, long key, long stateClass) {
    if (content != 0) {
      while (hidden.size() < keys.size()) {
        hidden.add(0);
      }
      hidden.add(content);
      hiddenSize = hidden.size();
    }
    // Add the key first, so that it exists by the time another thread finds the class.
    keys.add(key);
    classes.add(ofClass);
    return states.add(stateClass);
  }

  /**
   * Records the signature of the next class. Classes are expanded in the order of their numbers.
   */
  void addSignature(long signature) {
    signatures.add(signature);
  }

  /** Returns the signature of a class that was expanded. */
  long signature(int ofClass) {
    return signatures.get(ofClass);
  }

  /** Returns whether a world is in the sample and has not been added. Any thread may call this. */
  boolean isNewSample(long exact) {
    return sampleRate > 0
        && Long.remainderUnsigned(exact, sampleRate) == 0
        && members.find(exact) < 0;
  }

  /** Adds a member of a known class if it is in the sample, and returns whether it was new. */
  boolean addIfSampled(long exact) {
    return isNewSample(exact) && members.add(exact);
  }

  /** Records how a world was reached, and returns the world's number. */
  int addReached(int parent, int step) {
    predecessors.add((long) parent << 32 | step);
    return predecessors.size() - 1;
  }

  /** Records the initial world, and returns its number. */
  int addRoot() {
    return addReached(ROOT, 0);
  }

  /** Returns the number of a world's parent, or a negative number for the initial world. */
  int parent(int number) {
    return (int) (predecessors.get(number) >> 32);
  }

  /** Returns the index of the step that led from a world's parent to the world. */
  int step(int number) {
    return (int) predecessors.get(number);
  }

  /** Returns the number of classes of worlds. */
  int size() {
    return classes.size();
  }

  /** Returns the number of classes of states. */
  int states() {
    return states.size();
  }

  /** Returns the memory use in bytes. */
  long bytes() {
    return classes.bytes()
        + keys.bytes()
        + hidden.bytes()
        + states.bytes()
        + members.bytes()
        + predecessors.bytes()
        + signatures.bytes();
  }
}
