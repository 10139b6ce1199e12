package dev.lockstep.driver.internal;

import java.lang.reflect.Member;

/** Explains how to give Lockstep access to a member of a class in a named module. */
public final class ClosedPackages {

  private ClosedPackages() {}

  /** Returns a sentence that names the package to open for a member. */
  public static String advice(Member member) {
    Class<?> owner = member.getDeclaringClass();
    Module lockstep = ClosedPackages.class.getModule();
    return "its package %2$s is not open to Lockstep; run Java with --add-opens %1$s/%2$s=%3$s"
        .formatted(
            owner.getModule().getName(),
            owner.getPackageName(),
            lockstep.isNamed() ? lockstep.getName() : "ALL-UNNAMED");
  }
}
