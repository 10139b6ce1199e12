package dev.lockstep.design.internal;

import dev.lockstep.mapping.internal.translation.EnumSpelling;
import dev.lockstep.recorder.LogBuilder;
import dev.lockstep.recorder.TraceLog;
import dev.lockstep.recorder.internal.LogValues;
import java.io.Serializable;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The header of a design's logs and the strings of its spec, in a form that a JVM without the spec
 * can use.
 *
 * @param isMapped whether a mapping translates the logs, and so may read fields that the spec lacks
 */
public record LogTemplate(
    String spec,
    @Nullable String protocol,
    Map<String, Object> constants,
    Set<String> spellings,
    boolean isMapped)
    implements Serializable {
  /** Returns a builder for a log with this header. */
  public LogBuilder newLog() {
    LogBuilder builder = TraceLog.of(spec);
    constants.forEach(builder::constant);
    builder = spellings.contains("type") ? builder.withRecordTypes() : builder;
    builder = builder.withPlainNames(this::isPlainName);
    return protocol == null ? builder : builder.protocol(protocol);
  }

  /** Returns the conversion for a history, which has the same effect as that of a log. */
  public LogValues historyValues() {
    LogValues values =
        LogValues.DEFAULT.withEnumSpelling(
            name -> EnumSpelling.otherSpelling(name, spellings).orElse(name));
    values = spellings.contains("type") ? values.withRecordTypes() : values;
    return values.withPlainNames(this::isPlainName);
  }

  /** Returns whether a record with only this component can stand for no record of the spec. */
  private boolean isPlainName(String component) {
    return !spellings.contains(component) && (!isMapped || component.equals("name"));
  }
}
