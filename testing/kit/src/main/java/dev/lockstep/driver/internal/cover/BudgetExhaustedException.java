package dev.lockstep.driver.internal.cover;

/** Thrown when a budget runs out. */
final class BudgetExhaustedException extends Exception {
  private static final long serialVersionUID = 1L;

  BudgetExhaustedException(String which) {
    super(which);
  }
}
