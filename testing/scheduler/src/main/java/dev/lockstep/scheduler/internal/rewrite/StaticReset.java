package dev.lockstep.scheduler.internal.rewrite;

import static dev.lockstep.scheduler.internal.bytecode.Bytecode.list;

import dev.lockstep.scheduler.internal.jdk.JvmFlags;
import dev.lockstep.scheduler.internal.runtime.StaticState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Rewrites classes so that {@link StaticState} can initialise them again, which costs far less than
 * loading them again. The fields of interfaces must stay final, so {@link StaticState} holds the
 * objects of their later initialisations.
 */
final class StaticReset {
  static final String RUNTIME = Type.getInternalName(OwnStatics.class);

  private static final String GETTER = "lockstep$get$";

  private final ClassHierarchy hierarchy;
  private final Predicate<String> isRewritten;
  private final Map<String, Boolean> areReset = new HashMap<>();

  /** The predicate tells whether a class is one of those that this object rewrites. */
  StaticReset(ClassHierarchy hierarchy, Predicate<String> isRewritten) {
    this.hierarchy = hierarchy;
    this.isRewritten = isRewritten;
  }

  void rewrite(ClassNode type) {
    boolean isReset = isReset(type.name);
    for (MethodNode method : type.methods) {
      boolean initializes = isStatic(method.access) || method.name.equals("<init>");
      for (AbstractInsnNode at : method.instructions.toArray()) {
        announceUse(method.instructions, at, initializes ? type.name : "");
      }
      if (isReset && initializes && method.instructions.size() > 0) {
        method.instructions.insert(use(type.name));
      }
    }
    if (isReset) {
      moveInitializer(type);
    }
  }

  private void announceUse(InsnList code, AbstractInsnNode at, String initialized) {
    if (at instanceof FieldInsnNode field
        && (at.getOpcode() == Opcodes.GETSTATIC || at.getOpcode() == Opcodes.PUTSTATIC)) {
      String owner = declaringClass(field.owner, field.name);
      if (owner == null || !isReset(owner)) {
        return;
      }
      ClassNode type = hierarchy.header(owner);
      if (!isInterface(type)
          || type.fields.stream().anyMatch(f -> f.name.equals(field.name) && !isVariable(f))) {
        code.insertBefore(at, owner.equals(initialized) ? list() : use(owner));
      } else if (at.getOpcode() == Opcodes.GETSTATIC) {
        code.set(
            at,
            new MethodInsnNode(
                Opcodes.INVOKESTATIC, owner, GETTER + field.name, "()" + field.desc, true));
      } else {
        code.insert(at, list(number(owner + "#" + field.name), hook("set", "Ljava/lang/Object;I")));
        code.remove(at);
      }
    } else if (at instanceof MethodInsnNode call
        && call.name.equals("forName")
        && call.owner.equals("java/lang/Class")
        && call.desc.equals("(Ljava/lang/String;)Ljava/lang/Class;")) {
      code.insert(at, list(new InsnNode(Opcodes.DUP), hook("use", "Ljava/lang/Class;")));
    } else if (JvmFlags.SIMULATES_HOSTS) {
      announceExactly(code, at);
    }
  }

  /** Keeps the JVM's order of initialisation, so that fresh classes give the same run. */
  private void announceExactly(InsnList code, AbstractInsnNode at) {
    if (at instanceof TypeInsnNode created
        && at.getOpcode() == Opcodes.NEW
        && isReset(created.desc)) {
      // A stack map frame may name the position of the instruction.
      code.insert(at, use(created.desc));
    } else if (at instanceof MethodInsnNode call
        && call.owner.equals("java/lang/Class")
        && call.desc.startsWith("(Ljava/lang/String;Z")) {
      call.owner = RUNTIME;
    }
  }

  private static void moveInitializer(ClassNode type) {
    MethodNode moved =
        type.methods.stream()
            .filter(method -> method.name.equals("<clinit>"))
            .findAny()
            .orElseGet(() -> addInitializer(type, list()));
    if ((type.access & Opcodes.ACC_INTERFACE) != 0 && (type.version & 0xffff) < Opcodes.V1_8) {
      // An older interface cannot have the static method.
      type.version = Opcodes.V1_8;
    }
    moved.name = StaticState.INITIALIZER;
    moved.access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    InsnList first = list(number(type.name), hook("initialize", "I"));
    for (FieldNode field : type.fields) {
      var store = new FieldInsnNode(Opcodes.PUTSTATIC, type.name, field.name, field.desc);
      if (isVariable(field) && isInterface(type)) {
        // Reflection still reads the field itself.
        first.add(constant(type, field));
        first.add(store);
        addGetter(type, field);
      } else if (isVariable(field)) {
        field.access &= ~Opcodes.ACC_FINAL;
        moved.instructions.insert(
            list(field.value != null ? new LdcInsnNode(field.value) : zero(field.desc), store));
      }
    }
    addInitializer(type, first);
  }

  private static void addGetter(ClassNode type, FieldNode field) {
    // Other packages may reach the constant through a public subtype.
    type.access |= Opcodes.ACC_PUBLIC;
    int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    var getter = new MethodNode(access, GETTER + field.name, "()" + field.desc, null, null);
    getter.instructions.add(use(type.name));
    getter.instructions.add(constant(type, field));
    getter.instructions.add(new InsnNode(Opcodes.ARETURN));
    type.methods.add(getter);
  }

  private static InsnList constant(ClassNode type, FieldNode field) {
    return list(
        number(type.name + "#" + field.name),
        new MethodInsnNode(Opcodes.INVOKESTATIC, RUNTIME, "get", "(I)Ljava/lang/Object;"),
        new TypeInsnNode(Opcodes.CHECKCAST, Type.getType(field.desc).getInternalName()));
  }

  private static MethodNode addInitializer(ClassNode type, InsnList code) {
    var method = new MethodNode(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
    method.instructions.add(code);
    method.instructions.add(new InsnNode(Opcodes.RETURN));
    type.methods.add(method);
    return method;
  }

  private static InsnNode zero(String descriptor) {
    return new InsnNode(
        switch (descriptor.charAt(0)) {
          case 'L', '[' -> Opcodes.ACONST_NULL;
          case 'J' -> Opcodes.LCONST_0;
          case 'D' -> Opcodes.DCONST_0;
          case 'F' -> Opcodes.FCONST_0;
          default -> Opcodes.ICONST_0;
        });
  }

  private boolean isReset(String name) {
    Boolean isReset = areReset.get(name);
    if (isReset == null) {
      isReset = isRewritten.test(name) && needsReset(name);
      areReset.put(name, isReset);
    }
    return isReset;
  }

  private boolean needsReset(String name) {
    ClassNode type = hierarchy.header(name);
    if (isInterface(type)) {
      // Only since Java 8 can an interface have static methods.
      List<FieldNode> variables = type.fields.stream().filter(StaticReset::isVariable).toList();
      return (type.version & 0xffff) >= Opcodes.V1_8
          && !variables.isEmpty()
          && variables.stream().allMatch(field -> field.desc.length() > 1);
    }
    if ("java/lang/Enum".equals(type.superName)) {
      // Annotations and tools keep enum constants, so an enum without state keeps its identity.
      return !type.fields.stream().allMatch(field -> isEnumData(field, name))
          || (JvmFlags.SIMULATES_HOSTS && mayDifferBetweenProcesses(type));
    }
    return type.fields.stream().anyMatch(StaticReset::isVariable)
        || (JvmFlags.SIMULATES_HOSTS && type.superName != null && isReset(type.superName))
        || type.methods.stream().anyMatch(method -> method.name.equals("<clinit>"));
  }

  /** Returns whether an enum has a computed setting, or a constant with fields of its own. */
  private boolean mayDifferBetweenProcesses(ClassNode type) {
    return type.fields.stream().anyMatch(f -> isVariable(f) && !f.desc.endsWith(type.name + ";"))
        || type.innerClasses.stream()
            .filter(inner -> inner.innerName == null)
            .map(inner -> hierarchy.header(inner.name))
            .anyMatch(body -> type.name.equals(body.superName) && !body.fields.isEmpty());
  }

  private static boolean isEnumData(FieldNode field, String owner) {
    return (field.access & Opcodes.ACC_FINAL) != 0
        && (field.desc.length() == 1
            || field.desc.equals("Ljava/lang/String;")
            || field.desc.endsWith("L" + owner + ";"));
  }

  private static boolean isVariable(FieldNode field) {
    return isStatic(field.access)
        && (field.value == null || (field.access & Opcodes.ACC_FINAL) == 0);
  }

  private static boolean isStatic(int access) {
    return (access & Opcodes.ACC_STATIC) != 0;
  }

  /**
   * Returns whether a type's fields must stay final. A JVM for hosts verifies no class, so that
   * interfaces of any age can be treated as classes.
   */
  private static boolean isInterface(ClassNode type) {
    return (type.access & Opcodes.ACC_INTERFACE) != 0 && !JvmFlags.SIMULATES_HOSTS;
  }

  /** Resolves a field as section 5.4.3.2 of the JVM's specification does. */
  private @Nullable String declaringClass(@Nullable String owner, String name) {
    if (owner == null) {
      return null;
    }
    ClassNode type = hierarchy.header(owner);
    if (type.fields.stream().anyMatch(field -> field.name.equals(name))) {
      return owner;
    }
    for (String parent : type.interfaces) {
      String found = declaringClass(parent, name);
      if (found != null) {
        return found;
      }
    }
    return declaringClass(type.superName, name);
  }

  private static InsnList use(String name) {
    return list(number(name), hook("use", "I"));
  }

  private static LdcInsnNode number(String name) {
    return new LdcInsnNode(StaticState.register(name.replace('/', '.')));
  }

  private static MethodInsnNode hook(String name, String parameter) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, RUNTIME, name, "(" + parameter + ")V");
  }
}
