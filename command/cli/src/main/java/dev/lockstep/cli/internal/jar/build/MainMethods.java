package dev.lockstep.cli.internal.jar.build;

import dev.lockstep.cli.internal.jar.entry.Entry;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes the main class of one of TLC's programs call {@link Entry#run}. The rest of the class
 * stays, because other classes of TLC use it.
 */
final class MainMethods {

  private MainMethods() {}

  /**
   * Returns a class file with the new main method.
   *
   * @param original the class file of the bundled TLC, or null if it lacks this program
   */
  static byte[] redirect(String program, byte @Nullable [] original) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    if (original == null) {
      String name = program.replace('.', '/');
      writer.visit(Opcodes.V1_8, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
    } else {
      new ClassReader(original).accept(new MainRemover(writer), 0);
    }
    MethodVisitor main =
        writer.visitMethod(
            Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "main", "([Ljava/lang/String;)V", null, null);
    main.visitCode();
    main.visitLdcInsn(program);
    main.visitVarInsn(Opcodes.ALOAD, 0);
    main.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        Type.getInternalName(Entry.class),
        "run",
        "(Ljava/lang/String;[Ljava/lang/String;)V",
        /* isInterface= */ false);
    main.visitInsn(Opcodes.RETURN);
    main.visitMaxs(0, 0);
    main.visitEnd();
    return writer.toByteArray();
  }

  private static final class MainRemover extends ClassVisitor {
    MainRemover(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      return name.equals("main")
          ? null
          : super.visitMethod(access, name, descriptor, signature, exceptions);
    }
  }
}
