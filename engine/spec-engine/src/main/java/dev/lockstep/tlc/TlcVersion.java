package dev.lockstep.tlc;

/**
 * Reports the version of the TLC that is {@linkplain Tlc#current in use}.
 *
 * @hidden only kept for compatibility
 */
public final class TlcVersion {

  private static final String PREFIX = "Version ";

  private TlcVersion() {}

  /** Returns the version in TLC's own words, for example {@code 2.18 of 20 March 2023}. */
  public static String text() {
    try {
      String version = String.valueOf(version(new TlcClassLoader()));
      return version.startsWith(PREFIX) ? version.substring(PREFIX.length()) : version;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("TLC is not on the class path", e);
    }
  }

  private static Object version(ClassLoader loader) throws ReflectiveOperationException {
    try {
      return loader.loadClass("tlc2.TLCGlobals").getField("versionOfTLC").get(null);
    } catch (NoSuchFieldException later) {
      return loader.loadClass("tlc2.TLCGlobals$Version").getMethod("get").invoke(null);
    }
  }
}
