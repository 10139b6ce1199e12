package dev.lockstep.scheduler.internal.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the declarations of fields and methods in class files, without loading the classes. This
 * class is not thread-safe.
 */
final class ClassHierarchy {
  /** The descriptors that a public method of the JDK can have. */
  private static final Pattern JDK_DESCRIPTOR =
      Pattern.compile("([^L]|L(javax?|jdk|com/sun|org/w3c|org/xml)/[^;]*;)*+");

  private final Map<String, ClassNode> classes = new HashMap<>();
  private final Function<String, @Nullable URL> files;

  ClassHierarchy(Function<String, @Nullable URL> files) {
    this.files = files;
  }

  /**
   * Returns the modifiers of a field. A field that no superclass declares is the constant of an
   * interface.
   */
  int modifiers(FieldInsnNode access) {
    for (String name = access.owner; name != null; name = header(name).superName) {
      for (FieldNode field : header(name).fields) {
        if (field.name.equals(access.name)) {
          return field.access;
        }
      }
    }
    return Opcodes.ACC_FINAL;
  }

  /** Returns the class that declares a field. */
  String declaringClass(FieldInsnNode access) {
    for (String name = access.owner; name != null; name = header(name).superName) {
      if (header(name).fields.stream().anyMatch(field -> field.name.equals(access.name))) {
        return name;
      }
    }
    return access.owner;
  }

  /**
   * Returns the class that declares a method, or the first shared class on the way to that class.
   */
  String declaringClass(MethodInsnNode call) {
    for (String name = call.owner; name != null; name = header(name).superName) {
      if (ClassPolicy.isShared(name)) {
        return name;
      }
      for (MethodNode method : header(name).methods) {
        if (method.name.equals(call.name) && method.desc.equals(call.desc)) {
          return name;
        }
      }
    }
    return call.owner;
  }

  /**
   * Returns whether a call may run a method of the JDK that shares state, although the call names a
   * type without points. A class can implement the program's interface with methods that it
   * inherits, and the JDK's atomic variables are numbers.
   */
  boolean isIndirect(MethodInsnNode call) {
    if (call.getOpcode() == Opcodes.INVOKEVIRTUAL) {
      return call.owner.equals("java/lang/Number");
    }
    return call.getOpcode() == Opcodes.INVOKEINTERFACE
        && !ClassPolicy.isShared(call.owner)
        && JDK_DESCRIPTOR.matcher(call.desc).matches();
  }

  /** Returns a class without its code, or an empty one if it is not on the class path. */
  ClassNode header(String name) {
    return classes.computeIfAbsent(name, this::read);
  }

  private ClassNode read(String name) {
    var type = new ClassNode();
    URL file = files.apply(name + ".class");
    try (InputStream in = file == null ? null : file.openStream()) {
      if (in != null) {
        new ClassReader(in).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
      }
      return type;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
