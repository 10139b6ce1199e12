package dev.lockstep.calls.internal.model;

import dev.lockstep.calls.internal.model.MethodCaller.Target;
import dev.lockstep.calls.internal.model.MethodPairs.Declaration;
import dev.lockstep.calls.internal.model.MethodPairs.Pair;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All calls of a test, and the two callers that make them on the driver and on the model. */
final class ModelCalls {
  /** A method with all its calls. */
  record Operation(
      String signature,
      Declaration declared,
      boolean blocks,
      boolean ignoresOrder,
      List<ActionCall> calls) {}

  private final Map<String, Operation> operations = new LinkedHashMap<>();
  private final Map<String, Target> inCode = new HashMap<>();
  private final Map<String, Target> inModel = new HashMap<>();
  private final JavaValues values = new JavaValues(new ArrayList<>());

  /** Creates the calls. The seed selects the values of arbitraries. */
  ModelCalls(JavaModel model, List<Pair> pairs, long seed) {
    ArgumentDomains domains = new ArgumentDomains(model, pairs, seed);
    List<Pair> blocking =
        model.blocking().stream()
            .map(name -> MethodPairs.find("withBlocking", name, pairs))
            .toList();
    for (Pair pair : pairs) {
      List<List<TlaValue>> labels = new ArrayList<>();
      List<Map<TlaValue, @Nullable Object>> objects = new ArrayList<>();
      for (int i = 0; i < pair.code().parameters().size(); i++) {
        Map<TlaValue, @Nullable Object> domain = labelled(domains.of(pair, i), pair);
        labels.add(List.copyOf(domain.keySet()));
        Function<TlaValue, ?> forCode = MethodCaller.builders(pair.code()).get(i);
        Function<TlaValue, ?> forModel = MethodCaller.builders(pair.model()).get(i);
        domain.entrySet().removeIf(each -> rebuilds(forCode, each) && rebuilds(forModel, each));
        objects.add(domain);
      }
      String name = callName(pair, pairs);
      List<ActionCall> calls =
          ArgumentDomains.combinations(labels, pair.code()).stream()
              .map(arguments -> new ActionCall(name, arguments))
              .toList();
      String key = MethodCaller.operation(calls.getFirst());
      boolean blocks = pair.declared().blocks() || blocking.contains(pair);
      boolean comparesResult = pair.code().result() != void.class;
      boolean ignoresOrder = pair.model().result() == Collection.class;
      operations.put(
          key, new Operation(pair.code().toString(), pair.declared(), blocks, ignoresOrder, calls));
      inCode.put(key, new Target(pair.code().key(), comparesResult, ignoresOrder, objects));
      inModel.put(key, new Target(pair.model().key(), comparesResult, ignoresOrder, objects));
    }
    domains.requireAllUsed();
  }

  private Map<TlaValue, @Nullable Object> labelled(List<?> domain, Pair pair) {
    Map<TlaValue, @Nullable Object> labelled = new LinkedHashMap<>();
    for (Object value : domain) {
      TlaValue label = values.label(value);
      if (labelled.containsKey(label) && !Objects.deepEquals(labelled.get(label), value)) {
        throw new IllegalArgumentException(
            "two arguments of %s are both shown as %s; leave one out"
                .formatted(pair.code(), label));
      }
      labelled.put(label, value);
    }
    return labelled;
  }

  /** Returns whether each call can get its own argument, which then need not be serializable. */
  private static boolean rebuilds(
      Function<TlaValue, ?> builder, Map.Entry<TlaValue, @Nullable Object> argument) {
    try {
      return Objects.deepEquals(builder.apply(argument.getKey()), argument.getValue());
    } catch (RuntimeException e) {
      return false;
    }
  }

  /** Returns the method's name, with its parameter types if the arity does not identify it. */
  private static String callName(Pair pair, List<Pair> pairs) {
    MethodSignature method = pair.code();
    boolean isUnique =
        pairs.stream()
                .map(Pair::code)
                .filter(other -> other.name().equals(method.name()))
                .filter(other -> other.parameters().size() == method.parameters().size())
                .count()
            == 1;
    return isUnique
        ? method.name()
        : method.parameters().stream()
            .map(type -> "_" + type.getSimpleName().replace("[]", "Array"))
            .collect(Collectors.joining("", method.name(), ""));
  }

  List<Operation> operations() {
    return List.copyOf(operations.values());
  }

  /** Returns the method of a call, whose arguments need not be from the domains. */
  Operation operation(ActionCall call) {
    Operation operation = operations.get(MethodCaller.operation(call));
    if (operation == null) {
      throw new IllegalArgumentException(
          "%s is no call of the test, which has calls such as %s"
              .formatted(call, operations().stream().map(each -> each.calls.getFirst()).toList()));
    }
    return operation;
  }

  MethodCaller callerOfCode() {
    return new MethodCaller(inCode, values);
  }

  MethodCaller callerOfModel() {
    return new MethodCaller(inModel, values);
  }
}
