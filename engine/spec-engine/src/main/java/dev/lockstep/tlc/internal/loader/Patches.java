package dev.lockstep.tlc.internal.loader;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Patches TLC while its classes are loaded. Each patch has hook methods, and names the methods of
 * TLC that must call these hooks. This class inserts the calls into TLC's methods. The page
 * docs/dev/tlc-patches.md lists the faults that the patches correct.
 */
public final class Patches {

  /** The package of the patches, with a trailing dot. */
  static final String PACKAGE = TlcClassLoader.ENGINE + "patch.";

  /** The simple names of the patch classes. A test checks that the list is complete. */
  static final List<String> NAMES =
      List.of(
          "ActionComposition",
          "AppliedFunction",
          "ArgumentCache",
          "ArgumentCount",
          "BagCounts",
          "BoundTuple",
          "CachedExpression",
          "CallAndGoto",
          "CapturedName",
          "CheckerQueries",
          "ComponentScan",
          "ConjunctOwner",
          "CopiedFunction",
          "DeferredSymmetry",
          "Division",
          "EmptyFunction",
          "EmptyPowerSet",
          "EmptyStateCopy",
          "EndlessEvaluation",
          "ExpensiveDefinition",
          "FunctionAsSequence",
          "FunctionForms",
          "FunctionMode",
          "FunctionOrder",
          "FunctionParameters",
          "InstanceEnabled",
          "IntervalFunction",
          "JsonNumber",
          "KeySearch",
          "LambdaMode",
          "LargestInteger",
          "LiteralOperator",
          "LongConjunction",
          "MissingField",
          "MixedPermutations",
          "MixedSuccessors",
          "NamesakeLevel",
          "NestedSpec",
          "NewString",
          "NoAction",
          "OperatorTable",
          "PlusCalOutput",
          "PostconditionModules",
          "ProductLevel",
          "ProductSets",
          "RandomChoices",
          "RecordedSteps",
          "RecursiveFormula",
          "ReplacedConstant",
          "SelectByJavaOperator",
          "SharedExcept",
          "SharedValue",
          "SortedWhileRead",
          "StateLevel",
          "StateStack",
          "StringAsSequence",
          "StrongFairness",
          "SubsetAssignment",
          "SubsetsOfOneSize",
          "SubstitutionArity",
          "TemporalConnectives",
          "TemporalOperators",
          "UnchangedConstant",
          "UnicodeAlgorithm",
          "UnicodeSymbols",
          "UnionMember",
          "UnlikeFields",
          "UnlistedValue",
          "VariableProperty",
          "WholeRelation",
          "WrappedVariable");

  /** The hooks of all patches. */
  public static final List<PatchHook> HOOKS = read();

  private static final Map<String, List<PatchHook>> BY_CLASS =
      HOOKS.stream().collect(Collectors.groupingBy(PatchHook::type));

  private Patches() {}

  private static List<PatchHook> read() {
    List<PatchHook> hooks = new ArrayList<>();
    for (String name : NAMES) {
      String file = PACKAGE.replace('.', '/').concat(name).concat(".class");
      try {
        hooks.addAll(PatchHook.readAll(ClassFiles.BRIDGE.read(file).orElseThrow()));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read " + file, e);
      }
    }
    return List.copyOf(hooks);
  }

  /**
   * Returns the bytes of the class {@code name} of {@code tlc} with all patches applied. Most
   * classes are unchanged.
   */
  static byte[] apply(String name, byte[] bytes, TlcJars tlc) {
    return apply(name, bytes, tlc, applied -> {});
  }

  /**
   * Like {@link #apply(String, byte[], TlcJars)}, with a callback. A hook is skipped if this
   * release of TLC lacks its target method.
   *
   * @param applied called with each hook that is inserted
   */
  static byte[] apply(String name, byte[] bytes, TlcJars tlc, Consumer<PatchHook> applied) {
    boolean isPatch = name.startsWith(PACKAGE) && NAMES.contains(name.substring(PACKAGE.length()));
    List<PatchHook> hooks = new ArrayList<>();
    for (PatchHook hook : BY_CLASS.getOrDefault(name, List.of())) {
      if (!hook.only17() || tlc.isRelease17()) {
        hooks.add(hook);
      }
    }
    if (!isPatch && hooks.isEmpty()) {
      return bytes;
    }
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(isPatch ? new PatchOpener(writer) : new HookInserter(writer, hooks, applied), 0);
    return writer.toByteArray();
  }

  /** Inserts hooks into the methods of a class of TLC. */
  private static final class HookInserter extends ClassVisitor {
    private final List<PatchHook> hooks;
    private final Consumer<PatchHook> applied;

    HookInserter(ClassVisitor next, List<PatchHook> hooks, Consumer<PatchHook> applied) {
      super(Opcodes.ASM9, next);
      this.hooks = hooks;
      this.applied = applied;
    }

    /**
     * Makes all fields public, because patches read fields that are public in one release of TLC
     * and private in the next.
     */
    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object value) {
      int opened = (access & ~(Opcodes.ACC_PRIVATE | Opcodes.ACC_PROTECTED)) | Opcodes.ACC_PUBLIC;
      return super.visitField(opened, name, descriptor, signature, value);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      MethodVisitor method = super.visitMethod(access, name, descriptor, signature, exceptions);
      for (PatchHook hook : hooks) {
        if ((access & Opcodes.ACC_BRIDGE) == 0
            && PatchHook.selects(hook.method(), name, descriptor)) {
          HookedMethod hooked = new HookedMethod(method, hook, access, descriptor, applied);
          if (hook.kind() == PatchHook.Kind.REPLACE) {
            hooked.writeReplacement();
            return null;
          }
          method = hooked;
        }
      }
      return method;
    }
  }

  /**
   * Makes a patch and its hooks public, so that TLC's packages can call them. They are
   * package-private in the source, because they are not API.
   */
  private static final class PatchOpener extends ClassVisitor {
    PatchOpener(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visit(
        int version, int access, String name, String signature, String parent, String[] others) {
      super.visit(version, access | Opcodes.ACC_PUBLIC, name, signature, parent, others);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      int opened = access == Opcodes.ACC_STATIC ? access | Opcodes.ACC_PUBLIC : access;
      return super.visitMethod(opened, name, descriptor, signature, exceptions);
    }
  }
}
