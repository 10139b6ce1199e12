package dev.lockstep.site.internal.article;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.site.internal.project.RelativeLinks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * The index for the site's search, which lists the entries that contain each word. The texts of the
 * entries are in further files, which the page loads only for the results in view. All are written
 * as scripts, because a page that is opened from a local disk may not read any other kind of file.
 */
public final class SearchIndex {

  public static final String FILE = "search-index.js";

  /** The number of files over which the texts are spread. */
  public static final int TEXT_FILES = 128;

  /** Matches a word or a number, as {@code search.js} does. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+(?:(?<=\\d)[.,]\\d+)*");

  private static final Pattern WORD_IN_NAME = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");

  /**
   * The weights of a word in an entry, in units of one occurrence in a text of the usual length.
   */
  private static final int TITLE_WEIGHT = 8;

  private static final int MAX_WEIGHT = 15;
  private static final double USUAL_TEXT_LENGTH = 500;

  /** A word that is in a larger share of the entries, such as "the", forms no phrase. */
  private static final double COMMON_SHARE = 0.15;

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Matches a paragraph that lists other names. The group is its first sentence. */
  private static final Pattern OTHER_NAMES =
      Pattern.compile("(?m)^Also known as: (.+?)(?:\\. .*|\\.?)$");

  /** Matches the pages beside a protocol's own page, which repeat many of its words. */
  private static final Pattern DETAILS = Pattern.compile(".*/(?:CHECKS|RESULTS)\\.html");

  /** Matches a link to another page of the site. The group is its relative path. */
  private static final Pattern LINK =
      Pattern.compile("href=\"([\\w./-]+(?<!\\.tla|\\.java)\\.html)");

  private static final Pattern PROTOCOL = Pattern.compile("specs/[^/]+/[^/]+/index\\.html");

  private final List<List<String>> entries = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();

  /** For each page, the number of documents that link to it. */
  private final Map<String, Integer> links = new TreeMap<>();

  /** For each word and each pair of adjacent words, its weights by the numbers of the entries. */
  private final Map<String, SortedMap<Integer, Double>> weights = new TreeMap<>();

  /**
   * Adds an entry.
   *
   * @param address the entry's page, relative to the root of the site, with an optional fragment
   * @param title the entry's title
   * @param parent the title of the document or protocol that contains the entry
   * @param text the text to search
   */
  public void add(String address, String title, String parent, String text) {
    add(address, title, parent, text, "part");
  }

  /** Adds an entry for each section of a document, and for each of its other names. */
  public void add(String page, Article article) {
    LINK.matcher(article.html())
        .results()
        .map(link -> RelativeLinks.resolve(page, link.group(1)))
        .distinct()
        .forEach(target -> links.merge(target, 1, Integer::sum));
    boolean isDetail = DETAILS.matcher(page).matches();
    String kindOfPage = PROTOCOL.matcher(page).matches() ? "protocol" : "page";
    for (Article.Section section : article.sections()) {
      boolean first = section.equals(article.sections().getFirst());
      add(
          first ? page : page + "#" + section.id(),
          section.title(),
          first ? "" : article.title(),
          section.text(),
          isDetail ? "detail" : first ? kindOfPage : "part");
      Matcher names = OTHER_NAMES.matcher(section.text());
      if (first && names.find()) {
        for (String name : names.group(1).split(", ", -1)) {
          addName(page, name, article.title(), names.group());
        }
      }
    }
  }

  /** Adds an entry, whose kind determines its weight in {@code search.js}. */
  private void add(String address, String title, String parent, String text, String kind) {
    String plain = text.replace("\n\\* ", "\n").replaceAll("\\s+", " ").strip();
    addWords(title, TITLE_WEIGHT, /* withPairs= */ true);
    addWords(parent, 1, /* withPairs= */ false);
    // As in the ranking BM25, an occurrence counts less in a long text.
    addWords(plain, 1 / (0.5 + 0.5 * plain.length() / USUAL_TEXT_LENGTH), !kind.equals("detail"));
    entries.add(List.of(address, title, parent, kind));
    texts.add(plain);
  }

  /** Adds the words of a text to the next entry. A name such as BecomeLeader has two words. */
  private void addWords(String text, double weight, boolean withPairs) {
    String separated = WORD_IN_NAME.matcher(text).replaceAll(" ").toLowerCase(Locale.ROOT);
    List<String> words = WORD.matcher(separated).results().map(MatchResult::group).toList();
    List<String> terms = new ArrayList<>(words);
    WORD.matcher(text)
        .results()
        .filter(name -> WORD_IN_NAME.matcher(name.group()).find())
        .forEach(name -> terms.add(name.group().toLowerCase(Locale.ROOT)));
    for (int at = 1; withPairs && at < words.size(); at++) {
      terms.add(words.get(at - 1) + " " + words.get(at));
    }
    for (String term : terms) {
      weights
          .computeIfAbsent(term, key -> new TreeMap<>())
          .merge(entries.size(), weight, Double::sum);
    }
  }

  /** Adds another name under which the page with this title is found. */
  public void addName(String page, String name, String title, String text) {
    add(page, name, title, text, "name");
  }

  /**
   * Returns the index as JavaScript. Each entry of a word is one number, which holds the distance
   * from the previous entry and the weight. The JSON is compressed, as no server does that for a
   * file.
   */
  public String script() throws IOException {
    ObjectNode json = JSON.createObjectNode().put("textsPerFile", textsPerFile());
    ObjectNode terms = json.putPOJO("entries", entries).putPOJO("links", links).putObject("terms");
    weights.forEach(
        (term, found) -> {
          if (!term.contains(" ") || isPhrase(term, found.size())) {
            ArrayNode numbers = terms.putArray(term);
            int previous = 0;
            for (Map.Entry<Integer, Double> entry : found.entrySet()) {
              int weight = Math.clamp(Math.round(entry.getValue()), 1, MAX_WEIGHT);
              numbers.add((entry.getKey() - previous) * (MAX_WEIGHT + 1) + weight);
              previous = entry.getKey();
            }
          }
        });
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    JSON.writeValue(new GZIPOutputStream(bytes), json);
    return "searchData.index = \""
        + Base64.getEncoder().encodeToString(bytes.toByteArray())
        + "\";\n";
  }

  private boolean isPhrase(String pair, int entryCount) {
    return entryCount > 2
        && Stream.of(pair.split(" ", 2))
            .allMatch(
                word -> requireNonNull(weights.get(word)).size() < COMMON_SHARE * entries.size());
  }

  /** Returns the path of a file of texts on the site. */
  public static String textFile(int number) {
    return "search/" + number + ".js";
  }

  /** Returns a file of texts as JavaScript. */
  public String textScript(int number) throws IOException {
    List<String> part =
        texts.stream().skip((long) number * textsPerFile()).limit(textsPerFile()).toList();
    return "searchData[" + number + "] = " + JSON.writeValueAsString(part) + ";\n";
  }

  private int textsPerFile() {
    return Math.ceilDiv(texts.size(), TEXT_FILES);
  }
}
