package dev.lockstep.tlc.engine.internal.operators;

import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Collectors;
import tlc2.overrides.TLAPlusOperator;
import tlc2.util.FP64;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/** Java implementations of the operators of the module {@code LockstepPictures}. */
public final class PictureOperators {

  /** The name of the module. */
  public static final String MODULE = "LockstepPictures";

  private PictureOperators() {}

  /**
   * Returns the markup of an element. Specs put entities and tags into its text, so only the
   * brackets of tuples are escaped, as in the CommunityModules.
   */
  @TLAPlusOperator(identifier = "javaSvgText", module = MODULE, warn = false)
  public static Value svgText(Value element) {
    StringBuilder markup = new StringBuilder();
    appendElement(element, markup);
    return new StringValue(markup.toString());
  }

  private static void appendElement(Value element, StringBuilder markup) {
    String name = OperandValues.string(OperandValues.field(element, "name"));
    RecordValue attributes = OperandValues.record(OperandValues.field(element, "attrs"));
    markup.append('<').append(name);
    for (int i = 0; i < attributes.names.length; i++) {
      markup.append(
          " %s='%s'"
              .formatted(
                  attributes.names[i].toString().replace('_', '-'),
                  OperandValues.string(attributes.values[i])));
    }
    String text = OperandValues.string(OperandValues.field(element, "innerText"));
    markup.append('>').append(text.replace("<<", "&lt;&lt;").replace(">>", "&gt;&gt;"));
    for (Value child : OperandValues.function(OperandValues.field(element, "children")).values) {
      appendElement(child, markup);
    }
    markup.append("</").append(name).append('>');
  }

  @TLAPlusOperator(identifier = "javaPointOnCircle", module = MODULE, warn = false)
  public static Value pointOnCircle(Value x, Value y, Value radius, Value index, Value count) {
    double angle = 2 * Math.PI / OperandValues.integer(count) * OperandValues.integer(index);
    int distance = OperandValues.integer(radius);
    return new RecordValue(
        new UniqueString[] {UniqueString.uniqueStringOf("x"), UniqueString.uniqueStringOf("y")},
        new Value[] {moved(x, distance * Math.cos(angle)), moved(y, distance * Math.sin(angle))},
        /* isNorm= */ false);
  }

  @TLAPlusOperator(identifier = "javaPartWay", module = MODULE, warn = false)
  public static Value partWay(Value start, Value end, Value divisor) {
    double distance = (double) OperandValues.integer(end) - OperandValues.integer(start);
    return moved(start, distance / OperandValues.integer(divisor));
  }

  private static Value moved(Value coordinate, double distance) {
    return IntValue.gen((int) (OperandValues.integer(coordinate) + distance));
  }

  /** Returns a graph in the DOT language. The fingerprint of a node serves as its name. */
  @TLAPlusOperator(identifier = "javaDotText", module = MODULE, warn = false)
  public static Value dotText(Value nodeLabels, Value edgeLabels) {
    StringBuilder dot = new StringBuilder("digraph MyGraph {");
    appendLabelled(nodeLabels, PictureOperators::dotName, dot);
    appendLabelled(
        edgeLabels,
        edge ->
            Arrays.stream(OperandValues.sequence(edge))
                .limit(2)
                .map(PictureOperators::dotName)
                .collect(Collectors.joining("->")),
        dot);
    return new StringValue(dot.append('}').toString());
  }

  private static void appendLabelled(
      Value labels, Function<Value, String> name, StringBuilder dot) {
    FcnRcdValue table = OperandValues.function(labels);
    Value[] keys = table.getDomainAsValues();
    for (int i = 0; i < keys.length; i++) {
      dot.append(name.apply(keys[i])).append("[label=").append(table.values[i]).append("];");
    }
  }

  private static String dotName(Value node) {
    return Long.toString(node.fingerPrint(FP64.New()));
  }
}
