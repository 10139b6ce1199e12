/**
 * Tests a driver on scenarios. {@code Race} draws scenarios with threads from a spec, {@code
 * ScheduleSearch} runs each under the scheduler, and {@code ScenarioTask} makes the calls in the
 * scheduler's JVM. {@code Walk} runs scenarios without threads in this JVM.
 */
@NullMarked
package dev.lockstep.race.internal;

import org.jspecify.annotations.NullMarked;
