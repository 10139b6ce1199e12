/**
 * Tests a driver with threads. {@code Race} draws scenarios from a spec, {@code ScheduleSearch}
 * runs each under the scheduler, and {@code ScenarioTask} makes the calls in the scheduler's JVM.
 */
@NullMarked
package dev.lockstep.race.internal;

import org.jspecify.annotations.NullMarked;
