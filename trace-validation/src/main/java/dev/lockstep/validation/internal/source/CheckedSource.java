package dev.lockstep.validation.internal.source;

import dev.lockstep.formats.internal.DerivedSource;
import dev.lockstep.formats.internal.LogErrors;
import dev.lockstep.mapping.internal.translation.EnumSpelling;
import dev.lockstep.observation.internal.SpecWithLatitude;
import dev.lockstep.observation.internal.values.DefinedPlaces;
import dev.lockstep.search.internal.calls.CallOrder;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.tlc.internal.definitions.Application;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.trace.internal.TraceSource;
import dev.lockstep.trace.internal.omission.ReportsOmissions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A source of events that checks that every logged place exists in the spec. It also records which
 * variables appear in the log, and whether any event gives the name of its action.
 */
public final class CheckedSource extends DerivedSource implements ReportsOmissions {

  private final Spec spec;
  private final EventLineIndex lines;
  private final SortedSet<String> observed = new TreeSet<>();
  private boolean hasNamedAction;
  private boolean hasTellingEvent;
  private long events;
  private final EnumSpelling enums;
  private final DefinedPlaces places;
  private Optional<CallOrder> calls = Optional.empty();
  private Optional<TraceException> readFailure = Optional.empty();

  public CheckedSource(TraceSource source, Spec spec, EventLineIndex lines) {
    super(source);
    this.lines = lines;
    this.spec = spec;
    this.enums = new EnumSpelling(source, spec);
    this.places = new DefinedPlaces(spec);
  }

  /** Returns the order of the calls in {@code logs}, and attaches it to the first of them. */
  public static CallOrder attachCallOrder(List<CheckedSource> logs) {
    CallOrder order =
        new CallOrder(
            logs,
            logs.getFirst().spec,
            () -> logs.stream().anyMatch(log -> log.readFailure.isPresent()));
    logs.getFirst().calls = Optional.of(order);
    return order;
  }

  @Override
  public <T> Optional<T> attachment(Class<T> type) {
    return type == CallOrder.class ? calls.map(type::cast) : source.attachment(type);
  }

  /** Checks the places of a header, and returns it with those of definitions resolved. */
  public TraceHeader check(TraceHeader header) throws TraceException {
    TraceHeader resolved = resolve(places, header, this);
    // Start values are assumed and not compared, so they do not count as observed.
    resolved.state().keySet().forEach(this::observe);
    return resolved;
  }

  /** Resolves the places of a header, and reports a wrong one as an error of its log. */
  public static TraceHeader resolve(DefinedPlaces places, TraceHeader header, TraceSource log)
      throws TraceException {
    try {
      header
          .start()
          .keySet()
          .forEach(place -> places.requireVariable(place.variable(), "a start value"));
      return header.withState(places.resolve(header.state()));
    } catch (IllegalArgumentException e) {
      throw LogErrors.at(log.name(), header.line(), String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<TraceEvent> nextEvent() throws TraceException {
    Activity.enter(Activity.READING);
    Optional<TraceEvent> next = read();
    Activity.enter("an event was validated");
    if (next.isPresent()) {
      TraceEvent event = resolve(places, enums.apply(next.get()), this);
      next = Optional.of(event);
      if (!event.state().isEmpty()) {
        event.state().keySet().forEach(this::observe);
      }
      if (!event.claims().isEmpty()) {
        event.claims().forEach(claim -> observe(claim.place()));
      }
      if (!event.delta().isEmpty()) {
        observed.addAll(event.delta().keySet());
      }
      lines.add(event);
      events++;
      hasNamedAction |= !event.steps().calls().isEmpty();
      hasTellingEvent = hasTellingEvent || isTelling(event);
    }
    return spec instanceof SpecWithLatitude wider ? next.map(wider::withAmounts) : next;
  }

  private static boolean isTelling(TraceEvent event) {
    Steps.Stuttering stuttering = event.steps().stuttering();
    return !event.state().isEmpty()
        || !event.claims().isEmpty()
        || !event.delta().isEmpty()
        || (!event.steps().calls().isEmpty()
            && !event.steps().isNoStep()
            && stuttering != Steps.Stuttering.MAYBE);
  }

  /** Returns whether any event shows a value, or names a step that it has taken. */
  public boolean hasTellingEvent() {
    return hasTellingEvent;
  }

  private Optional<TraceEvent> read() throws TraceException {
    try {
      return readFailure.isPresent() ? Optional.empty() : source.nextEvent();
    } catch (TraceException e) {
      if (!e.isInconclusive()) {
        throw e;
      }
      readFailure = Optional.of(e);
      return Optional.empty();
    }
  }

  /** Returns whether the log cannot be read beyond this number of events. */
  boolean breaksOffAfter(long count) {
    return readFailure.isPresent() && count == events;
  }

  /** Returns the error that ended the reading of the run before its last line, if any. */
  public Optional<TraceException> readFailure() {
    return readFailure;
  }

  /** Resolves the places of an event, and reports a wrong one as an error of its log. */
  public static TraceEvent resolve(DefinedPlaces places, TraceEvent event, TraceSource log)
      throws TraceException {
    try {
      return places.resolve(event);
    } catch (IllegalArgumentException e) {
      throw LogErrors.at(log.name(), event.line(), String.valueOf(e.getMessage()));
    }
  }

  private void observe(Place place) {
    observed.add(Application.nameIn(place.variable()));
  }

  /** Returns the variables and definitions that were observed. */
  public SortedSet<String> observed() {
    return observed;
  }

  /** Returns whether any event named its action. */
  public boolean hasNamedAction() {
    return hasNamedAction;
  }

  @Override
  public SortedMap<String, Long> notModelled() {
    return source.notModelled();
  }

  @Override
  public long linesOfText() {
    return source.linesOfText();
  }

  @Override
  public long notSelected() {
    return source.notSelected();
  }

  @Override
  public long reportedOmissions(String name) {
    return ReportsOmissions.of(source, name);
  }

  @Override
  public List<String> warnings() {
    return source.warnings();
  }

  /**
   * Reads on until an event names its action. If none does, returns the source's explanation for
   * that.
   */
  public Optional<String> whyAllNameless() throws TraceException {
    while (source.whyNameless().isPresent()) {
      if (read().isEmpty()) {
        return source.whyNameless();
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
