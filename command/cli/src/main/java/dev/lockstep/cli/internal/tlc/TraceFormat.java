package dev.lockstep.cli.internal.tlc;

/** The formats of {@code -dumpTrace}. The first two are also those of {@code -loadTrace}. */
enum TraceFormat {
  JSON,
  TLC,
  TLA,
  TLCPLAIN,
  TLCACTION,
  DOT
}
