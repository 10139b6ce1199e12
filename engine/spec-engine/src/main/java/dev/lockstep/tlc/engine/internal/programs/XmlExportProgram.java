package dev.lockstep.tlc.engine.internal.programs;

import dev.lockstep.tlc.engine.internal.programs.ModuleParser.Parsed;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;

/**
 * The program {@code tla2sany.xml.XMLExporter}, with the options and exit codes of release 1.8. It
 * never validates its output, for which the bundled exporter would download a schema.
 */
public final class XmlExportProgram {

  private static final int BAD_ARGUMENTS = 1;
  private static final int BAD_MODULE = 2;
  private static final int CANNOT_EXPORT = 5;

  private static final String USAGE =
      """
      Usage: java -cp tla2tools.jar tla2sany.xml.XMLExporter [OPTION...] FILE
      Prints the syntax tree of a TLA+ module as XML.
        -I FOLDER  look for modules in this folder
        -o         accepted; the output is never validated against a schema
        -r         leave out the imported definitions that the module does not use
        -t         do not indent the output
        -u         remove the delimiters from the comments of definitions\
      """;

  private XmlExportProgram() {}

  /** Runs the program and returns its exit code. */
  public static int run(List<String> arguments, List<Path> classPath) {
    if (arguments.contains("-help")) {
      System.out.println(USAGE);
      return 0;
    }
    Deque<String> words = new ArrayDeque<>(arguments);
    List<String> libraries = new ArrayList<>();
    Set<String> flags = new HashSet<>();
    while (words.size() > 1 && words.peek().matches("-[Iortu]")) {
      String option = words.pop();
      if (option.equals("-I")) {
        libraries.add(words.pop());
      }
      flags.add(option);
    }
    if (words.size() != 1) {
      System.err.println("ERROR: name one module, after the options.\n" + USAGE);
      return BAD_ARGUMENTS;
    }
    libraries.addAll(ModuleParser.libraries());
    String file = words.pop();
    try (ModuleParser parser = new ModuleParser(file, libraries, classPath)) {
      if (!parser.exists()) {
        System.err.println("Cannot find the specified file " + file + ".");
        return BAD_MODULE;
      }
      Parsed parsed = parser.parse(ModuleParser.Depth.LEVELS);
      if (parsed.hasErrors()) {
        System.err.print(parsed.syntaxOutput() + parsed.semanticOutput());
        return BAD_MODULE;
      }
      ModuleXml xml = new ModuleXml(parsed.spec().getExternalModuleTable(), flags.contains("-r"));
      xml.addComments(flags.contains("-u"));
      Transformer writer = TransformerFactory.newDefaultInstance().newTransformer();
      writer.setOutputProperty(OutputKeys.INDENT, flags.contains("-t") ? "no" : "yes");
      writer.setOutputProperty("{http://xml.apache.org/xslt}indent-amount", "2");
      writer.transform(new DOMSource(xml.document()), new StreamResult(System.out));
      return 0;
    } catch (IOException | InvalidPathException e) {
      System.err.println("Cannot parse " + file + ": " + e.getMessage());
      return BAD_MODULE;
    } catch (ParserConfigurationException | TransformerException | RuntimeException e) {
      System.err.println("Cannot export " + file + ": " + e);
      return CANNOT_EXPORT;
    }
  }
}
