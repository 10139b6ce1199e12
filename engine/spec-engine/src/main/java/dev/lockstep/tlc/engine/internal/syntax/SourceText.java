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
    String rewritten = Connectives.text(node, SourceText::of);
    if (rewritten != null) {
      return rewritten;
    }
    TreeNode tree = node.getTreeNode();
    return tree == null ? node.toString() : of(tree);
  }

  public static String of(TreeNode tree) {
    SourceText source = new SourceText();
    forEachToken(tree, source::append);
    return source.text.toString();
  }

  /**
   * Returns the text of a node with some identifiers replaced. The fields of records and the
   * members of instances keep their names.
   */
  public static String renamed(SemanticNode node, Map<String, String> newNames) {
    Set<Location> members = new HashSet<>();
    collectMembers(node.getTreeNode(), members);
    SourceText source = new SourceText();
    forEachToken(
        node.getTreeNode(),
        (token, location) ->
            source.append(
                members.contains(location) ? token : newNames.getOrDefault(token, token),
                location,
                isSymbolInWords(token, location)));
    return source.text.toString();
  }

  private static void collectMembers(TreeNode tree, Set<Location> members) {
    boolean selectsMember =
        switch (tree.getKind()) {
          case SyntaxTreeConstants.N_FieldVal,
              SyntaxTreeConstants.N_FieldSet,
              SyntaxTreeConstants.N_RecordComponent,
              SyntaxTreeConstants.N_ExceptComponent ->
              true;
          // The first child is a prefix such as I!, which may be empty.
          case SyntaxTreeConstants.N_GeneralId -> tree.heirs()[0].heirs().length > 0;
          default -> false;
        };
    for (TreeNode child : tree.heirs()) {
      // The other identifiers are not direct children, because a nonterminal wraps each of them.
      if (selectsMember && child.getKind() < SyntaxTreeConstants.NULL_ID) {
        members.add(child.getLocation());
      }
      collectMembers(child, members);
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
    if (!text.isEmpty()
        && ((apart && !AlgorithmMap.isAttached(token, location)) || word || afterWord)) {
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
