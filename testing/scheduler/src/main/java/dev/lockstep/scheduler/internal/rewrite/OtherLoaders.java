package dev.lockstep.scheduler.internal.rewrite;

import dev.lockstep.scheduler.internal.agent.JdkAgent;
import dev.lockstep.scheduler.internal.runtime.Hooks;
import dev.lockstep.scheduler.internal.runtime.Scheduler;
import java.lang.instrument.ClassFileTransformer;
import java.net.URL;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives scheduling points to the classes that the program's own loaders read from jars and folders.
 * A generated class gets none, and the agent only connects its monitors.
 */
final class OtherLoaders implements ClassFileTransformer {
  private final Predicate<ClassLoader> isOwn;
  private final BooleanSupplier fineGrained;

  /** Each run may create its loader again, but the class must keep its sites. */
  private final Map<Key, byte[]> rewritten = new HashMap<>();

  private record Key(ByteBuffer original, boolean fineGrained) {}

  /** The predicate accepts the loaders of the scheduler. */
  OtherLoaders(Predicate<ClassLoader> isOwn, BooleanSupplier fineGrained) {
    this.isOwn = isOwn;
    this.fineGrained = fineGrained;
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      ProtectionDomain domain,
      byte[] bytes) {
    if (loader == null
        || loader.getClass().getName().startsWith("jdk.")
        || isOwn.test(loader)
        || name == null
        || redefined != null
        || !Hooks.isSimulated()) {
      return null;
    }
    Hooks.leave();
    try {
      URL file = ClassPolicy.isShared(name) ? null : loader.getResource(name + ".class");
      if (file == null || !file.getProtocol().matches("file|jar") || !JdkAgent.seesHooks(loader)) {
        return null;
      }
      return rewritten.computeIfAbsent(
          new Key(ByteBuffer.wrap(bytes), fineGrained.getAsBoolean()),
          key ->
              ProgramRewriter.rewrite(
                  bytes,
                  new ClassHierarchy(loader::getResource),
                  true,
                  key.fineGrained(),
                  false,
                  _ -> {}));
    } catch (RuntimeException e) {
      // The JVM would ignore the exception.
      Scheduler.reportEscape(ClassDefinitions.failure(name, e));
      return null;
    } finally {
      Hooks.reenter();
    }
  }
}
