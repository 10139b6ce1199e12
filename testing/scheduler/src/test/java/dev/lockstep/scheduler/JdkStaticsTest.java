package dev.lockstep.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scheduler.internal.host.JdkStatics;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Lists the static threads, pools and caches of the JDK by their types. Each must belong to a
 * process, or have a reason in {@code shared-statics.txt}.
 */
@Tag("ci")
class JdkStaticsTest {
  private static final List<Class<?>> THREADS =
      List.of(Thread.class, Executor.class, Timer.class, AsynchronousChannelGroup.class);
  private static final List<Class<?>> CONTAINERS =
      List.of(
          Map.class,
          Collection.class,
          Dictionary.class,
          Reference.class,
          ReferenceQueue.class,
          ThreadGroup.class,
          Cleaner.class);

  /** Finds the containers that implement none of the interfaces above. */
  private static final Pattern CONTAINER_NAME =
      Pattern.compile(".*(Cache|Pool|Map|Registry)(Impl)?");

  private static final Pattern UNMODIFIABLE =
      Pattern.compile(
          "java/util/((List|Set|Map)\\.(of|copyOf)|Collections\\.(unmodifiable|empty|singleton)).*");

  private static final Map<String, ClassModel> CLASSES = new HashMap<>();
  private static final Map<ClassDesc, Boolean> HOLDS_STATE = new HashMap<>();
  private static List<String> shared;

  @BeforeAll
  static void readTheTableAndTheJdk() throws IOException {
    try (InputStream table = JdkStaticsTest.class.getResourceAsStream("shared-statics.txt")) {
      shared =
          new String(table.readAllBytes(), UTF_8)
              .lines()
              .filter(line -> line.startsWith("  "))
              .flatMap(line -> Stream.of(line.strip().split(" ")))
              .toList();
    }
    for (Module module : ModuleLayer.boot().modules()) {
      Path folder = Path.of(URI.create("jrt:/" + module.getName()));
      if (Files.exists(folder) && !shared.contains(module.getName())) {
        try (Stream<Path> files = Files.walk(folder)) {
          for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
            String name = folder.relativize(file).toString().replace(".class", "");
            if (shared.stream().noneMatch(entry -> entry.endsWith("/*") && covers(entry, name))) {
              CLASSES.put(name, ClassFile.of().parse(file));
            }
          }
        }
      }
    }
  }

  @Test
  void each_static_thread_pool_and_cache_is_decided() {
    Set<String> undecided = new TreeSet<>();
    CLASSES.forEach(
        (name, type) -> {
          for (FieldModel field : type.fields()) {
            if (field.flags().has(AccessFlag.STATIC)
                && HOLDS_STATE.computeIfAbsent(field.fieldTypeSymbol(), JdkStaticsTest::holdsState)
                && !isUnmodifiable(type, field)
                && !JdkStatics.classes().contains(name)) {
              undecided.add(name + "." + field.fieldName());
            }
          }
        });
    assertThat(undecided).contains("jdk/internal/net/http/HttpClientImpl.ASYNC_POOL");
    undecided.removeAll(JdkStatics.fields());
    undecided.removeIf(field -> shared.stream().anyMatch(entry -> covers(entry, field)));

    assertThat(undecided).as("Add these to JdkStatics or to shared-statics.txt").isEmpty();
  }

  @Test
  void the_fields_and_initialisers_of_the_processes_exist() {
    for (String field : JdkStatics.fields()) {
      String[] parts = field.split("\\.", -1);
      assertThat(declaringClass(parts[0], parts[1])).as(field).isNotEmpty();
    }
    for (String name : JdkStatics.classes()) {
      assertThat(CLASSES.get(name).methods())
          .as(name)
          .anyMatch(method -> method.methodName().equalsString("<clinit>"));
    }
  }

  /** The rewriter sees only the class that an instruction names, which may be a subclass. */
  @Test
  void each_use_of_a_field_of_the_processes_names_its_class() {
    List<String> missed = new ArrayList<>();
    for (ClassModel type : CLASSES.values()) {
      for (PoolEntry entry : type.constantPool()) {
        if (entry instanceof FieldRefEntry use) {
          String owner = use.owner().asInternalName();
          String name = use.name().stringValue();
          if (isOwn(declaringClass(owner, name), name) && !isOwn(owner, name)) {
            missed.add(owner + "." + name);
          }
        }
      }
    }
    assertThat(missed).isEmpty();
  }

  private static boolean isOwn(String type, String field) {
    return JdkStatics.classes().contains(type) || JdkStatics.fields().contains(type + "." + field);
  }

  /** Returns the class that declares a static field, or the empty string. */
  private static String declaringClass(String owner, String field) {
    ClassModel type = CLASSES.get(owner);
    if (type == null) {
      return "";
    }
    for (FieldModel declared : type.fields()) {
      if (declared.fieldName().equalsString(field)) {
        return declared.flags().has(AccessFlag.STATIC) ? owner : "";
      }
    }
    return type.superclass().map(up -> declaringClass(up.asInternalName(), field)).orElse("");
  }

  private static boolean covers(String entry, String name) {
    return entry.endsWith("*")
        ? name.regionMatches(0, entry, 0, entry.length() - 1)
        : name.equals(entry);
  }

  /** Returns whether a type is a thread, a pool or a container, or has a thread or a pool. */
  private static boolean holdsState(ClassDesc descriptor) {
    if (descriptor.isArray() || descriptor.isPrimitive()) {
      return descriptor.isArray() && holdsState(descriptor.componentType());
    }
    Class<?> type;
    try {
      String name = descriptor.packageName() + "." + descriptor.displayName();
      type = Class.forName(name, false, ClassLoader.getSystemClassLoader());
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
    for (Class<?> part = type; part != null; part = part.getSuperclass()) {
      for (Field field : part.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && isOneOf(THREADS, field.getType())) {
          return true;
        }
      }
    }
    return isOneOf(THREADS, type)
        || isOneOf(CONTAINERS, type)
        || CONTAINER_NAME.matcher(type.getSimpleName()).matches();
  }

  private static boolean isOneOf(List<Class<?>> kinds, Class<?> type) {
    return kinds.stream().anyMatch(kind -> kind.isAssignableFrom(type));
  }

  /** Returns whether a final field gets its value straight from a method such as List.of. */
  private static boolean isUnmodifiable(ClassModel type, FieldModel field) {
    for (MethodModel method : type.methods()) {
      if (method.methodName().equalsString("<clinit>") && field.flags().has(AccessFlag.FINAL)) {
        CodeElement previous = null;
        for (CodeElement next : method.code().orElseThrow()) {
          if (next instanceof FieldInstruction store
              && store.opcode() == Opcode.PUTSTATIC
              && store.name().equals(field.fieldName())) {
            return previous instanceof InvokeInstruction call
                && UNMODIFIABLE
                    .matcher(call.owner().asInternalName() + "." + call.name())
                    .matches();
          }
          previous = next instanceof Instruction ? next : previous;
        }
      }
    }
    return false;
  }
}
