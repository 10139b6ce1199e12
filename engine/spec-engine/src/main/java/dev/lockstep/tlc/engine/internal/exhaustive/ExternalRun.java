package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.search.SearchProgress;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.checking.UnsupportedFeatures;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.exhaustive.CheckpointFolder.UnusableFolderException;
import dev.lockstep.tlc.engine.internal.exhaustive.CheckpointSession.Format;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.internal.settings.ExternalSearch;
import dev.lockstep.tlc.internal.settings.PortableModel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Connects an {@link ExternalSearch} to the loaded spec and to the checkpoints of a check. */
final class ExternalRun {

  private static final String DESCRIPTION_FILE = "lockstep-external.chkpt";
  private static final String BUILD_KEY = "build";

  private final LoadedSpec spec;
  private final Optional<CheckpointSession> session;
  private final ExternalSearch.Factory factory;
  private volatile @Nullable ExternalSearch running;

  ExternalRun(
      LoadedSpec spec, Optional<CheckpointSession> session, ExternalSearch.Factory factory) {
    this.spec = spec;
    this.session = session;
    this.factory = factory;
  }

  /**
   * Searches a model, unless several processes would not check all of it.
   *
   * @param scratch the directory for the files of a search without checkpoints
   */
  ExternalSearch.Result search(SearchModel model, ValueConverter values, Path scratch)
      throws SpecException, IOException, InterruptedException {
    UnsupportedFeatures.check(spec, spec.source());
    if (model.terms().purity() != Purity.PURE) {
      ExportedModel.rejectPrinting(spec);
      throw EvaluationException.unsupported("an operator that reads or writes more than the state");
    }
    Path directory =
        Files.createDirectories(session.map(CheckpointSession::sharedDirectory).orElse(scratch));
    ExternalSearch search =
        factory.create(new Services(new ExportedModel(model, values), directory));
    running = search;
    return search.run();
  }

  SearchProgress progress() {
    ExternalSearch search = running;
    return search == null ? new SearchProgress(0, 0, 0, 1, 0, 0) : search.progress();
  }

  void checkpointAndStop() throws InterruptedException {
    ExternalSearch search = running;
    if (search != null && session.isPresent()) {
      search.checkpointAndStop(CheckpointSession.PAUSE_TIMEOUT);
    }
  }

  private final class Services implements ExternalSearch.Context {
    private final ExportedModel model;
    private final Path directory;

    /** The files are read once, because the user may edit them during the search. */
    private final PortableModel exported;

    private final String build = session.flatMap(open -> EngineDigest.compute()).orElse("");
    private final Optional<byte[]> recovered;

    Services(ExportedModel model, Path directory) throws IOException, SpecException {
      this.model = model;
      this.exported = ExportedModel.export(spec);
      this.directory = directory.toAbsolutePath();
      this.recovered =
          session.isPresent() && session.get().resumes(Format.EXTERNAL)
              ? Optional.of(readDescription(session.get()))
              : Optional.empty();
    }

    private byte[] readDescription(CheckpointSession open) throws IOException, SpecException {
      // Fingerprints depend on the numbers of the strings.
      if (!open.hasSameStrings()) {
        throw refuseOtherBuild();
      }
      open.note("recovering %,d distinct states", open.storedNumber("distinct"));
      try (InputStream in = open.read(DESCRIPTION_FILE)) {
        return in.readAllBytes();
      }
    }

    @Override
    public boolean isSameBuild() {
      return !build.isEmpty() && build.equals(session.orElseThrow().stored(BUILD_KEY));
    }

    @Override
    public SpecException refuseOtherBuild() {
      String reason =
          "has a checkpoint of a build of Lockstep with other fingerprints: recover with that one";
      return session.orElseThrow().refuse(new UnusableFolderException(reason));
    }

    @Override
    public void noteOnCheckpoint(String text) {
      session.orElseThrow().note("%s", text);
    }

    @Override
    public PortableModel.Loaded model() {
      return model;
    }

    @Override
    public PortableModel export() {
      return exported;
    }

    @Override
    public Path directory() {
      return directory;
    }

    @Override
    public Optional<Duration> checkpointInterval() {
      return session.map(CheckpointSession::interval);
    }

    @Override
    public Optional<byte[]> recovered() {
      return recovered;
    }

    @Override
    public void commit(byte[] description, SearchProgress counts) throws IOException {
      if (session.isEmpty()) {
        return;
      }
      try (OutputStream out = session.get().replace(DESCRIPTION_FILE)) {
        out.write(description);
      }
      session
          .get()
          .commit(
              Format.EXTERNAL,
              Map.of(BUILD_KEY, build),
              PassedViolations.NONE,
              /* lengths= */ Map.of(),
              /* coverage= */ null,
              counts.distinct(),
              counts.queued());
    }
  }
}
