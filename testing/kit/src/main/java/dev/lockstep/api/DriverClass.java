package dev.lockstep.api;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.driver.internal.AdapterException;
import dev.lockstep.driver.internal.ClosedPackages;
import dev.lockstep.driver.internal.ObservedValues;
import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.junit.Calls;
import dev.lockstep.tlc.Spec;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The members of a driver's class, bound to the actions and variables of a spec. */
final class DriverClass {
  static final String ADVICE =
      "If names are not enough, use @Action, @Query and @Variable on all members, or in a wrapper.";

  final Map<String, ActionBinding> actions = new HashMap<>();
  final Map<String, VariableBinding> variables = new LinkedHashMap<>();
  final List<Field> callsFields = new ArrayList<>();
  final boolean byName;

  private final Class<?> type;
  private final Spec spec;
  private final ObservedValues values;
  private final Set<String> unbound;

  /**
   * Binds the members of a class and of its supertypes.
   *
   * @throws AdapterException with all the ways in which the class does not fit the spec
   */
  DriverClass(Class<?> type, Spec spec, ObservedValues values, Set<String> unsupported) {
    this.type = type;
    this.spec = spec;
    this.values = values;
    this.unbound = new TreeSet<>(spec.actionLabels());
    Set<String> problems = new TreeSet<>();
    Set<List<Object>> overridden = new HashSet<>();
    List<AccessibleObject> members =
        hierarchy(type).stream()
            .flatMap(
                owner ->
                    Stream.<AccessibleObject>concat(
                            Stream.of(owner.getDeclaredFields()),
                            Stream.of(owner.getDeclaredMethods()))
                        // A bridge method comes last. It only hides the generic method that it
                        // overrides.
                        .sorted(Comparator.comparing(member -> ((Member) member).isSynthetic())))
            .toList();
    byName = members.stream().noneMatch(DriverClass::isAnnotated);
    for (AccessibleObject member : members) {
      if (member instanceof Field field
          && field.getType() == Calls.class
          && !Modifier.isStatic(field.getModifiers())) {
        if (field.trySetAccessible()) {
          callsFields.add(field);
        } else {
          problems.add(DriverMethod.describe(field) + ": " + ClosedPackages.advice(field));
        }
      }
      if (!(byName || isAnnotated(member))
          || (member instanceof Method method && isHidden(method, overridden))) {
        continue;
      }
      try {
        if (!byName) {
          bind(member);
        } else if (member.trySetAccessible()) {
          bindByName((Member) member, unsupported);
        } else if (member instanceof Field field && !Modifier.isStatic(field.getModifiers())) {
          // Subclasses come first, so a field of theirs has already taken the variable.
          boolean isNeeded =
              ObservedValues.named(field.getName(), spec.variables())
                  .filter(name -> !variables.containsKey(name))
                  .isPresent();
          if (isNeeded) {
            throw new IllegalArgumentException(ClosedPackages.advice(field));
          }
        }
      } catch (IllegalArgumentException e) {
        problems.add(DriverMethod.describe((Member) member) + ": " + e.getMessage());
      }
    }
    unbound.removeAll(unsupported);
    for (String action : unbound) {
      problems.add(
          "no method takes the action %s(%s): add an @Action, or call unsupported(\"%1$s\", reason)"
              .formatted(action, String.join(", ", parameters(action))));
    }
    if (!problems.isEmpty()) {
      throw new AdapterException(
          "%s does not fit %s:\n  %s"
                  .formatted(type.getName(), spec.module(), String.join("\n  ", problems))
              + (byName ? "\n" + ADVICE : ""));
    }
  }

  private static boolean isHidden(Method method, Set<List<Object>> overridden) {
    // The compiler also adds a bridge to make an inherited method public, without overriding it.
    if (method.isBridge()
        && Stream.of(method.getDeclaringClass().getDeclaredMethods())
            .noneMatch(other -> !other.isBridge() && other.getName().equals(method.getName()))) {
      return true;
    }
    return !overridden.add(List.of(method.getName(), List.of(method.getParameterTypes())))
        || method.isBridge();
  }

  /** Returns a class, its superclasses, and then their interfaces. */
  private static Set<Class<?>> hierarchy(Class<?> type) {
    List<Class<?>> types = new ArrayList<>();
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      types.add(each);
    }
    for (int i = 0; i < types.size(); i++) {
      types.addAll(List.of(types.get(i).getInterfaces()));
    }
    return new LinkedHashSet<>(types);
  }

  private void bind(AccessibleObject element) {
    Member member = (Member) element;
    if (!element.trySetAccessible()) {
      throw new IllegalArgumentException(ClosedPackages.advice(member));
    }
    Variable variable = element.getAnnotation(Variable.class);
    if (variable != null) {
      String name = find("variable", variable.value(), member, spec.variables());
      bind(name, member, variable.absent());
    }
    ActionBinding.Declaration.of(element).ifPresent(declared -> bind((Method) member, declared));
  }

  private void bind(String name, Member member, String absent) {
    var binding = new VariableBinding(type, member, conversion(absent), !absent.isEmpty());
    Design.require(variables.put(name, binding) == null, "another member also shows " + name);
  }

  private void bind(Method method, ActionBinding.Declaration declared) {
    String name = find("action", declared.name(), method, spec.actionLabels());
    Design.require(unbound.remove(name), "another method also takes " + name);
    actions.put(
        name,
        new ActionBinding(type, method, declared, parameters(name), conversion(declared.absent())));
  }

  /** Binds a method that is named after an action, or a field that is named after a variable. */
  private void bindByName(Member member, Set<String> unsupported) {
    if (Modifier.isStatic(member.getModifiers()) || member.getDeclaringClass() == Object.class) {
      return;
    }
    if (member instanceof Method method) {
      ObservedValues.named(member.getName(), spec.actionLabels())
          .filter(name -> !unsupported.contains(name) && !Modifier.isPrivate(method.getModifiers()))
          .ifPresent(name -> bind(method, ActionBinding.Declaration.DEFAULT));
    } else {
      ObservedValues.named(member.getName(), spec.variables())
          .ifPresent(name -> bind(name, member, /* absent= */ ""));
    }
  }

  private static boolean isAnnotated(AccessibleObject member) {
    return Stream.of(Variable.class, Action.class, Query.class)
        .anyMatch(member::isAnnotationPresent);
  }

  private List<String> parameters(String action) {
    return spec.actions().getOrDefault(action, List.of());
  }

  private ObservedValues conversion(String absent) {
    return absent.isEmpty()
        ? values
        : values.withNone(StepScript.parseValue(absent, spec.modelValues()));
  }

  private static String find(String kind, String given, Member member, Collection<String> known) {
    String name = given.isEmpty() ? member.getName() : given;
    Optional<String> found = ObservedValues.named(name, known);
    if (found.isPresent()) {
      return found.get();
    }
    String hint = Nearest.to(name, known).map(near -> " (did you mean " + near + "?)").orElse("");
    throw new IllegalArgumentException(
        "the spec has no %s %s%s; it has %s".formatted(kind, name, hint, String.join(", ", known)));
  }
}
