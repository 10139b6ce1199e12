package dev.lockstep.scheduler.internal.rewrite;

import static dev.lockstep.scheduler.internal.bytecode.Bytecode.list;

import dev.lockstep.scheduler.internal.bytecode.Bytecode;
import dev.lockstep.scheduler.internal.runtime.AccessHooks;
import dev.lockstep.scheduler.internal.runtime.StaleReads;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Connects a method that already has its scheduling points to {@link StaleReads}.
 *
 * <p>A thread may have acquired something after it has read a volatile field or entered a monitor,
 * and whenever it comes from code without these hooks: by a return, an exception or a callback.
 */
final class StaleReadRewriter {
  private static final String HOOKS = Type.getInternalName(StaleReads.class);
  private static final String POINTS = Type.getInternalName(AccessHooks.class);

  /** The methods of the JDK that neither synchronise nor use the program's fields and arrays. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "java/lang/((Strict)?Math|Boolean|Character|Byte|Short|Integer|Long|Float|Double|String)"
              + "\\.(?!get)\\w+\\(([ZCBSIJFD]|Ljava/lang/String;)*\\)"
              + "|java/lang/Thread\\.(sleep|yield|onSpinWait|currentThread)\\("
              + "|java/lang/(System\\.(nanoTime|currentTimeMillis)|Object\\.<init>)\\("
              + "|java/time/Duration\\.of\\w+\\(J\\)"
              + "|java/util/(Objects\\.requireNonNull|concurrent/TimeUnit\\.sleep)\\(");

  /**
   * The classes that can order a thread's writes for a reader that does not synchronise: by a
   * fence, by a store with release semantics, or by setting a final field.
   */
  private static final Pattern FENCES =
      Pattern.compile(
          "java/lang/(invoke|reflect)/|java/io/ObjectInput|(sun|jdk/internal)/misc/Unsafe"
              + "|java/util/concurrent/atomic/\\w+Updater");

  private final ClassNode type;
  private final MethodNode method;
  private final InsnList code;
  private final ClassHierarchy hierarchy;

  /** The scheduling point of the next instruction that uses a field or an element. */
  private @Nullable MethodInsnNode point;

  StaleReadRewriter(ClassNode type, MethodNode method, ClassHierarchy hierarchy) {
    this.type = type;
    this.method = method;
    code = method.instructions;
    this.hierarchy = hierarchy;
  }

  void rewrite() {
    int transfer = transfer(method.name, method.desc);
    boolean freezes =
        method.name.equals("<init>")
            && type.fields.stream()
                .anyMatch(
                    field ->
                        (field.access & (Opcodes.ACC_FINAL | Opcodes.ACC_STATIC))
                            == Opcodes.ACC_FINAL);
    for (AbstractInsnNode at : code.toArray()) {
      int opcode = at.getOpcode();
      if (at instanceof MethodInsnNode call) {
        hookCall(call);
      } else if (at instanceof FieldInsnNode field) {
        hookField(field);
      } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
        hookPlainAccess(at, true);
      } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
        hookPlainAccess(at, false);
      } else if (opcode == Opcodes.MONITORENTER) {
        code.insert(at, hook("acquire"));
      } else if (opcode == Opcodes.INVOKEDYNAMIC) {
        // A lambda keeps what it captures in final fields.
        code.insert(at, list(hook("acquire"), hook("freeze")));
      } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
        code.insertBefore(at, freezes ? list(hook("freeze")) : list());
        code.insertBefore(at, hook("depart", ~transfer));
      }
    }
    // The exception may come from any code, also from a constructor with final fields.
    for (AbstractInsnNode at :
        method.tryCatchBlocks.stream().map(block -> block.handler).distinct().toList()) {
      while (at.getOpcode() < 0) {
        at = at.getNext();
      }
      code.insertBefore(at, list(hook("acquire"), hook("freeze")));
    }
    code.insert(hook("arrive", transfer));
  }

  private void hookCall(MethodInsnNode call) {
    if (call.owner.equals(POINTS) || call.owner.equals(Bytecode.HOOKS)) {
      point = call.name.equals("field") || call.name.equals("element") ? call : point;
      return;
    }
    String owner = hierarchy.declaringClass(call);
    if (!ClassPolicy.isShared(owner)) {
      code.insertBefore(call, hook("depart", transfer(call.name, call.desc)));
      code.insert(call, hook("arrive", ~transfer(call.name, call.desc)));
    } else if (!HARMLESS.matcher(owner + "." + call.name + call.desc).lookingAt()) {
      code.insert(call, hook(FENCES.matcher(owner).lookingAt() ? "fence" : "acquire"));
    }
  }

  private void hookField(FieldInsnNode field) {
    boolean reads = field.getOpcode() == Opcodes.GETFIELD || field.getOpcode() == Opcodes.GETSTATIC;
    int modifiers = hierarchy.modifiers(field);
    boolean isForeign = ClassPolicy.isShared(hierarchy.declaringClass(field));
    if (!isForeign && (modifiers & (Opcodes.ACC_FINAL | Opcodes.ACC_VOLATILE)) == 0) {
      hookPlainAccess(field, reads);
    } else if (reads && (isForeign || (modifiers & Opcodes.ACC_VOLATILE) != 0)) {
      // No hook has seen the constructor of a foreign class freeze its final fields.
      boolean isConstant =
          field.getOpcode() == Opcodes.GETSTATIC && field.owner.endsWith("/TimeUnit");
      code.insert(field, isConstant ? list() : list(hook("acquire")));
    }
    point = null;
  }

  private void hookPlainAccess(AbstractInsnNode at, boolean reads) {
    if (point != null) {
      point.owner = HOOKS;
      code.insert(at, reads ? list(hook("restore")) : list());
    }
    point = null;
  }

  /** Returns the number of a call. Its complement is the number of the return. */
  private static int transfer(String name, String descriptor) {
    return ((name + descriptor).hashCode() & Integer.MAX_VALUE) | 1;
  }

  private static MethodInsnNode hook(String name) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, "()V");
  }

  private static InsnList hook(String name, int transfer) {
    return list(
        new LdcInsnNode(transfer), new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, "(I)V"));
  }
}
