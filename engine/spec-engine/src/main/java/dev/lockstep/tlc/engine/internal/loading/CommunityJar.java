package dev.lockstep.tlc.engine.internal.loading;

import dev.lockstep.tlc.internal.SourceEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A release of the CommunityModules. Its Java classes need TLC 1.8, so they are never loaded. Their
 * annotations only tell which operators TLC would evaluate in Java.
 */
final class CommunityJar {

  private static final String PACKAGE = "tlc2/overrides/";

  private final Path file;
  private final Map<String, Set<String>> overriddenByModule = new HashMap<>();
  private final Map<String, Set<String>> classesByModule = new HashMap<>();

  private CommunityJar(Path file) {
    this.file = file;
  }

  /** Reads a jar, and returns empty if it is not a release of the CommunityModules. */
  static Optional<CommunityJar> read(Path file) {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      if (zip.getEntry("SequencesExt.tla") == null
          || zip.getEntry(PACKAGE + "IOUtils.class") == null) {
        return Optional.empty();
      }
      CommunityJar jar = new CommunityJar(file);
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().startsWith(PACKAGE) && entry.getName().endsWith(".class")) {
          try (InputStream bytes = zip.getInputStream(entry)) {
            jar.readAnnotations(bytes.readAllBytes());
          }
        }
      }
      return Optional.of(jar);
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      // A damaged jar is reported when a module or a class is looked up in it.
      return Optional.empty();
    }
  }

  /** Returns the names of the operators of a module that this release implements in Java. */
  Set<String> overridden(String module) {
    return overriddenByModule.getOrDefault(module, Set.of());
  }

  /** Returns the names of the classes that implement operators of a module. */
  Set<String> classes(String module) {
    return classesByModule.getOrDefault(module, Set.of());
  }

  /** Returns the text of a module of this release. */
  Optional<String> text(String module) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ZipEntry entry = zip.getEntry(module + ".tla");
      return entry == null
          ? Optional.empty()
          : Optional.of(SourceEncoding.decode(zip.getInputStream(entry).readAllBytes()));
    }
  }

  /** Returns whether a resource is an entry of this jar. */
  boolean contains(URL resource) throws IOException {
    try {
      return resource.getProtocol().equals("jar")
          && resource.openConnection() instanceof JarURLConnection entry
          && Files.isSameFile(file, Path.of(entry.getJarFileURL().toURI()));
    } catch (URISyntaxException | IllegalArgumentException | FileSystemNotFoundException e) {
      return false;
    }
  }

  private void readAnnotations(byte[] classFile) {
    // ASM rejects the class files of a later Java, although their annotations have the same format.
    ByteBuffer.wrap(classFile).putInt(Integer.BYTES, Opcodes.V17);
    ClassReader type = new ClassReader(classFile);
    MethodVisitor annotations =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            return descriptor.startsWith("L" + PACKAGE)
                ? new OverrideAnnotation(type.getClassName().replace('/', '.'))
                : null;
          }
        };
    type.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return annotations;
          }
        },
        ClassReader.SKIP_CODE);
  }

  /** Records the operator that one of TLC's annotations names. */
  private final class OverrideAnnotation extends AnnotationVisitor {
    private final String type;
    private String module = "";
    private String operator = "";

    OverrideAnnotation(String type) {
      super(Opcodes.ASM9);
      this.type = type;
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
      overriddenByModule.computeIfAbsent(module, absent -> new HashSet<>()).add(operator);
      classesByModule.computeIfAbsent(module, absent -> new TreeSet<>()).add(type);
    }
  }
}
