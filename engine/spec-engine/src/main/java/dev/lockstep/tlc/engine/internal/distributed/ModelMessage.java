package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.checking.ModelDigests;
import dev.lockstep.tlc.engine.internal.checking.StringTable;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A model in the form in which the server of a distributed check sends it to a worker. Jars and
 * classes are not sent.
 *
 * @param checkId an id that distinguishes this check from an earlier one at the same address
 * @param modules the content of each module by file name. Each character of the string holds one
 *     byte of the file
 * @param digests the digests that the model must have once the worker has loaded it
 * @param strings the strings that the server's TLC had interned after it loaded the model
 * @param engine the engine whose evaluator and fingerprints the workers use
 */
record ModelMessage(
    String checkId,
    String module,
    String config,
    Map<String, String> modules,
    Map<String, String> digests,
    List<String> strings,
    Engine engine) {

  static ModelMessage of(LoadedSpec spec, SpecSource source, Engine engine) throws IOException {
    Map<String, String> modules = new TreeMap<>();
    for (Path file : spec.diagnostics().modules()) {
      modules.put(
          String.valueOf(file.getFileName()), Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    return new ModelMessage(
        UUID.randomUUID().toString(),
        source.module(),
        source.config(),
        modules,
        ModelDigests.of(spec, source),
        StringTable.all(),
        engine);
  }

  void write(DataOutput out) throws IOException {
    StringTable.write(checkId, out);
    StringTable.write(module, out);
    StringTable.write(config, out);
    for (Map<String, String> map : List.of(modules, digests)) {
      out.writeInt(map.size());
      for (Map.Entry<String, String> entry : map.entrySet()) {
        StringTable.write(entry.getKey(), out);
        StringTable.write(entry.getValue(), out);
      }
    }
    StringTable.write(strings, out);
    out.writeBoolean(engine == Engine.TLC);
  }

  static ModelMessage read(DataInput in) throws IOException {
    ModelMessage model =
        new ModelMessage(
            StringTable.read(in),
            StringTable.read(in),
            StringTable.read(in),
            readMap(in),
            readMap(in),
            StringTable.readAll(in),
            in.readBoolean() ? Engine.TLC : Engine.LOCKSTEP);
    // Validate the names, because they become file names.
    if (!model.module.matches("\\w+")
        || !model.modules.keySet().stream().allMatch(name -> name.matches("\\w+\\.tla"))) {
      throw new ProtocolException("an invalid module name");
    }
    return model;
  }

  private static Map<String, String> readMap(DataInput in) throws IOException {
    Map<String, String> map = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      map.put(StringTable.read(in), StringTable.read(in));
    }
    return map;
  }

  /**
   * Writes the modules into a directory, and returns the source from which to load the model.
   *
   * @param path the locations of the worker's jars and classes
   */
  SpecSource unpack(Path directory, List<Path> path) throws IOException {
    for (Map.Entry<String, String> file : modules.entrySet()) {
      Files.writeString(
          directory.resolve(file.getKey()), file.getValue(), StandardCharsets.ISO_8859_1);
    }
    List<Path> locations = new ArrayList<>(path);
    locations.addFirst(directory);
    return new SpecSource(module, locations, "the check's configuration", config);
  }
}
