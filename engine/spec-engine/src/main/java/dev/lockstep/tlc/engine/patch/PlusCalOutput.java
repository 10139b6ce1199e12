package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.programs.PlusCalProgram;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Vector;
import java.util.zip.CRC32;
import pcal.AST;
import pcal.PcalParams;
import pcal.TLAToken;

/**
 * Makes the program {@code pcal.trans} write the same files as in release 1.8, so that a change of
 * jar does not change a module. That release declares {@code pc} first, has other checksums, and
 * has the option {@code -noold}.
 */
@Only17
@SuppressWarnings("JdkObsolete") // The translator uses vectors.
final class PlusCalOutput {

  private PlusCalOutput() {}

  /**
   * Moves {@code pc} to the front of the variables and of their declarations. A check that
   * translates an algorithm itself keeps the earlier order, on which its checkpoints depend.
   */
  @Redirect(instruction = "addElement", in = "pcal.PcalTLAGen.GenVarsAndDefs")
  static void add(Vector<Object> variables, Object variable) {
    Object name = variable instanceof AST.VarDecl declaration ? declaration.var : variable;
    boolean isFirst = PlusCalProgram.isRunning() && "pc".equals(name);
    variables.add(isFirst ? 0 : variables.size(), variable);
  }

  /** Includes the columns of bullets in the text from which an algorithm's checksum is computed. */
  @Redirect(instruction = "string", in = "pcal.TLAExpr.toString")
  static String withColumn(TLAToken token) {
    boolean isBullet =
        token.type != TLAToken.STRING && (token.string.equals("/\\") || token.string.equals("\\/"));
    return isBullet
        ? "(col" + token.column + ") " + token.string.replace("\\", "\\\\")
        : token.string;
  }

  /**
   * Returns the checksum of an algorithm. In release 1.8, all fair algorithms have the same one.
   */
  @Redirect(
      instruction = "checksum(String)",
      in = "pcal.trans.performTranslation(List, ValidationCallBack)")
  static String checksum(String algorithm) {
    return crc(PcalParams.FairAlgorithm ? "fair" : algorithm);
  }

  /** Forgets the options and the fairness of the previous module's algorithm. */
  @Before("pcal.Validator.validate(List)")
  static void reset() {
    PcalParams.resetParams();
  }

  /** Returns the checksum to compare with a module's, which either release may have written. */
  @Redirect(instruction = "checksum(String)", in = "pcal.Validator.validate(List)")
  static String expectedChecksum(String algorithm, List<String> module) {
    String earlier = crc(algorithm.replaceAll("\"\\(col[0-9]+\\) ", "\""));
    return module.stream()
            .anyMatch(line -> line.contains("chksum(pcal)") && line.contains('"' + earlier + '"'))
        ? earlier
        : checksum(algorithm);
  }

  private static String crc(String text) {
    CRC32 checksum = new CRC32();
    checksum.update(text.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(checksum.getValue());
  }

  @Redirect(instruction = "delete", in = "pcal.trans.runMe")
  static boolean deleteOldFile(File old) {
    return PlusCalProgram.keepsOldFile() && old.delete();
  }

  @Redirect(instruction = "renameTo", in = "pcal.trans.runMe")
  static boolean saveOldFile(File module, File old) {
    return PlusCalProgram.keepsOldFile() && module.renameTo(old);
  }
}
