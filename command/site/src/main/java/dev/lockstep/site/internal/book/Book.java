package dev.lockstep.site.internal.book;

import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.site.internal.article.Article;
import dev.lockstep.site.internal.article.ArticlePage;
import dev.lockstep.site.internal.article.MarkdownRenderer;
import dev.lockstep.site.internal.article.SearchIndex;
import dev.lockstep.site.internal.article.SiteLinks;
import dev.lockstep.site.internal.code.JavaCodeIndex;
import dev.lockstep.site.internal.code.SideBySidePage;
import dev.lockstep.site.internal.code.SpecCodePairs;
import dev.lockstep.site.internal.code.SpecReferences;
import dev.lockstep.site.internal.graph.GraphPage;
import dev.lockstep.site.internal.html.Html;
import dev.lockstep.site.internal.html.PageTemplate;
import dev.lockstep.site.internal.html.PageTemplate.Width;
import dev.lockstep.site.internal.html.SourcePage;
import dev.lockstep.site.internal.player.PlayerAssets;
import dev.lockstep.site.internal.player.PlayerPages;
import dev.lockstep.site.internal.playground.GraphFiles;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.site.internal.project.RelativeLinks;
import dev.lockstep.site.internal.project.SiteMap;
import dev.lockstep.site.internal.run.RunListPage;
import dev.lockstep.site.internal.run.RunPage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * The pages of the site that need no model checker. Each page is rendered when it is asked for, so
 * a server can show the first page without rendering the others. This class is thread-safe.
 *
 * @see ComputedFile
 */
public final class Book {

  /** The message for a Java runtime that cannot parse the protocols' code. */
  public static final String NEEDS_COMPILER =
      "the site needs a Java compiler to parse the sources, but this Java runtime has none; use a"
          + " JDK";

  private interface Renderer {
    String render() throws IOException;
  }

  private final ProjectFiles project;
  private final JavadocPages javadoc;
  private final SiteMap contents;
  private final Map<String, Renderer> renderers = new LinkedHashMap<>();
  private final Map<Protocol, List<RunPage>> runs = new HashMap<>();
  private final Map<Protocol, PlayerPages> players = new HashMap<>();
  private final Set<Protocol> graphs = new HashSet<>();
  private final Map<Protocol, SpecCodePairs> pairs = new LinkedHashMap<>();
  private final Map<String, Article> articles = new HashMap<>();
  private final SpecReferences references;
  private @Nullable SearchIndex searchIndex;

  /**
   * Lists the pages.
   *
   * @param exists tests whether pages may link to the path of a {@link ComputedFile}
   * @param isLive whether the playgrounds ask a server for their states
   */
  public Book(ProjectFiles project, JavadocPages javadoc, Predicate<String> exists, boolean isLive)
      throws IOException {
    this.project = project;
    this.javadoc = javadoc;
    this.contents = new SiteMap(project);
    this.references = new SpecReferences(project, contents);
    javadoc
        .pages()
        .forEach((path, file) -> add(path, () -> references.link(path, Files.readString(file))));
    for (Protocol protocol : project.protocols()) {
      addRuns(protocol, exists);
      addPlayer(protocol, exists, isLive);
      addPage(
          SideBySidePage.path(protocol),
          protocol.title() + ": spec and code",
          Width.FULL,
          () -> sideBySide(protocol));
    }
    for (String file : contents.documents()) {
      if (!file.equals(SiteMap.FRONT_DOCUMENT)) {
        add(contents.page(file).orElseThrow(), () -> document(file));
      }
    }
    addPage(SiteMap.FRONT_PAGE, "Lockstep", Width.TEXT, this::frontPage);
    addPage(PageTemplate.SEARCH, "Search", Width.TEXT, () -> PageTemplate.resource("search.html"));
    add("search.js", () -> PageTemplate.resource("search.js"));
    add(SearchIndex.FILE, () -> searchIndex().script());
    IntStream.range(0, SearchIndex.TEXT_FILES)
        .forEach(file -> add(SearchIndex.textFile(file), () -> searchIndex().textScript(file)));
    PageTemplate.assets().forEach((path, text) -> add(path, () -> text));
    PlayerAssets.files().forEach((path, text) -> add(path, () -> text));
  }

  /** Returns the paths of the pages, scripts and style sheets, apart from source listings. */
  public List<String> paths() {
    return List.copyOf(renderers.keySet());
  }

  /** Returns the paths of the source listings to which the pages rendered so far link. */
  public synchronized List<String> sourcePaths() {
    return contents.sources().stream().map(SiteMap::pageOfSource).toList();
  }

  /** Returns the number of runs to which the pages link. */
  public int runCount() {
    return runs.values().stream().mapToInt(List::size).sum();
  }

  /** Renders one of {@link #paths} or {@link #sourcePaths}. Any other path has no text. */
  public synchronized Optional<String> text(String path) throws IOException {
    Renderer renderer = renderers.get(path);
    if (renderer != null) {
      return Optional.of(renderer.render());
    }
    return sourcePaths().contains(path) ? Optional.of(source(path)) : Optional.empty();
  }

  private void add(String path, Renderer text) {
    if (renderers.put(path, text) != null) {
      throw new PageFileException(path + ": two pages of the site have this name");
    }
  }

  private void addPage(String path, String title, Width width, Renderer body) {
    add(path, () -> PageTemplate.page(path, title, width, body.render()));
  }

  private void addRuns(Protocol protocol, Predicate<String> exists) {
    List<RunPage> shown =
        RunPage.all(project.catalog(), protocol).stream()
            .filter(run -> exists.test(run.page()))
            .toList();
    for (RunPage run : shown) {
      contents.addSource(run.file());
      if (run.kind() == RunPage.Kind.SCENARIO) {
        contents.put(run.file(), run.page());
      }
    }
    if (!shown.isEmpty()) {
      runs.put(protocol, shown);
      addPage(
          RunListPage.path(protocol),
          protocol.title() + ": runs",
          Width.TEXT,
          () -> RunListPage.body(protocol, shown));
    }
    if (!GraphPage.models(protocol).isEmpty() && exists.test(GraphPage.path(protocol))) {
      graphs.add(protocol);
    }
  }

  private void addPlayer(Protocol protocol, Predicate<String> exists, boolean isLive)
      throws IOException {
    PageFile all = project.pageFile(protocol);
    PageFile page =
        new PageFile(
            all.drawings(),
            all.playgrounds().stream()
                .filter(entry -> exists.test(GraphFiles.path(protocol, entry)))
                .toList(),
            all.exercises().stream()
                .filter(entry -> exists.test(GraphFiles.path(protocol, entry)))
                .toList());
    PlayerPages player = new PlayerPages(protocol, page, isLive);
    if (!player.isEmpty()) {
      players.put(protocol, player);
      addPage(player.path(), protocol.title() + ": playground", Width.FULL, player::body);
    }
  }

  private String frontPage() throws IOException {
    for (Protocol protocol : project.protocols()) {
      String readme = ProjectFiles.folder(protocol) + "/README.md";
      if (protocol.about().isEmpty() && contents.documents().contains(readme)) {
        articles.put(readme, article(readme));
      }
    }
    String playground =
        players.values().stream()
            .filter(player -> player.protocol().name().equals(FrontPage.OPENING_PROTOCOL))
            .map(PlayerPages::onFrontPage)
            .findFirst()
            .orElse("");
    return FrontPage.withOpening(
        FrontPage.body(project, contents, articles, runs, graphs, javadoc.modules()), playground);
  }

  private String sideBySide(Protocol protocol) throws IOException {
    return ToolProvider.getSystemJavaCompiler() == null
        ? "<p>This page is empty: " + NEEDS_COMPILER + ".</p>"
        : SideBySidePage.body(protocol, pairs(protocol), contents);
  }

  private SpecCodePairs pairs(Protocol protocol) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler != null && !pairs.containsKey(protocol)) {
      ProjectFiles own = new ProjectFiles(project.root(), project.catalog(), List.of(protocol));
      pairs.put(protocol, SpecCodePairs.of(own, protocol, JavaCodeIndex.read(own, compiler)));
    }
    return pairs.getOrDefault(protocol, new SpecCodePairs(List.of()));
  }

  private Article article(String file) throws IOException {
    Article article = articles.get(file);
    if (article == null) {
      Optional<Protocol> protocol = project.protocolOf(file);
      SiteLinks.NameResolver names =
          protocol.isPresent() ? nameLinks(protocol.get()) : SiteLinks.NameResolver.NONE;
      SiteLinks links = new SiteLinks(file, contents.page(file).orElseThrow(), contents, names);
      article = MarkdownRenderer.article(project.read(file), links);
      articles.put(file, article);
    }
    return article;
  }

  private String document(String file) throws IOException {
    Article article = article(file);
    Optional<Protocol> protocol =
        project.protocolOf(file).filter(any -> file.endsWith("/README.md"));
    Article shown = protocol.map(players::get).map(player -> player.addTo(article)).orElse(article);
    String playground = protocol.map(players::get).map(PlayerPages::inArticle).orElse("");
    String body = ArticlePage.body(shown, protocol.map(this::protocolLinks).orElse(""), playground);
    return PageTemplate.page(contents.page(file).orElseThrow(), article.title(), Width.TEXT, body);
  }

  /**
   * Returns the links for the names in a protocol's documents. The name of a run links to the run
   * wherever it appears. The name of an action links to its code, but only in tables.
   */
  private SiteLinks.NameResolver nameLinks(Protocol protocol) throws IOException {
    Map<String, String> known = new HashMap<>();
    // If a model and a scenario have the same name, the model wins because it comes later. A
    // document usually means the model.
    runs.getOrDefault(protocol, List.of()).forEach(run -> known.put(run.name(), run.page()));
    SpecCodePairs found = pairs(protocol);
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
    if (players.containsKey(protocol)) {
      html.append(Html.link(PlayerPages.NAME, "Playground"));
    }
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

  private String source(String path) throws IOException {
    String file = path.substring(0, path.lastIndexOf('.'));
    StringBuilder links = new StringBuilder();
    pairs.forEach(
        (protocol, found) -> {
          if (found.showsFile(file)) {
            String address = RelativeLinks.between(path, SideBySidePage.path(protocol));
            links.append(Html.link(address, protocol.title() + ": spec and code side by side"));
          }
        });
    javadoc
        .page(project.root(), file)
        .ifPresent(page -> links.append(Html.link(RelativeLinks.between(path, page), "Javadoc")));
    String ways = links.isEmpty() ? "" : "<p class=\"ways\">" + links + "</p>\n";
    String body = references.link(path, SourcePage.body(file, project.read(file), ways));
    return PageTemplate.page(path, file.substring(file.lastIndexOf('/') + 1), Width.FULL, body);
  }

  private SearchIndex searchIndex() throws IOException {
    if (searchIndex != null) {
      return searchIndex;
    }
    SearchIndex index = new SearchIndex();
    for (Protocol protocol : project.protocols()) {
      String title = protocol.title();
      for (RunPage run : runs.getOrDefault(protocol, List.of())) {
        index.add(run.page(), run.name(), title, run.about() + " " + run.shows());
      }
      if (graphs.contains(protocol)) {
        index.add(GraphPage.path(protocol), title + ": state graphs", "", "");
      }
      if (players.containsKey(protocol)) {
        String text = "Choose the steps yourself, and solve exercises.";
        index.add(players.get(protocol).path(), title + ": playground", "", text);
      }
      String page = ProjectFiles.folder(protocol) + "/index.html";
      protocol.aliases().forEach(alias -> index.addName(page, alias, title, protocol.about()));
      index.addName(page, protocol.name(), title, protocol.about());
      for (SpecCodePairs.ModulePairs side : pairs(protocol).modules()) {
        for (SpecCodePairs.Pair pair : side.pairs()) {
          String name = pair.spec().name();
          index.add(SideBySidePage.path(protocol) + "#" + name, name, title, pair.spec().text());
        }
      }
    }
    for (String file : contents.documents()) {
      index.add(contents.page(file).orElseThrow(), article(file));
    }
    searchIndex = index;
    return index;
  }
}
