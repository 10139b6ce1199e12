package dev.lockstep.tlc.engine.internal.loading;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * An operator that a Java method implements according to one of TLC's annotations. The annotations
 * are read from the class file, because reflection fails for a class that needs another TLC.
 */
public record DeclaredOverride(String module, String operator) {

  /** Returns the operators that a class implements. */
  public static List<DeclaredOverride> in(Class<?> type) throws IOException {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file == null ? List.of() : in(file.readAllBytes());
    }
  }

  static List<DeclaredOverride> in(byte[] classFile) {
    // ASM rejects the class files of a later Java, although their annotations have the same format.
    ByteBuffer.wrap(classFile).putInt(Integer.BYTES, Opcodes.V17);
    List<DeclaredOverride> found = new ArrayList<>();
    MethodVisitor annotations =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            return descriptor.startsWith("Ltlc2/overrides/") ? new AnnotationReader(found) : null;
          }
        };
    new ClassReader(classFile)
        .accept(
            new ClassVisitor(Opcodes.ASM9) {
              @Override
              public MethodVisitor visitMethod(
                  int access, String name, String descriptor, String signature, String[] thrown) {
                return annotations;
              }
            },
            ClassReader.SKIP_CODE);
    return found;
  }

  /** Adds the operator that one annotation names to a list. */
  private static final class AnnotationReader extends AnnotationVisitor {
    private final List<DeclaredOverride> found;
    private String module = "";
    private String operator = "";

    AnnotationReader(List<DeclaredOverride> found) {
      super(Opcodes.ASM9);
      this.found = found;
    }

    @Override
    public void visit(String element, Object value) {
      if (element.equals("module")) {
        module = value.toString();
      } else if (element.equals("identifier") || element.equals("definition")) {
        operator = value.toString();
      }
    }

    @Override
    public void visitEnd() {
      found.add(new DeclaredOverride(module, operator));
    }
  }
}
