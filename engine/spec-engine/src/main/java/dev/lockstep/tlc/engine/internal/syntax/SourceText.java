package dev.lockstep.tlc.engine.internal.syntax;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.Location;
import tla2sany.st.SyntaxTreeConstants;
import tla2sany.st.TreeNode;

/** Reconstructs the source text of a syntax node on a single line. */
public final class SourceText {

  /**
   * The prefix of the names of nonterminals. An empty nonterminal has its name as its image, which
   * is not source text.
   */
  private static final String NONTERMINAL_PREFIX = "N_";

  /** The kinds of syntax nodes that contain the name of a record's field. */
  private static final Set<Integer> FIELD_PARENTS =
      Set.of(
          SyntaxTreeConstants.N_FieldVal,
          SyntaxTreeConstants.N_FieldSet,
          SyntaxTreeConstants.N_RecordComponent,
          SyntaxTreeConstants.N_ExceptComponent);

  private final StringBuilder text = new StringBuilder();
  private int line;
  private int column;
  private boolean afterWord;

  private SourceText() {}

  public static String of(SemanticNode node) {
    if (node instanceof AtNode) {
      // The source position of @ is that of the whole EXCEPT clause.
      return "@";
    }
    TreeNode tree = node.getTreeNode();
    return tree == null ? node.toString() : of(tree);
  }

  public static String of(TreeNode tree) {
    SourceText source = new SourceText();
    forEachToken(tree, source::append);
    return source.text.toString();
  }

  /** Returns the text of a node with some identifiers replaced. Record fields keep their names. */
  public static String renamed(SemanticNode node, Map<String, String> newNames) {
    Set<Location> fields = new HashSet<>();
    collectFields(node.getTreeNode(), fields);
    SourceText source = new SourceText();
    forEachToken(
        node.getTreeNode(),
        (token, location) ->
            source.append(
                fields.contains(location) ? token : newNames.getOrDefault(token, token),
                location,
                isSymbolInWords(token, location)));
    return source.text.toString();
  }

  private static void collectFields(TreeNode tree, Set<Location> fields) {
    for (TreeNode child : tree.heirs()) {
      // An identifier in an expression is never a direct child, because a nonterminal wraps it.
      if (FIELD_PARENTS.contains(tree.getKind()) && child.getKind() < SyntaxTreeConstants.NULL_ID) {
        fields.add(child.getLocation());
      }
      collectFields(child, fields);
    }
  }

  /** Passes each token below a node, with its location, to a callback, in source order. */
  static void forEachToken(TreeNode tree, BiConsumer<String, Location> action) {
    TreeNode[] children = tree.heirs();
    if (children != null && children.length > 0) {
      for (TreeNode child : children) {
        forEachToken(child, action);
      }
      return;
    }
    String token = tree.getImage();
    if (token == null
        || token.isEmpty()
        || (tree.getKind() >= SyntaxTreeConstants.NULL_ID
            && token.startsWith(NONTERMINAL_PREFIX))) {
      return;
    }
    Location location = tree.getLocation();
    if (location != null && location.beginLine() > 0) {
      action.accept(token, location);
    }
  }

  private void append(String token, Location location) {
    append(token, location, isSymbolInWords(token, location));
  }

  private void append(String token, Location location, boolean word) {
    boolean apart = location.beginLine() != line || location.beginColumn() > column + 1;
    if (!text.isEmpty() && (apart || word || afterWord)) {
      text.append(' ');
    }
    afterWord = word;
    text.append(token);
    line = location.endLine();
    column = location.endColumn();
  }

  /**
   * Returns whether a token is a Unicode symbol that the parser has turned into an ASCII word. The
   * symbol takes one column and needs no surrounding spaces, but the word does.
   */
  private static boolean isSymbolInWords(String token, Location location) {
    return location.beginColumn() == location.endColumn()
        && token.length() > 1
        && Character.isLetter(token.charAt(token.length() - 1));
  }
}
