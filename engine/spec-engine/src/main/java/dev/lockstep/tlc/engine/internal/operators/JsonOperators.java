package dev.lockstep.tlc.engine.internal.operators;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import tlc2.output.EC;
import tlc2.overrides.TLAPlusOperator;
import tlc2.tool.EvalException;
import tlc2.value.Values;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/** Java implementations of the operators of the module {@code LockstepJson}. */
public final class JsonOperators {

  /** The name of the module. */
  public static final String MODULE = "LockstepJson";

  private JsonOperators() {}

  @TLAPlusOperator(identifier = "javaToJson", module = MODULE, warn = false)
  public static Value toJson(Value value) {
    return new StringValue(JsonValueWriter.text(value));
  }

  @TLAPlusOperator(identifier = "javaToJsonArray", module = MODULE, warn = false)
  public static Value toJsonArray(Value value) {
    if (!(value instanceof Enumerable) && value.toFcnRcd() == null) {
      throw OperandValues.expected("a set or a sequence for ToJsonArray", value);
    }
    return toJson(value);
  }

  @TLAPlusOperator(identifier = "javaToJsonObject", module = MODULE, warn = false)
  public static Value toJsonObject(Value value) {
    if (value instanceof TupleValue tuple && tuple.elems.length > 0) {
      return toJson(new FcnRcdValue(new IntervalValue(0, tuple.elems.length - 1), tuple.elems));
    }
    if (value instanceof TupleValue) {
      return new StringValue("{}");
    }
    if (!(value instanceof RecordValue) && value.toFcnRcd() == null) {
      throw OperandValues.expected("a record or a function for ToJsonObject", value);
    }
    return toJson(value);
  }

  @Impure
  @TLAPlusOperator(identifier = "javaReadJson", module = MODULE, warn = false)
  public static Value readJson(Value file) {
    return JsonFileCache.read(DataFiles.source(file), /* hasLines= */ false);
  }

  @Impure
  @TLAPlusOperator(identifier = "javaReadJsonLines", module = MODULE, warn = false)
  public static Value readJsonLines(Value file) {
    return JsonFileCache.read(DataFiles.source(file), /* hasLines= */ true);
  }

  @Impure(isAlwaysTrue = true)
  @TLAPlusOperator(identifier = "javaWriteJson", module = MODULE, warn = false)
  public static Value writeJson(Value file, Value value) {
    String text = JsonValueWriter.text(value);
    if (value.toTuple() == null && value.toRcd() == null) {
      throw wrongContent("JsonSerialize", "sequence or record", value);
    }
    return write(DataFiles.path(file), text);
  }

  @Impure(isAlwaysTrue = true)
  @TLAPlusOperator(identifier = "javaWriteJsonLines", module = MODULE, warn = false)
  public static Value writeJsonLines(Value file, Value sequence) {
    if (sequence.toTuple() == null
        && !(sequence.toFcnRcd() instanceof FcnRcdValue function && function.values.length == 0)) {
      throw wrongContent("ndJsonSerialize", "sequence", sequence);
    }
    return write(DataFiles.path(file), JsonValueWriter.lines(sequence));
  }

  /** Returns TLC's error for a wrong argument, whose text {@code AssertError} can observe. */
  private static EvalException wrongContent(String operator, String expected, Value value) {
    return new EvalException(
        EC.TLC_MODULE_ARGUMENT_ERROR,
        new String[] {"second", operator, expected, Values.ppr(value.toString())});
  }

  /** Returns whether later reads of a file may return this very object again. */
  public static boolean isCached(Object value) {
    return JsonFileCache.contains(value);
  }

  private static Value write(Path file, String text) {
    DataFiles.createFolderOf(file);
    return DataFiles.writeOrFail(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
