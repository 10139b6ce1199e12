package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.loading.UnicodeText;
import org.jspecify.annotations.Nullable;
import pcal.PcalBuiltInSymbols;
import tla2tex.Symbol;

/**
 * Allows the Unicode symbols of TLA+ in PlusCal algorithms, as release 1.8 does. The symbols are
 * copied to the translation unchanged.
 */
@Only17
final class UnicodeAlgorithm {

  private UnicodeAlgorithm() {}

  @After({"pcal.PcalBuiltInSymbols.IsBuiltInSymbol", "pcal.PcalBuiltInSymbols.IsBuiltInPrefix"})
  static boolean isSymbol(boolean isAscii, String token) {
    return isAscii || token.equals("⟩_") || UnicodeText.asciiForm(token).isPresent();
  }

  /**
   * Returns the kind of a symbol. The translator only distinguishes brackets from other symbols.
   */
  @After("pcal.PcalBuiltInSymbols.GetBuiltInSymbol")
  static @Nullable Symbol describe(@Nullable Symbol known, String token) {
    if (known != null || !isSymbol(/* isAscii= */ false, token)) {
      return known;
    }
    return PcalBuiltInSymbols.GetBuiltInSymbol(
        token.equals("⟨") ? "<<" : token.startsWith("⟩") ? ">>" : "+");
  }

  /** Lets a symbol stand for its ASCII form where the translator looks for a certain token. */
  @Redirect(
      instruction = "equals",
      in = {
        "pcal.ParseAlgorithm.GetVarDecl",
        "pcal.ParseAlgorithm.GetAssign",
        "pcal.ParseAlgorithm.GobbleThis",
        "pcal.ParseAlgorithm.GobbleEqualOrIf",
        "pcal.Tokenize.TokenOut",
        "pcal.Tokenize.IsDelimiter",
        "pcal.TLAExpr.findNextInstanceIn"
      })
  static boolean isToken(String token, Object expected) {
    return token.equals(expected) || UnicodeText.asciiForm(token).orElse(token).equals(expected);
  }
}
