package dev.lockstep.tlc.engine.internal.programs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import tla2sany.semantic.ExternalModuleTable;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.xml.SymbolContext;

/**
 * The XML document for parsed modules. Its element {@code context} has an entry for each module,
 * declaration and definition, and other elements refer to an entry by its {@code UID}.
 */
final class ModuleXml {

  private final ExternalModuleTable modules;
  private final Document document;

  /** The element that describes each symbol, by UID. */
  private final Map<String, Element> symbols = new HashMap<>();

  ModuleXml(ExternalModuleTable modules, boolean isRootOnly) throws ParserConfigurationException {
    this.modules = modules;
    document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
    ModuleNode root = modules.getRootModule();
    SymbolContext context = new SymbolContext();
    List<Element> references = new ArrayList<>();
    for (ModuleNode module : isRootOnly ? new ModuleNode[] {root} : modules.getModuleNodes()) {
      references.add(module.export(document, context));
    }
    Element entries = context.getContextElement(document);
    for (Element entry : children(entries)) {
      symbols.put(first(entry, "UID"), children(entry).getLast());
    }
    Node top = document.appendChild(document.createElement("modules"));
    top.appendChild(document.createElement("RootModule")).setTextContent(root.getName().toString());
    top.appendChild(entries);
    references.forEach(top::appendChild);
    if (isRootOnly) {
      removeImports(root, entries);
    }
  }

  Document document() {
    return document;
  }

  /** Removes the imported members of a module, except for the entries that its own members need. */
  private void removeImports(ModuleNode root, Element entries) {
    String uid = String.valueOf(root.getUid());
    Element module = symbol(uid);
    for (Element member : children(module)) {
      if (member.getTagName().endsWith("Ref")
          && !first(symbol(first(member, "UID")), "filename").equals(root.getName().toString())) {
        module.removeChild(member);
      }
    }
    Set<String> needed = new HashSet<>();
    Deque<String> pending = new ArrayDeque<>(List.of(uid));
    while (!pending.isEmpty()) {
      String next = pending.pop();
      if (needed.add(next)) {
        NodeList used = symbol(next).getElementsByTagName("UID");
        for (int i = 0, count = used.getLength(); i < count; i++) {
          pending.push(used.item(i).getTextContent());
        }
      }
    }
    for (Element entry : children(entries)) {
      if (!needed.contains(first(entry, "UID"))) {
        entries.removeChild(entry);
      }
    }
  }

  /** Adds the comments before each definition, which editors show as its documentation. */
  void addComments(boolean withoutDelimiters) {
    for (ModuleNode module : modules.getModuleNodes()) {
      for (OpDefNode definition : module.getOpDefs()) {
        Element symbol = symbols.get(String.valueOf(definition.getUid()));
        String text = String.join("\n", definition.getPreComments()).strip();
        if (symbol != null && !text.isEmpty() && first(symbol, "pre-comments").isEmpty()) {
          Element comments = document.createElement("pre-comments");
          comments.appendChild(document.createCDATASection(withoutDelimiters ? bare(text) : text));
          List<Element> parts = children(symbol);
          symbol.insertBefore(
              comments,
              parts.stream()
                  .filter(part -> part.getTagName().equals("params"))
                  .findAny()
                  .orElse(null));
        }
      }
    }
  }

  private static String bare(String comment) {
    return comment
        .lines()
        .map(
            line ->
                line.replaceAll("^\\s*(\\(\\*+\\)?|\\\\\\*+) ?|\\*+\\)\\s*$", "").stripTrailing())
        .collect(Collectors.joining("\n"))
        .strip();
  }

  private Element symbol(String uid) {
    return Objects.requireNonNull(symbols.get(uid), uid);
  }

  /** Returns the text of the first descendant with a name, or an empty string if there is none. */
  private static String first(Element parent, String name) {
    Node found = parent.getElementsByTagName(name).item(0);
    return found == null ? "" : found.getTextContent();
  }

  private static List<Element> children(Element parent) {
    List<Element> children = new ArrayList<>();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child instanceof Element element) {
        children.add(element);
      }
    }
    return children;
  }
}
