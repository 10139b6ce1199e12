package example;

/** A lock that gives each holder a larger fencing token. */
interface Lock {
  /** Returns the client's token, or null if the lock is taken. */
  Integer acquire(String client);

  /** Returns whether the client has held the lock. */
  boolean release(String client);

  /** Returns the latest token. */
  int newest();
}
