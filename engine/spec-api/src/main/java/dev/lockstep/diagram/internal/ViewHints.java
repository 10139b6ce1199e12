package dev.lockstep.diagram.internal;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.common.internal.text.TextInput;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ExtendedModules;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads and merges the files {@code Module.view.json} of a spec's modules. The hints of a module
 * take precedence over those of the modules that it extends or instantiates.
 */
public final class ViewHints {

  private static final String SUFFIX = ".view.json";
  private static final Pattern INSTANCE = Pattern.compile("\\bINSTANCE\\s+(\\w+)");
  private static final Pattern DEFINITION =
      Pattern.compile("\\b(\\w+)\\s*(?:\\([\\w\\s,]*+\\)\\s*)?(?:==|≜)");

  /** The members that are merged with the inherited ones, and to how many levels. */
  private static final Map<String, Integer> MERGED_LEVELS =
      Map.of("variables", 2, "cards", 1, "colours", 1, "routes", 1, "actions", 1, "actors", 1);

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private record Names(Collection<String> variables, Collection<String> constants) {}

  private final SpecSource source;
  private final Optional<Names> names;
  private final Set<String> extended;
  private final Set<String> visited = new HashSet<>();
  private final List<String> texts = new ArrayList<>();
  private final ObjectNode merged = JSON.createObjectNode();

  private ViewHints(SpecSource source, Optional<Names> names) throws IOException {
    this.source = source;
    this.names = names;
    this.extended = ExtendedModules.of(source.module(), source.directories()).keySet();
  }

  /**
   * Reads the hints of a spec with the given variables and constants.
   *
   * @throws SpecException if a file cannot be read or is wrong
   */
  public static ViewHints of(
      SpecSource source, Collection<String> variables, Collection<String> constants)
      throws SpecException {
    return read(source, Optional.of(new Names(variables, constants)));
  }

  /**
   * Returns the merged hints of a spec that has not been loaded. Their names are not checked.
   *
   * @throws SpecException if a file cannot be read or has the wrong form
   */
  public static ObjectNode withAnyNames(SpecSource source) throws SpecException {
    return read(source, Optional.empty()).merged;
  }

  private static ViewHints read(SpecSource source, Optional<Names> names) throws SpecException {
    try {
      ViewHints hints = new ViewHints(source, names);
      hints.visit(source.module());
      return hints;
    } catch (IOException e) {
      throw new SpecException(
          source.module(), 0, 0, "cannot read the hints for the state view: " + e.getMessage(), e);
    }
  }

  /** Returns the merged hints. */
  public ObjectNode merged() {
    return merged;
  }

  /** Returns the texts of the modules that the spec extends or instantiates, without comments. */
  public List<String> moduleTexts() {
    return List.copyOf(texts);
  }

  private void visit(String module) throws IOException, SpecException {
    Optional<Path> tla =
        source.directories().stream()
            .map(directory -> directory.resolve(module + ".tla"))
            .filter(Files::isRegularFile)
            .findFirst();
    if (tla.isEmpty() || !visited.add(module)) {
      return;
    }
    String text = ExtendedModules.withoutComments(SpecSource.text(tla.get()));
    for (MatchResult instance : INSTANCE.matcher(text).results().toList()) {
      if (!extended.contains(instance.group(1))) {
        visit(instance.group(1));
      }
    }
    for (String base : ExtendedModules.namedIn(text)) {
      visit(base);
    }
    texts.add(text);
    Path file = tla.get().resolveSibling(module + SUFFIX);
    if (Files.isRegularFile(file)) {
      add(file, extended.contains(module));
    }
  }

  private void add(Path file, boolean isExtended) throws IOException, SpecException {
    String name = Catalog.origin(file).toString();
    String text;
    try {
      text = TextInput.read(file);
    } catch (CharacterCodingException e) {
      throw new SpecException(name, 0, 0, "this file is not in UTF-8: save it as UTF-8", e);
    }
    JsonNode hints = parse(name, text);
    Names known = names.orElse(new Names(List.of(), List.of()));
    List<SpecException> unknown =
        new ViewHintsCheck(name, places(text), known.variables(), known.constants(), definitions())
            .unknownNames(hints);
    if (unknown.isEmpty() || names.isEmpty()) {
      for (Map.Entry<String, JsonNode> member : hints.properties()) {
        merge(merged, member, MERGED_LEVELS.getOrDefault(member.getKey(), 0));
      }
    } else if (isExtended) {
      // An instantiated module, in contrast, may have other variables than the spec.
      throw unknown.getFirst();
    }
  }

  /** Returns the names that the modules read so far define. */
  private List<String> definitions() {
    return texts.stream()
        .flatMap(text -> DEFINITION.matcher(text).results())
        .map(definition -> definition.group(1))
        .distinct()
        .toList();
  }

  private static JsonNode parse(String file, String text) throws SpecException {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      JsonLocation place = e.getLocation();
      throw new SpecException(
          file,
          place == null ? 0 : Math.max(0, place.getLineNr()),
          place == null ? 0 : Math.max(0, place.getColumnNr()),
          "the hints are not valid JSON: "
              + e.getOriginalMessage()
                  .replaceFirst("(?s) \\((start marker|bound as|not recognized as).*", ""),
          e);
    }
  }

  /** Returns where each member begins, by a name such as {@code cards.tm[0]}. */
  private static Map<String, JsonLocation> places(String text) throws IOException {
    Map<String, JsonLocation> places = new HashMap<>();
    try (JsonParser parser = JSON.createParser(text)) {
      while (parser.nextToken() != null) {
        places.putIfAbsent(place(parser.getParsingContext()), parser.currentTokenLocation());
      }
    }
    return places;
  }

  private static String place(JsonStreamContext context) {
    if (context.inRoot()) {
      return "";
    }
    String outer = place(context.getParent());
    if (context.inArray()) {
      return context.hasCurrentIndex() ? outer + "[" + context.getCurrentIndex() + "]" : outer;
    }
    return context.hasCurrentName()
        ? ViewHintsCheck.inside(outer, context.getCurrentName())
        : outer;
  }

  private static void merge(ObjectNode target, Map.Entry<String, JsonNode> member, int levels) {
    if (member.getValue().isNull()) {
      target.remove(member.getKey());
    } else if (levels == 0) {
      target.set(member.getKey(), member.getValue());
    } else {
      ObjectNode inner = target.withObjectProperty(member.getKey());
      member.getValue().properties().forEach(part -> merge(inner, part, levels - 1));
    }
  }
}
