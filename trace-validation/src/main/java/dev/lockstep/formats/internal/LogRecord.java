package dev.lockstep.formats.internal;

/**
 * One record of a log: most often a line, but a line may have several, and a record several lines.
 *
 * @param line the line of the file on which it begins
 * @param json the text that it was read from, if that is JSON; otherwise empty
 */
public record LogRecord(int line, Json.Fields fields, String json) {}
