package example;

/** A lock in memory, for the threads of one process. It has two bugs. */
class LocalLock implements Lock {
  String holder = "";
  byte token;

  @Override
  public Integer acquire(String client) {
    if (!holder.isEmpty()) {
      return null;
    }
    holder = client;
    return (int) ++token;
  }

  @Override
  public synchronized boolean release(String client) {
    if (!holder.equals(client)) {
      return false;
    }
    holder = "";
    return true;
  }

  @Override
  public synchronized int newest() {
    return token;
  }
}
