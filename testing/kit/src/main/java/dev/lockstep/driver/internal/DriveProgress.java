package dev.lockstep.driver.internal;

/**
 * The progress of a drive.
 *
 * @param what a description of the current phase
 * @param steps the number of steps that the code was asked to take
 * @param edges the number of edges taken
 * @param allEdges the total number of edges, or 0 if it is not known yet
 */
public record DriveProgress(String what, long steps, long edges, long allEdges) {}
