package dev.lockstep.site.internal.explore;

import dev.lockstep.site.internal.html.PageTemplate;
import dev.lockstep.site.internal.player.PlayerAssets;
import dev.lockstep.site.internal.player.PlayerPages;
import dev.lockstep.site.internal.project.SiteMap;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.SourceDigest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The page and the process of the only playground of a server. If the files of a user's spec have
 * changed, the next request gets a new process. This class is thread-safe.
 */
public final class ServedPlayground implements ExploreServer.Content, AutoCloseable {

  /** Matches the files on the search path that a spec may use. An editor's hidden files are not. */
  private static final Pattern INPUT = Pattern.compile("\\w.*\\.(tla|view\\.json|class|jar|zip)");

  private final Exploration exploration;
  private final Duration timeout;
  private final Map<String, String> files = new HashMap<>();
  private EngineProcess engine;

  /** The version that the engine has loaded, or nothing while the spec has an error. */
  private String loaded;

  private ServedPlayground(Exploration exploration, Duration timeout)
      throws SpecException, IOException, InterruptedException {
    this.exploration = exploration;
    this.timeout = timeout;
    files.putAll(PageTemplate.assets());
    files.putAll(PlayerAssets.files());
    files.put(SiteMap.FRONT_PAGE, PlayerPages.live(exploration.title()));
    loaded = version();
    engine = EngineProcess.start(exploration, timeout);
  }

  /** Loads the spec, as {@link EngineProcess#start} does. */
  public static ServedPlayground start(Exploration exploration, Duration timeout)
      throws SpecException, IOException, InterruptedException {
    return new ServedPlayground(exploration, timeout);
  }

  @Override
  public Optional<String> file(String path) {
    return Optional.ofNullable(files.get(path));
  }

  /** Looks at all modules on the search path, because a spec with an error names no modules. */
  @Override
  public String version() {
    if (exploration.kind() != Exploration.Kind.SPEC) {
      return "";
    }
    SpecSource source = exploration.source();
    List<File> inputs = new ArrayList<>(List.of(new File(source.configName())));
    for (Path entry : source.directories()) {
      File[] listed = entry.toFile().listFiles((folder, name) -> INPUT.matcher(name).matches());
      inputs.addAll(listed == null ? List.of(entry.toFile()) : List.of(listed));
    }
    return SourceDigest.ofText(
        inputs.stream()
            .sorted()
            .map(file -> List.of(file, file.lastModified(), file.length()))
            .toList()
            .toString());
  }

  @Override
  public Optional<String> ask(String folder, ExploreServer.Query query)
      throws SpecException, InterruptedException {
    return folder.isEmpty() ? Optional.of(query.askOf(currentEngine())) : Optional.empty();
  }

  private synchronized EngineProcess currentEngine() throws SpecException, InterruptedException {
    String version = version();
    if (!version.equals(loaded)) {
      loaded = "";
      engine.close();
      SpecSource old = exploration.source();
      List<Path> path = old.directories();
      SpecSource source =
          SpecSource.ofFiles(
              path.getFirst().resolve(old.module() + ".tla"),
              Path.of(old.configName()),
              path.subList(1, path.size()));
      engine =
          EngineProcess.start(Exploration.ofSpec(source).startingAt(exploration.steps()), timeout);
      loaded = version;
    }
    return engine;
  }

  /** Ends the process. Close the server first, because that interrupts the current requests. */
  @Override
  public synchronized void close() {
    engine.close();
  }
}
