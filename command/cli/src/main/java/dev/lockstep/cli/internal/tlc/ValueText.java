package dev.lockstep.cli.internal.tlc;

import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.stream.Collectors;

/** Writes values as expressions for the module of a {@link ModelExtension}. */
final class ValueText {

  /** The definitions that the expressions need. */
  static final String DEFINITIONS =
      """
      Lockstep_Function(Lockstep_keys, Lockstep_values) ==
        [Lockstep_key \\in {Lockstep_keys[Lockstep_i] : Lockstep_i \\in DOMAIN Lockstep_keys} |->
          Lockstep_values[CHOOSE Lockstep_i \\in DOMAIN Lockstep_keys : Lockstep_keys[Lockstep_i] = Lockstep_key]]
      """;

  private ValueText() {}

  /** Returns the name of the constant that stands for a model value. */
  static String constantFor(String modelValue) {
    return "Lockstep_value_" + modelValue;
  }

  static String of(TlaValue value) {
    return switch (value) {
      case TlaValue.ModelValue model -> constantFor(model.name());
      case TlaValue.Int number when number.value() < 0 ->
          "Lockstep_Integers!-(Lockstep_Integers!-(0, " + (-1 - number.value()) + "), 1)";
      case TlaValue.SetOf set -> "{" + list(set.elements()) + "}";
      case TlaValue.SequenceOf sequence -> "<<" + list(sequence.elements()) + ">>";
      case TlaValue.RecordOf record ->
          function(
              record.fields().keySet().stream().map(TlaValue::of).toList(),
              record.fields().values());
      case TlaValue.FunctionOf function ->
          function(function.mappings().keySet(), function.mappings().values());
      default -> value.toString();
    };
  }

  private static String function(Collection<TlaValue> domain, Collection<TlaValue> values) {
    return "Lockstep_Function(<<" + list(domain) + ">>, <<" + list(values) + ">>)";
  }

  private static String list(Collection<TlaValue> values) {
    return values.stream().map(ValueText::of).collect(Collectors.joining(", "));
  }
}
