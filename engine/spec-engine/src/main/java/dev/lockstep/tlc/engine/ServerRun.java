package dev.lockstep.tlc.engine;

import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.distributed.DistributedCheck;
import java.nio.file.Path;

/**
 * The entry point of a {@link DistributedCheck}.
 *
 * @hidden only kept for compatibility
 */
public final class ServerRun extends DistributedCheck {

  private ServerRun(
      SpecSource source,
      Path directory,
      long fingerprintBytes,
      Search.Distributed plan,
      Engine engine)
      throws SpecException {
    super(source, directory, fingerprintBytes, plan, engine);
  }

  /** Loads the model, and rejects it if it uses a feature that the workers would not check. */
  public static ModelChecker.Run load(
      SpecSource source, Path directory, int workers, long fingerprintBytes, Search search)
      throws SpecException {
    return load(source, directory, workers, fingerprintBytes, search, Engine.TLC);
  }

  /** Loads the model for workers that use an engine's evaluator. */
  public static ModelChecker.Run load(
      SpecSource source,
      Path directory,
      int workers,
      long fingerprintBytes,
      Search search,
      Engine engine)
      throws SpecException {
    return new ServerRun(source, directory, fingerprintBytes, (Search.Distributed) search, engine);
  }
}
