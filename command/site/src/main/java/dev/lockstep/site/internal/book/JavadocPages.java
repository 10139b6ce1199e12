package dev.lockstep.site.internal.book;

import dev.lockstep.site.internal.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The Javadoc pages of the modules for which Maven has generated them. */
public final class JavadocPages {

  /** The folder in a module to which Maven's Javadoc plugin writes. */
  private static final String APIDOCS_FOLDER = "target/reports/apidocs";

  private static final String SOURCES = "/src/main/java/";

  private final List<String> modules = new ArrayList<>();
  private final Map<String, Path> pages = new TreeMap<>();

  JavadocPages() {}

  /** Copies all generated Javadoc into the folder that becomes {@code javadoc} on the site. */
  public static JavadocPages copy(ProjectFiles project, Path folder) throws IOException {
    JavadocPages javadoc = new JavadocPages();
    List<Path> candidates;
    // A module is either in the root or in a folder that groups several modules.
    try (Stream<Path> files = Files.walk(project.root(), 2)) {
      candidates =
          files.sorted(Comparator.comparing(file -> String.valueOf(file.getFileName()))).toList();
    }
    for (Path candidate : candidates) {
      Path from = candidate.resolve(APIDOCS_FOLDER);
      if (!Files.isRegularFile(from.resolve("index.html"))) {
        continue;
      }
      String module = String.valueOf(candidate.getFileName());
      javadoc.modules.add(module);
      List<Path> pages;
      try (Stream<Path> files = Files.walk(from)) {
        pages = files.filter(Files::isRegularFile).toList();
      }
      for (Path page : pages) {
        Path copy = folder.resolve(module).resolve(from.relativize(page));
        Files.createDirectories(copy.getParent());
        Files.copy(page, copy);
        if (page.toString().endsWith(".html") && Files.readString(page).contains(".tla")) {
          javadoc.pages.put(
              "javadoc/" + folder.relativize(copy).toString().replace('\\', '/'), page);
        }
      }
    }
    return javadoc;
  }

  /** Returns the generated pages that mention a spec, by their paths on the site. */
  Map<String, Path> pages() {
    return pages;
  }

  /** Returns the modules that have Javadoc. */
  List<String> modules() {
    return List.copyOf(modules);
  }

  /** Returns the index page of a module's Javadoc. */
  static String page(String module) {
    return "javadoc/" + module + "/index.html";
  }

  /** Returns the Javadoc page of the class in a source file, if there is one. */
  public Optional<String> page(Path root, String file) throws IOException {
    int sources = file.indexOf(SOURCES);
    if (sources < 0) {
      return Optional.empty();
    }
    String moduleFolder = file.substring(0, sources);
    String module = moduleFolder.substring(moduleFolder.lastIndexOf('/') + 1);
    if (!modules.contains(module)) {
      return Optional.empty();
    }
    String type = file.substring(sources + SOURCES.length()).replaceFirst("\\.java$", ".html");
    Path pages = root.resolve(moduleFolder).resolve(APIDOCS_FOLDER);
    // If the jar has a module name, Javadoc puts the packages into a folder with that name.
    try (Stream<Path> folders = Files.list(pages)) {
      return Stream.concat(
              Stream.of(type), folders.sorted().map(folder -> folder.getFileName() + "/" + type))
          .filter(page -> Files.isRegularFile(pages.resolve(page)))
          .findFirst()
          .map(page -> "javadoc/" + module + "/" + page);
    }
  }
}
