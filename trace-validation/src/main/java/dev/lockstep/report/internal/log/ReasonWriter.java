package dev.lockstep.report.internal.log;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.diagram.internal.ParameterNames;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.tlc.internal.output.ConjunctJson;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Converts the reason for rejecting a run to JSON. The format is described in {@code
 * docs/reference/commands/validate.md}.
 */
public final class ReasonWriter {

  private final ParameterNames names;
  private final Function<TlaValue, String> valueFormatter;
  private final BiFunction<String, Steps, String> sentenceRewriter;

  /**
   * Creates a converter that uses a custom notation.
   *
   * @param valueFormatter formats a value
   * @param sentenceRewriter rewrites a sentence that mentions logged steps
   */
  ReasonWriter(
      ParameterNames names,
      Function<TlaValue, String> valueFormatter,
      BiFunction<String, Steps, String> sentenceRewriter) {
    this.names = names;
    this.valueFormatter = valueFormatter;
    this.sentenceRewriter = sentenceRewriter;
  }

  /** Returns the JSON form of a reason. */
  public static ObjectNode of(Reason reason) {
    return new ReasonWriter(ParameterNames.NONE, TlaValue::toString, (sentence, steps) -> sentence)
        .reason(reason, Steps.ANY);
  }

  /** Returns the JSON form of the reason why the logged {@code steps} are impossible. */
  ObjectNode reason(Reason reason, Steps steps) {
    ObjectNode node =
        object()
            .put("kind", reason.kind())
            .put("sentence", sentenceRewriter.apply(reason.sentence(), steps));
    switch (reason) {
      case Reason.UnknownAction unknown -> {
        unknown.nearest().ifPresent(nearest -> node.put("nearest", nearest));
        unknown.known().forEach(node.putArray("known")::add);
      }
      case Reason.UnknownArgument _, Reason.WrongRefusal _ -> {}
      case Reason.NotEnabled notEnabled -> {
        ArrayNode conjuncts = node.putArray("conjuncts");
        notEnabled.conjuncts().forEach(conjunct -> conjuncts.add(conjunct(conjunct)));
        if (!notEnabled.note().isEmpty()) {
          node.put("note", notEnabled.note());
        }
      }
      case Reason.ValuesDiffer values -> {
        node.put("steps", values.steps());
        values.nearest().ifPresent(nearest -> node.put("nearest", call(nearest)));
        node.set("differences", differences(values.differences()));
      }
      case Reason.InitialStateImpossible initial ->
          node.set("differences", differences(initial.differences()));
      case Reason.InvariantBroken broken -> {
        ArrayNode conjuncts = node.put("invariant", broken.invariant()).putArray("conjuncts");
        broken.falsePart().ifPresent(part -> conjuncts.add(ConjunctJson.of(part, valueFormatter)));
      }
      case Reason.OrderImpossible order -> {
        ArrayNode blocked = node.putArray("blocked");
        order
            .blocked()
            .forEach(
                one -> {
                  ObjectNode event = blocked.addObject();
                  event.put("file", one.event().origin().file()).put("line", one.event().line());
                  one.event().node().ifPresent(name -> event.put("node", name));
                  event.put("call", one.event().steps().toString());
                  event.set("reason", reason(one.reason(), one.event().steps()));
                });
      }
    }
    return node;
  }

  /** Formats a step of the spec. */
  String call(ActionCall call) {
    return names.call(call, valueFormatter);
  }

  private ObjectNode conjunct(Reason.FalseConjunct guard) {
    return ConjunctJson.of(guard.conjunct(), valueFormatter)
        .put("falseIn", guard.falseIn())
        .put("candidates", guard.candidates())
        .put("instance", call(guard.instance()));
  }

  private static ArrayNode differences(List<Difference> differences) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    for (Difference difference : differences) {
      ObjectNode node =
          array
              .addObject()
              .put("place", difference.place())
              .put("logged", difference.logged())
              .put("expected", difference.expected())
              .put("spec", difference.spec());
      ArrayNode notes = node.putArray("notes");
      difference.notes().forEach(notes::add);
    }
    return array;
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
