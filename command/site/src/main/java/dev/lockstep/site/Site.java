package dev.lockstep.site;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.site.internal.article.Article;
import dev.lockstep.site.internal.article.ArticlePage;
import dev.lockstep.site.internal.article.MarkdownRenderer;
import dev.lockstep.site.internal.article.SearchIndex;
import dev.lockstep.site.internal.article.SiteLinks;
import dev.lockstep.site.internal.code.JavaCodeIndex;
import dev.lockstep.site.internal.code.SideBySidePage;
import dev.lockstep.site.internal.code.SpecCodePairs;
import dev.lockstep.site.internal.graph.GraphPage;
import dev.lockstep.site.internal.html.Html;
import dev.lockstep.site.internal.html.PageTemplate;
import dev.lockstep.site.internal.html.PageTemplate.Width;
import dev.lockstep.site.internal.html.SourcePage;
import dev.lockstep.site.internal.player.PlayerAssets;
import dev.lockstep.site.internal.player.PlayerPages;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.site.internal.project.RelativeLinks;
import dev.lockstep.site.internal.project.SiteMap;
import dev.lockstep.site.internal.run.RunListPage;
import dev.lockstep.site.internal.run.RunPage;
import dev.lockstep.tlc.PackedFile;
import dev.lockstep.tlc.SpecException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.tools.JavaCompiler;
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
   */
  public record Options(boolean withRuns, int jobs, Consumer<String> progress) {}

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

  private final ProjectFiles project;
  private final StagedFolder folder;
  private final Options options;
  private final SiteMap contents;
  private final SearchIndex index = new SearchIndex();
  private final Map<Protocol, List<RunPage>> runs = new LinkedHashMap<>();
  private final Map<Protocol, SpecCodePairs> pairs = new LinkedHashMap<>();
  private final Set<Protocol> graphs = new HashSet<>();
  private final Map<String, Article> articles = new HashMap<>();
  private final List<String> missing = new ArrayList<>();

  /** The playgrounds and exercises whose graphs have been written. */
  private final Map<Protocol, PageFile> playable = new HashMap<>();

  private int pages;

  private Site(ProjectFiles project, StagedFolder folder, Options options) {
    this.project = project;
    this.folder = folder;
    this.options = options;
    this.contents = new SiteMap(project);
  }

  /**
   * Generates the site.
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
   * @hidden only kept for compatibility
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
    ProjectFiles project = locate(catalog, protocols);
    try (StagedFolder folder = StagedFolder.start(target)) {
      Site site = new Site(project, folder, options);
      if (withPlaygrounds) {
        site.writePlaygrounds(summaries);
      }
      site.write();
      folder.finish();
      int shown = site.runs.values().stream().mapToInt(List::size).sum();
      return new Made(protocols.size(), site.pages + shown, shown, site.missing);
    } catch (PageFileException e) {
      throw new SiteException(String.valueOf(e.getMessage()));
    }
  }

  /** Finds the project that contains all {@code protocols}, from the location of their specs. */
  static ProjectFiles locate(Catalog catalog, List<Protocol> protocols) throws SiteException {
    if (protocols.isEmpty()) {
      throw new SiteException("there is no protocol to show on the site");
    }
    for (Protocol protocol : protocols) {
      if (ProjectFiles.rootOf(catalog, protocol).isEmpty()) {
        throw new SiteException(
            "the site is generated from a clone or an archive of Lockstep, and "
                + protocol.name()
                + " is in neither; name the protocols to show with --protocol");
      }
    }
    Path root = ProjectFiles.rootOf(catalog, protocols.getLast()).orElseThrow();
    return new ProjectFiles(root, catalog, protocols);
  }

  private void writePlaygrounds(Consumer<String> summaries)
      throws IOException, InterruptedException {
    StoredGraphGenerator generator = new StoredGraphGenerator(project, folder, options, summaries);
    for (Protocol protocol : project.protocols()) {
      playable.put(protocol, generator.write(protocol, missing::add));
    }
  }

  private void write() throws SiteException, SpecException, IOException, InterruptedException {
    if (options.withRuns()) {
      RunPageGenerator maker =
          new RunPageGenerator(project, folder, options.jobs(), options.progress());
      for (Protocol protocol : project.protocols()) {
        List<RunPage> made = maker.write(protocol, missing::add);
        if (!made.isEmpty()) {
          runs.put(protocol, made);
          write(protocol, made);
        }
        writeGraphs(protocol);
      }
    }
    options.progress().accept("pages");
    JavadocPages javadoc = JavadocPages.copy(project, folder);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new SiteException(
          "the site needs a Java compiler to parse the sources, but this Java runtime has none;"
              + " use a JDK");
    }
    JavaCodeIndex code = JavaCodeIndex.read(project, compiler);
    for (Protocol protocol : project.protocols()) {
      SpecCodePairs found = SpecCodePairs.of(project, protocol, code);
      pairs.put(protocol, found);
      writePlayer(protocol);
      List<String> names = new ArrayList<>(protocol.aliases());
      names.add(protocol.name());
      for (String alias : names) {
        index.addName(
            ProjectFiles.folder(protocol) + "/index.html",
            alias,
            protocol.title(),
            protocol.about());
      }
      String path = SideBySidePage.path(protocol);
      writePage(
          path,
          protocol.title() + ": spec and code",
          Width.FULL,
          SideBySidePage.body(protocol, found, contents));
      for (SpecCodePairs.ModulePairs side : found.modules()) {
        for (SpecCodePairs.Pair pair : side.pairs()) {
          String name = pair.spec().name();
          index.add(path + "#" + name, name, protocol.title(), pair.spec().text());
        }
      }
    }
    for (String file : contents.documents()) {
      writeDocument(file);
    }
    writePage(
        SiteMap.FRONT_PAGE,
        "Lockstep",
        Width.TEXT,
        FrontPage.body(project, contents, articles, runs, graphs, javadoc.modules()));
    writeSources(javadoc);
    writeAssets();
  }

  private void writeGraphs(Protocol protocol) throws SpecException, IOException {
    if (GraphPage.models(protocol).isEmpty()) {
      return;
    }
    String body;
    try (SpecFiles files = project.catalog().extract(protocol)) {
      body = GraphPage.body(protocol, files);
    }
    if (!body.isEmpty()) {
      graphs.add(protocol);
      String title = protocol.title() + ": state graphs";
      writePage(GraphPage.path(protocol), title, Width.FULL, body);
      index.add(GraphPage.path(protocol), title, "", "");
    }
  }

  private void write(Protocol protocol, List<RunPage> made) throws IOException {
    for (RunPage run : made) {
      index.add(run.page(), run.name(), protocol.title(), run.about() + " " + run.shows());
      contents.addSource(run.file());
      if (run.kind() == RunPage.Kind.SCENARIO) {
        contents.put(run.file(), run.page());
      }
    }
    writePage(
        RunListPage.path(protocol),
        protocol.title() + ": runs",
        Width.TEXT,
        RunListPage.body(protocol, made));
  }

  private void writeDocument(String file) throws IOException {
    String path = contents.page(file).orElseThrow();
    Optional<Protocol> protocol =
        project.protocols().stream()
            .filter(candidate -> file.startsWith(ProjectFiles.folder(candidate) + "/"))
            .findFirst();
    SiteLinks.NameResolver names =
        protocol.map(this::nameLinks).orElse(SiteLinks.NameResolver.NONE);
    Article article =
        MarkdownRenderer.article(project.read(file), new SiteLinks(file, path, contents, names));
    articles.put(file, article);
    index.add(path, article);
    if (path.equals(SiteMap.FRONT_PAGE)) {
      // FrontPage renders this document when the pages of all protocols are known.
      return;
    }
    boolean isMain = file.endsWith("/README.md");
    String above = isMain ? protocol.map(this::protocolLinks).orElse("") : "";
    Optional<PlayerPages> player = protocol.filter(any -> isMain).flatMap(this::playerPages);
    Article shown = player.map(pages -> pages.addTo(article)).orElse(article);
    writePage(path, article.title(), Width.TEXT, ArticlePage.body(shown, above));
  }

  /** Returns the pages of a protocol's player, if it has a playground or an exercise. */
  private Optional<PlayerPages> playerPages(Protocol protocol) {
    return Optional.ofNullable(playable.get(protocol))
        .map(page -> new PlayerPages(protocol, page))
        .filter(player -> !player.isEmpty());
  }

  private void writePlayer(Protocol protocol) throws IOException {
    Optional<PlayerPages> player = playerPages(protocol);
    if (player.isPresent()) {
      String title = protocol.title() + ": playground";
      writePage(player.get().path(), title, Width.FULL, player.get().body());
      index.add(player.get().path(), title, "", "Choose the steps yourself, and solve exercises.");
    }
  }

  /**
   * Returns the links for the names in a protocol's documents. The name of a run links to the run
   * wherever it appears. The name of an action links to its code, but only in tables.
   */
  private SiteLinks.NameResolver nameLinks(Protocol protocol) {
    Map<String, String> known = new HashMap<>();
    // If a model and a scenario have the same name, the model wins because it comes later. A
    // document usually means the model.
    runs.getOrDefault(protocol, List.of()).forEach(run -> known.put(run.name(), run.page()));
    SpecCodePairs found = pairs.getOrDefault(protocol, new SpecCodePairs(List.of()));
    return (name, inTable) ->
        known.containsKey(name)
            ? Optional.ofNullable(known.get(name))
            : inTable
                ? found.find(name).map(action -> SideBySidePage.path(protocol) + "#" + action)
                : Optional.empty();
  }

  private String protocolLinks(Protocol protocol) {
    String page = ProjectFiles.folder(protocol) + "/index.html";
    StringBuilder html = new StringBuilder("<p class=\"ways\">");
    playerPages(protocol).ifPresent(any -> html.append(Html.link(PlayerPages.NAME, "Playground")));
    html.append(Html.link(SideBySidePage.NAME, "Spec and code side by side"));
    List<RunPage> made = runs.getOrDefault(protocol, List.of());
    if (!made.isEmpty()) {
      html.append(
          Html.link(
              RelativeLinks.between(page, RunListPage.path(protocol)),
              Html.count(made.size(), "run", "runs")));
    }
    if (graphs.contains(protocol)) {
      html.append(Html.link(GraphPage.NAME, "State graphs"));
    }
    String spec = protocol.spec() + ".tla";
    html.append(
        Html.link(
            RelativeLinks.between(
                page, contents.addSource(ProjectFiles.folder(protocol) + "/" + spec)),
            spec));
    return html.append("</p>\n").toString();
  }

  private void writeSources(JavadocPages javadoc) throws IOException {
    for (String file : contents.sources()) {
      String path = SiteMap.pageOfSource(file);
      StringBuilder links = new StringBuilder();
      pairs.forEach(
          (protocol, found) -> {
            if (found.showsFile(file)) {
              links.append(
                  Html.link(
                      RelativeLinks.between(path, SideBySidePage.path(protocol)),
                      protocol.title() + ": spec and code side by side"));
            }
          });
      javadoc
          .page(project.root(), file)
          .ifPresent(page -> links.append(Html.link(RelativeLinks.between(path, page), "Javadoc")));
      writePage(
          path,
          file.substring(file.lastIndexOf('/') + 1),
          Width.FULL,
          SourcePage.body(
              file,
              project.read(file),
              links.isEmpty() ? "" : "<p class=\"ways\">" + links + "</p>\n"));
    }
  }

  private void writeAssets() throws IOException {
    writePage(PageTemplate.SEARCH, "Search", Width.TEXT, readResource("search.html"));
    folder.write(SearchIndex.FILE, index.script());
    folder.write("search.js", readResource("search.js"));
    for (Map<String, String> assets : List.of(PageTemplate.assets(), PlayerAssets.files())) {
      for (Map.Entry<String, String> asset : assets.entrySet()) {
        folder.write(asset.getKey(), asset.getValue());
      }
    }
  }

  private static String readResource(String name) throws IOException {
    return PackedFile.text(Site.class, name);
  }

  private void writePage(String path, String title, Width width, String body) throws IOException {
    folder.write(path, PageTemplate.page(path, title, width, body));
    pages++;
  }
}
