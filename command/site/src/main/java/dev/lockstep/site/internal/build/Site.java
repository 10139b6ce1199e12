package dev.lockstep.site.internal.build;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.site.internal.book.Book;
import dev.lockstep.site.internal.book.ComputedFile;
import dev.lockstep.site.internal.book.JavadocPages;
import dev.lockstep.site.internal.book.StagedFolder;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.tlc.SpecException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.tools.ToolProvider;

/**
 * Generates the project's website as a folder of static pages. The site has the documents, each
 * protocol's spec next to its code, and the protocols' runs. The pages need no server and load
 * nothing from other hosts.
 */
public final class Site {

  /**
   * The options for generating a site.
   *
   * @param withRuns whether to generate the pages of runs, the state graphs and the playgrounds,
   *     which takes minutes
   * @param jobs the number of runs to generate in parallel
   * @param progress receives progress messages
   * @param generated the texts of further Markdown documents, by their paths in the project
   */
  public record Options(
      boolean withRuns, int jobs, Consumer<String> progress, Map<String, String> generated) {}

  /**
   * A summary of a generated site.
   *
   * @param protocols the number of protocols that the site covers
   * @param pages the total number of pages
   * @param runs the number of pages that show a run
   * @param missing the runs that could not be shown, each with the reason
   */
  public record Made(int protocols, int pages, int runs, List<String> missing) {

    /** Copies the list. */
    public Made {
      missing = List.copyOf(missing);
    }
  }

  private Site() {}

  /**
   * Generates the site. If an earlier call for the same folder did not finish, this one reuses the
   * runs and playgrounds whose specs and code have not changed since.
   *
   * @param protocols the protocols to cover; other protocols appear only in source files to which
   *     the site links
   * @param target the output folder; an existing site that this method wrote there is replaced
   * @throws SiteException if the site cannot be written to this folder, or cannot be generated from
   *     these protocols
   * @throws SpecException if a spec cannot be loaded
   */
  public static Made make(Catalog catalog, List<Protocol> protocols, Path target, Options options)
      throws SiteException, SpecException, IOException, InterruptedException {
    return make(catalog, protocols, target, options, options.withRuns(), line -> {});
  }

  /**
   * Generates the site as {@link #make} does, but with the playgrounds and exercises even if the
   * options omit the runs.
   *
   * @param summaries receives a line about each of them, which says how much of its model is stored
   */
  public static Made makeWithPlaygrounds(
      Catalog catalog,
      List<Protocol> protocols,
      Path target,
      Options options,
      Consumer<String> summaries)
      throws SiteException, SpecException, IOException, InterruptedException {
    return make(catalog, protocols, target, options, /* withPlaygrounds= */ true, summaries);
  }

  private static Made make(
      Catalog catalog,
      List<Protocol> protocols,
      Path target,
      Options options,
      boolean withPlaygrounds,
      Consumer<String> summaries)
      throws SiteException, SpecException, IOException, InterruptedException {
    ProjectFiles project = locate(catalog, protocols).withGenerated(options.generated());
    if (ToolProvider.getSystemJavaCompiler() == null) {
      throw new SiteException(Book.NEEDS_COMPILER);
    }
    try (StagedFolder folder = StagedFolder.start(target)) {
      List<ComputedFile> files = new ArrayList<>();
      for (Protocol protocol : protocols) {
        if (withPlaygrounds) {
          files.addAll(ComputedFile.storedGraphs(project, protocol));
        }
        if (options.withRuns()) {
          files.addAll(ComputedFile.runs(catalog, protocol, options.jobs(), /* isLive= */ false));
        }
      }
      List<String> missing = new ArrayList<>();
      Set<String> computed =
          SiteComputation.run(project, files, folder, options, summaries, missing::add);
      options.progress().accept("writing the pages");
      JavadocPages javadoc = JavadocPages.copy(project, folder.file("javadoc"));
      Book book = new Book(project, javadoc, computed::contains, /* isLive= */ false);
      int pages = write(book, folder) + countPages(computed);
      folder.finish();
      return new Made(protocols.size(), pages, book.runCount(), missing);
    } catch (PageFileException | StagedFolder.RefusedException e) {
      throw new SiteException(String.valueOf(e.getMessage()));
    }
  }

  /** Finds the project that contains all {@code protocols}, from the location of their specs. */
  public static ProjectFiles locate(Catalog catalog, List<Protocol> protocols)
      throws SiteException {
    if (protocols.isEmpty()) {
      throw new SiteException("there is no protocol to show on the site");
    }
    for (Protocol protocol : protocols) {
      if (ProjectFiles.rootOf(catalog, protocol).isEmpty()) {
        throw new SiteException(
            "the site is generated from a clone or an archive of Lockstep, and "
                + protocol.name()
                + " is in neither; name the protocols to show with --protocol, or one model with"
                + " --spec and --config");
      }
    }
    Path root = ProjectFiles.rootOf(catalog, protocols.getLast()).orElseThrow();
    return new ProjectFiles(root, catalog, protocols);
  }

  /** Writes the pages that need no model checker, and returns their number. */
  private static int write(Book book, StagedFolder folder) throws IOException {
    Set<String> written = new HashSet<>();
    // Each page may link to further source listings, and so may those.
    for (List<String> paths = book.paths();
        !written.containsAll(paths);
        paths = book.sourcePaths()) {
      for (String path : paths) {
        if (written.add(path)) {
          folder.write(path, book.text(path).orElseThrow());
        }
      }
    }
    return countPages(written);
  }

  private static int countPages(Collection<String> paths) {
    return (int) paths.stream().filter(path -> path.endsWith(".html")).count();
  }
}
