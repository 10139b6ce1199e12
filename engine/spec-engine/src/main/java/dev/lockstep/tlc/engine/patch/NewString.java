package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.checking.StringTable;

/** Enforces {@link StringTable#withoutAdditions}. */
@Only17
final class NewString {

  private NewString() {}

  @Before("util.InternTable.create")
  static void checkAddition() {
    StringTable.checkAddition();
  }
}
