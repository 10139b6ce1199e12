package dev.lockstep.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.lockstep.fixtures.TestData;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes the public API as lines of text. Each line states one fact on which a program can
 * depend, so a later version is compatible if it keeps all lines and requires no further method
 * from a subclass.
 *
 * @param types the lines of each type, by the name of the type
 */
record ApiSignatures(SortedMap<String, SortedSet<String>> types) {

  private static final String INDENT = "  ";
  private static final String EXTENSIBLE = "extensible";
  private static final String REQUIRES = "requires ";
  private static final String FOR_USERS = "for users";
  private static final String ONLY_KEPT = "only kept";
  private static final Pattern INTERNAL_TYPE = Pattern.compile("\\binternal\\.");

  /** A fact on which no program may depend. It is listed only so that a new one is noticed. */
  private static final Pattern INTERNAL_SUPERTYPE = Pattern.compile("is a [\\w.]*\\binternal\\.");

  /** The tag that leaves a top-level type out of the Javadoc. Tags of members are indented more. */
  private static final Pattern HIDDEN_TYPE = Pattern.compile("(?m)^ \\* @hidden\\b");

  private static final Pattern NAME = Pattern.compile("[\\w.$]+");
  private static final Pattern COMMON_PACKAGE =
      Pattern.compile("\\b(dev\\.lockstep\\.|java\\.(lang|util)\\.(?=[A-Z]))");

  /** Returns the API of Lockstep's main classes on the class path, without internal packages. */
  static ApiSignatures ofClassPath() throws IOException, ClassNotFoundException {
    SortedMap<String, SortedSet<String>> types = new TreeMap<>();
    List<Path> sourceRoots = sourceRoots();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      for (String name : classNames(Path.of(entry))) {
        Class<?> type = Class.forName(name, false, ApiSignatures.class.getClassLoader());
        if (isApi(type)) {
          SortedSet<String> facts = describe(type);
          if (type.getEnclosingClass() == null) {
            facts.add(audience(type, sourceRoots));
          }
          types.put(shorten(name), facts);
        }
      }
    }
    return new ApiSignatures(types);
  }

  /** Reads the result of {@link #lines}. */
  static ApiSignatures parse(List<String> lines) {
    SortedMap<String, SortedSet<String>> types = new TreeMap<>();
    SortedSet<String> facts = new TreeSet<>();
    for (String line : lines) {
      if (line.startsWith(INDENT)) {
        facts.add(line.strip());
      } else {
        facts = new TreeSet<>();
        types.put(line, facts);
      }
    }
    return new ApiSignatures(types);
  }

  /** Returns the name of each type, followed by its indented facts. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    types.forEach(
        (name, facts) -> {
          lines.add(name);
          facts.forEach(fact -> lines.add(INDENT + fact));
        });
    return lines;
  }

  /** Returns the changes in {@code later} that break a program written against this API. */
  List<String> breakingChanges(ApiSignatures later) {
    List<String> changes = new ArrayList<>();
    types.forEach(
        (name, before) -> {
          Set<String> after = later.types.get(name);
          if (after == null) {
            changes.add(name + " is gone");
            return;
          }
          before.stream()
              .filter(fact -> !fact.startsWith(REQUIRES) && !after.contains(fact))
              .filter(fact -> !INTERNAL_SUPERTYPE.matcher(fact).lookingAt())
              .forEach(fact -> changes.add(name + " has lost: " + fact));
          if (before.contains(EXTENSIBLE)) {
            after.stream()
                .filter(fact -> fact.startsWith(REQUIRES) && !before.contains(fact))
                .forEach(fact -> changes.add(name + " now " + fact));
          }
        });
    return changes;
  }

  /** Returns the types and facts that {@code later} adds to this API. */
  ApiSignatures additions(ApiSignatures later) {
    SortedMap<String, SortedSet<String>> added = new TreeMap<>();
    later.types.forEach(
        (name, after) -> {
          SortedSet<String> facts = new TreeSet<>(after);
          facts.removeAll(types.getOrDefault(name, new TreeSet<>()));
          if (!facts.isEmpty() && !isBridge(name)) {
            added.put(name, facts);
          }
        });
    return new ApiSignatures(added);
  }

  /**
   * Returns whether this API has a type that works only inside TLC's class loader, and inherits its
   * methods from an internal class. No program can use the methods that this class gains.
   */
  private boolean isBridge(String name) {
    return name.startsWith("tlc.engine.")
        && types.getOrDefault(name, new TreeSet<>()).stream()
            .anyMatch(fact -> INTERNAL_SUPERTYPE.matcher(fact).lookingAt());
  }

  /**
   * Returns the new top-level types of {@code later} whose simple name another of its types has. A
   * program that imports both packages with a wildcard would no longer compile.
   */
  List<String> newTypesWithTakenNames(ApiSignatures later) {
    Map<String, List<String>> namesakes =
        later.types.keySet().stream()
            .filter(name -> !name.contains("$"))
            .collect(groupingBy(name -> name.substring(name.lastIndexOf('.') + 1)));
    return namesakes.values().stream()
        .filter(names -> names.size() > 1)
        .flatMap(List::stream)
        .filter(name -> !types.containsKey(name))
        .sorted()
        .toList();
  }

  /** Returns the facts that name a type of an internal package. */
  List<String> usesOfInternalTypes() {
    return types.entrySet().stream()
        .flatMap(type -> type.getValue().stream().map(fact -> type.getKey() + ": " + fact))
        .filter(INTERNAL_TYPE.asPredicate())
        .toList();
  }

  /** Returns the facts about one type, including the members that it inherits from our types. */
  static SortedSet<String> describe(Class<?> type) {
    List<String> facts = new ArrayList<>();
    facts.add(
        (type.isInterface() ? "interface" : "class") + typeParameters(type.getTypeParameters()));
    boolean extensible = isExtensible(type);
    if (extensible) {
      facts.add(EXTENSIBLE);
    }
    if (type.isRecord()) {
      // Record patterns depend on the exact list of components, so adding one is a breaking change.
      facts.add(
          Arrays.stream(type.getRecordComponents())
              .map(part -> part.getGenericType().getTypeName() + " " + part.getName())
              .collect(joining(", ", "record(", ")")));
    }
    String constructor = Modifier.isAbstract(type.getModifiers()) ? "super" : "new";
    Arrays.stream(type.getDeclaredConstructors())
        .filter(ApiSignatures::isVisible)
        .forEach(found -> facts.add(modifiers(found) + signature(constructor, found)));
    List<Class<?>> hierarchy = hierarchy(type).distinct().toList();
    for (Class<?> owner : hierarchy) {
      directSupertypes(owner)
          .filter(supertype -> isNameable(supertype, hierarchy))
          .forEach(
              supertype ->
                  facts.add(
                      "is a " + substituteTypeArguments(type, owner, supertype.getTypeName())));
      if (isLockstepType(owner)) {
        for (Field field : owner.getDeclaredFields()) {
          if (isVisible(field)) {
            facts.add(
                modifiers(field) + field.getName() + ": " + field.getGenericType().getTypeName());
          }
        }
      }
    }
    for (Method method : methods(type, hierarchy)) {
      describe(method, extensible)
          .forEach(
              fact -> facts.add(substituteTypeArguments(type, method.getDeclaringClass(), fact)));
    }
    return new TreeSet<>(facts.stream().map(ApiSignatures::shorten).toList());
  }

  private static List<String> describe(Method method, boolean ofExtensibleType) {
    String signature = signature(method.getName(), method);
    List<String> facts = new ArrayList<>();
    boolean cannotOverride = ofExtensibleType && Modifier.isFinal(method.getModifiers());
    facts.add(
        (cannotOverride ? "final " : "")
            + modifiers(method)
            + signature
            + ": "
            + method.getGenericReturnType().getTypeName());
    if (ofExtensibleType
        && Modifier.isAbstract(method.getModifiers())
        && method.getDefaultValue() == null) {
      facts.add(REQUIRES + signature);
    }
    return facts;
  }

  /** Returns the methods that a program can call or must implement, each from its nearest type. */
  private static Collection<Method> methods(Class<?> type, List<Class<?>> hierarchy) {
    Stream<Method> inheritedProtected =
        hierarchy.stream()
            .flatMap(owner -> Arrays.stream(owner.getDeclaredMethods()))
            .filter(method -> Modifier.isProtected(method.getModifiers()));
    Map<String, Method> nearest = new HashMap<>();
    Stream.concat(Arrays.stream(type.getMethods()), inheritedProtected)
        .map(method -> method.isBridge() ? bridgedMethod(method, hierarchy) : method)
        .filter(method -> isVisible(method) && !isImplied(type, method))
        .filter(
            method ->
                isLockstepType(method.getDeclaringClass())
                    || Modifier.isAbstract(method.getModifiers()))
        .forEach(
            method ->
                nearest.putIfAbsent(
                    signature(method.getName(), method) + method.getReturnType(), method));
    return nearest.values();
  }

  /** Finds the method behind the bridge that javac adds for a superclass that is not public. */
  private static Method bridgedMethod(Method bridge, List<Class<?>> hierarchy) {
    return hierarchy.stream()
        .filter(owner -> !owner.isInterface() && !isApi(owner))
        .flatMap(owner -> Arrays.stream(owner.getDeclaredMethods()))
        .filter(method -> !method.isBridge() && method.getName().equals(bridge.getName()))
        .filter(method -> Arrays.equals(method.getParameterTypes(), bridge.getParameterTypes()))
        .findFirst()
        .orElse(bridge);
  }

  /** Returns whether the method needs no line, because the other lines of the type imply it. */
  private static boolean isImplied(Class<?> type, Method method) {
    String call = method.getName() + "/" + method.getParameterCount();
    return Set.of("equals/1", "hashCode/0", "toString/0").contains(call)
        || (type.isRecord()
            && Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getAccessor)
                .anyMatch(method::equals));
  }

  private static String signature(String name, Executable executable) {
    String thrown =
        Arrays.stream(executable.getExceptionTypes())
            .filter(type -> !RuntimeException.class.isAssignableFrom(type))
            .map(Class::getName)
            .sorted()
            .collect(joining(", "));
    return name
        + typeParameters(executable.getTypeParameters())
        + Arrays.stream(executable.getGenericParameterTypes())
            .map(Type::getTypeName)
            .collect(joining(", ", "(", executable.isVarArgs() ? "...)" : ")"))
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private static String typeParameters(TypeVariable<?>[] variables) {
    return variables.length == 0
        ? ""
        : Arrays.stream(variables).map(ApiSignatures::withBounds).collect(joining(", ", "<", ">"));
  }

  private static String withBounds(TypeVariable<?> variable) {
    String bounds =
        Arrays.stream(variable.getBounds()).map(Type::getTypeName).collect(joining(" & "));
    return variable.getName() + (bounds.equals("java.lang.Object") ? "" : " extends " + bounds);
  }

  private static String modifiers(Member member) {
    String text = Modifier.toString(member.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC));
    return text.isEmpty() ? "" : text + " ";
  }

  /** Replaces the type variables of {@code owner} with the arguments that its subtype gives. */
  private static String substituteTypeArguments(Class<?> type, Class<?> owner, String text) {
    for (Type supertype : directSupertypes(type).toList()) {
      Class<?> raw =
          (Class<?>)
              (supertype instanceof ParameterizedType generic ? generic.getRawType() : supertype);
      if (owner.isAssignableFrom(raw)) {
        Map<String, String> arguments = new HashMap<>();
        if (supertype instanceof ParameterizedType generic) {
          for (int i = 0; i < raw.getTypeParameters().length; i++) {
            arguments.put(
                raw.getTypeParameters()[i].getName(),
                generic.getActualTypeArguments()[i].getTypeName());
          }
        }
        return NAME.matcher(substituteTypeArguments(raw, owner, text))
            .replaceAll(
                name ->
                    Matcher.quoteReplacement(arguments.getOrDefault(name.group(), name.group())));
      }
    }
    return text;
  }

  private static Stream<Class<?>> hierarchy(Class<?> type) {
    Stream<Class<?>> supertypes =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
    return Stream.concat(Stream.of(type), supertypes.flatMap(ApiSignatures::hierarchy));
  }

  /**
   * Returns the direct supertypes of a Lockstep type. The JDK's own hierarchy is omitted, because
   * it differs between versions.
   */
  private static Stream<Type> directSupertypes(Class<?> type) {
    return isLockstepType(type)
        ? Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()),
            Arrays.stream(type.getGenericInterfaces()))
        : Stream.empty();
  }

  /**
   * Returns whether a program can name the supertype. {@code Object} and {@code Record} are
   * excluded, because they need no line.
   */
  private static boolean isNameable(Type supertype, List<Class<?>> hierarchy) {
    String name = supertype.getTypeName().replaceFirst("<.*", "");
    return hierarchy.stream()
        .filter(type -> type != Object.class && type != Record.class)
        .filter(type -> isApi(type) || isPublicButInternal(type))
        .anyMatch(type -> type.getName().equals(name));
  }

  private static boolean isPublicButInternal(Class<?> type) {
    return isVisible(type.getModifiers()) && type.getName().contains(".internal.");
  }

  /** Returns whether a top-level type is meant for users or only kept, as its source says. */
  private static String audience(Class<?> type, List<Path> sourceRoots) throws IOException {
    String file = type.getName().replace('.', '/') + ".java";
    Path source =
        sourceRoots.stream()
            .map(root -> root.resolve(file))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow(() -> new IOException("no module has the source " + file));
    return HIDDEN_TYPE.matcher(Files.readString(source)).find() ? ONLY_KEPT : FOR_USERS;
  }

  private static List<Path> sourceRoots() throws IOException {
    Path project = Path.of("../..");
    return Pattern.compile("<module>(.*)</module>")
        .matcher(Files.readString(project.resolve("pom.xml")))
        .results()
        .map(module -> project.resolve(module.group(1)).resolve("src/main/java"))
        .toList();
  }

  private static boolean isExtensible(Class<?> type) {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Arrays.stream(type.getDeclaredConstructors()).anyMatch(ApiSignatures::isVisible));
  }

  private static boolean isApi(Class<?> type) {
    return isVisible(type.getModifiers())
        && !type.getName().contains(".internal.")
        && (type.getEnclosingClass() == null || isApi(type.getEnclosingClass()));
  }

  private static boolean isVisible(Member member) {
    return !member.isSynthetic() && isVisible(member.getModifiers());
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static boolean isLockstepType(Class<?> type) {
    return type.getName().startsWith("dev.lockstep.");
  }

  private static String shorten(String text) {
    return COMMON_PACKAGE.matcher(text).replaceAll("");
  }

  private static List<String> classNames(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      return entry.endsWith("test-classes") ? List.of() : classNamesBelow(entry);
    }
    if (!entry.getFileName().toString().startsWith("lockstep-")) {
      return List.of();
    }
    try (FileSystem jar = FileSystems.newFileSystem(entry)) {
      return classNamesBelow(jar.getPath("/"));
    }
  }

  private static List<String> classNamesBelow(Path root) throws IOException {
    return TestData.filesBelow(root, ".class").stream()
        .map(file -> root.relativize(file).toString().replace('\\', '.').replace('/', '.'))
        .filter(name -> name.startsWith("dev.lockstep.") && !name.contains(".internal."))
        .map(name -> name.substring(0, name.length() - ".class".length()))
        .toList();
  }
}
