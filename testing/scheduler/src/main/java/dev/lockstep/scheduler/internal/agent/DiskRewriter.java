package dev.lockstep.scheduler.internal.agent;

import static dev.lockstep.scheduler.internal.bytecode.Bytecode.list;

import dev.lockstep.scheduler.internal.bytecode.Bytecode;
import dev.lockstep.scheduler.internal.disk.FileHooks;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Connects the JDK's lowest Java methods for files to {@link FileHooks}, in a JVM for hosts. */
final class DiskRewriter implements ClassFileTransformer {
  private static final String HOOKS = Type.getInternalName(FileHooks.class);
  private static final String OBJECT = "Ljava/lang/Object;";
  private static final String STRING = "Ljava/lang/String;";

  /** The place of each hook begins with the hook's name. */
  private static final String PLACES =
      """
      onPath java/io/File deleteOnExit(
      onPath java/io/FileInputStream open(
      onPath java/io/FileOutputStream open(
      onPath java/io/RandomAccessFile open(
      onPath java/io/UnixFileSystem resolve(Ljava/io/File canonicalize( getBooleanAttributes( list(
      onPath java/io/UnixFileSystem hasBooleanAttributes( checkAccess( getLastModifiedTime( delete(
      onPath java/io/UnixFileSystem getLength( setPermission( createFileExclusively( rename(
      onPath java/io/UnixFileSystem createDirectory( setLastModifiedTime( setReadOnly( getSpace(
      onPath java/io/UnixFileSystem getNameMax(
      onPath sun/nio/fs/UnixPath toAbsolutePath()Lsun register(
      onPath sun/nio/fs/LinuxFileSystem newWatchService(
      onPath sun/nio/fs/UnixNativeDispatcher open( link( unlink( mknod( rename( mkdir( rmdir( stat(
      onPath sun/nio/fs/UnixNativeDispatcher readlink( realpath( symlink( stat2( lstat( chown(
      onPath sun/nio/fs/UnixNativeDispatcher lchown( chmod( opendir( access( statvfs( fchmodat(
      onPath sun/nio/fs/UnixNativeDispatcher openatSupported( utimensat(
      onOpenFile java/io/FileDescriptor set( sync( close(
      onOpenFile java/io/FileOutputStream write(I write([B) write([BII
      onOpenFile java/io/RandomAccessFile write(I writeBytes([B setLength(
      onOpenFile java/nio/MappedMemoryUtils force(
      onOpenFile sun/nio/ch/FileDispatcherImpl transferTo( transferFrom(
      onOpenFile sun/nio/ch/FileKey hashCode(
      onOpenFile sun/nio/ch/UnixFileDispatcherImpl write( pwrite( writev( force( truncate( map(
      onOpenFile sun/nio/ch/UnixFileDispatcherImpl lock( release(
      onOpenFile sun/nio/fs/LinuxFileSystem directCopy( bufferedCopy(
      onOpenFile sun/nio/fs/UnixDirectoryStream closeImpl(
      onOpenFile sun/nio/fs/UnixNativeDispatcher close(I) fstat( futimens( readdir(
      onOpenFile sun/nio/fs/UnixNativeDispatcher fchmod( fchown( fsetxattr( fremovexattr(
      onBuffer java/io/BufferedOutputStream <init>(
      onBuffer java/io/BufferedWriter <init>(
      onBuffer sun/nio/cs/StreamEncoder <init>(
      field java/io/File$TempDirectory TMPDIR
      field java/nio/file/TempFileHelper tmpdir
      field java/util/zip/ZipFile$Source files
      field sun/nio/ch/FileLockTable lockMap
      field sun/nio/ch/SimpleAsynchronousFileChannelImpl defaultExecutor
      """;

  /** The hook for each beginning of a member's name and descriptor, for each class. */
  private final Map<String, Map<String, String>> hooks = new HashMap<>();

  private final Set<String> missing = new TreeSet<>();

  private DiskRewriter() {}

  /** Rewrites the classes, and returns the places for which a hook is missing. */
  static Set<String> install(Instrumentation jvm)
      throws ClassNotFoundException, UnmodifiableClassException {
    Map<String, Set<Module>> opened = new HashMap<>();
    for (String name :
        Bytecode.words("java.io java.nio sun.nio.ch sun.nio.cs sun.nio.fs jdk.internal.misc")) {
      opened.put(name, Set.of(FileHooks.class.getModule()));
    }
    jvm.redefineModule(Object.class.getModule(), Set.of(), Map.of(), opened, Set.of(), Map.of());
    // These initialisers must see the real properties, and must not create a pool in a run.
    Class.forName(FileHooks.class.getPackageName() + ".FileTree");
    Class.forName("sun.nio.ch.SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder");
    var rewriter = new DiskRewriter();
    for (String line : PLACES.lines().toList()) {
      List<String> words = Bytecode.words(line);
      for (String member : words.subList(2, words.size())) {
        rewriter.hooks.putIfAbsent(words.get(1), new HashMap<>());
        rewriter.hooks.get(words.get(1)).put(member, words.getFirst());
        rewriter.missing.add(words.get(1) + " " + member);
      }
    }
    var classes = new Class<?>[rewriter.hooks.size()];
    int count = 0;
    for (String name : rewriter.hooks.keySet()) {
      classes[count++] = Class.forName(name.replace('/', '.'));
    }
    jvm.addTransformer(rewriter, true);
    jvm.retransformClasses(classes);
    return rewriter.missing;
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> old,
      ProtectionDomain domain,
      byte[] bytes) {
    Map<String, String> members = loader == null ? hooks.get(name) : null;
    if (members == null) {
      return null;
    }
    ClassNode type = Bytecode.read(bytes);
    Set<String> installed = new TreeSet<>();
    for (MethodNode method : type.methods) {
      boolean isHooked = false;
      for (var member : members.entrySet()) {
        if (rewrite(type, method, member.getKey(), member.getValue())) {
          installed.add(name + " " + member.getKey());
          isHooked = true;
        }
      }
      // Another JDK may have a further system call, which would reach the real machine's files.
      if (type.name.endsWith("/UnixNativeDispatcher")
          && method.desc.contains("UnixPath;")
          && !method.name.equals("copyToNativeBuffer")
          && !isHooked) {
        missing.add(name + " " + method.name);
      }
    }
    byte[] rewritten = Bytecode.write(type);
    // The JVM ignores an exception of this method, so only a success may count.
    missing.removeAll(installed);
    return rewritten;
  }

  private static boolean rewrite(ClassNode type, MethodNode method, String member, String hook) {
    if (hook.equals("field")) {
      return filterField(method, member);
    }
    if (!(method.name + method.desc).startsWith(member) || method.instructions.size() == 0) {
      return false;
    }
    if (hook.equals("onBuffer")) {
      for (AbstractInsnNode at : method.instructions.toArray()) {
        if (at.getOpcode() == Opcodes.RETURN) {
          method.instructions.insertBefore(
              at, list(new VarInsnNode(Opcodes.ALOAD, 0), call(hook, "(" + OBJECT + ")V")));
        }
      }
    } else {
      Bytecode.runInsteadIfSimulated(type, method, delegate(type, method, hook));
    }
    return true;
  }

  private static boolean filterField(MethodNode method, String name) {
    boolean found = false;
    for (AbstractInsnNode at : method.instructions.toArray()) {
      if (at instanceof FieldInsnNode field
          && at.getOpcode() == Opcodes.GETSTATIC
          && field.name.equals(name)) {
        method.instructions.insert(
            at,
            list(
                new LdcInsnNode(name),
                call("field", "(" + OBJECT + STRING + ")" + OBJECT),
                new TypeInsnNode(Opcodes.CHECKCAST, Type.getType(field.desc).getInternalName())));
        found = true;
      }
    }
    return found;
  }

  /** Returns a body that passes the method's name, receiver and arguments to a hook. */
  private static InsnList delegate(ClassNode type, MethodNode method, String hook) {
    boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    Type[] parameters = Type.getArgumentTypes(method.desc);
    InsnList code =
        list(
            new LdcInsnNode(type.name + "." + method.name + method.desc),
            isStatic ? new InsnNode(Opcodes.ACONST_NULL) : new VarInsnNode(Opcodes.ALOAD, 0),
            new LdcInsnNode(parameters.length),
            new TypeInsnNode(Opcodes.ANEWARRAY, "java/lang/Object"));
    int slot = isStatic ? 0 : 1;
    for (int i = 0; i < parameters.length; slot += parameters[i++].getSize()) {
      code.add(list(new InsnNode(Opcodes.DUP), new LdcInsnNode(i)));
      code.add(new VarInsnNode(parameters[i].getOpcode(Opcodes.ILOAD), slot));
      if (parameters[i].getSort() < Type.ARRAY) {
        String box = "java/lang/" + boxName(parameters[i]);
        String descriptor = "(" + parameters[i] + ")L" + box + ";";
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, box, "valueOf", descriptor));
      }
      code.add(new InsnNode(Opcodes.AASTORE));
    }
    code.add(call(hook, "(" + STRING + OBJECT + "[" + OBJECT + ")" + OBJECT));
    Type result = Type.getReturnType(method.desc);
    if (result.getSort() >= Type.ARRAY) {
      code.add(new TypeInsnNode(Opcodes.CHECKCAST, result.getInternalName()));
    } else if (result.getSort() != Type.VOID) {
      String box = result.getSort() == Type.BOOLEAN ? "java/lang/Boolean" : "java/lang/Number";
      code.add(new TypeInsnNode(Opcodes.CHECKCAST, box));
      String unbox = result.getClassName() + "Value";
      code.add(new MethodInsnNode(Opcodes.INVOKEVIRTUAL, box, unbox, "()" + result));
    }
    code.add(new InsnNode(result.getOpcode(Opcodes.IRETURN)));
    return code;
  }

  private static String boxName(Type primitive) {
    return switch (primitive.getSort()) {
      case Type.BOOLEAN -> "Boolean";
      case Type.INT -> "Integer";
      case Type.LONG -> "Long";
      default -> throw new IllegalArgumentException(primitive.toString());
    };
  }

  private static MethodInsnNode call(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, descriptor);
  }
}
