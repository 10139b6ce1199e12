package dev.lockstep.site.internal.code;

import dev.lockstep.site.internal.html.Html;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.site.internal.project.RelativeLinks;
import dev.lockstep.site.internal.project.SiteMap;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a tag such as {@code @see "Raft.tla, BecomeLeader"} into links to the module and its
 * definitions, in a source listing or a page of Javadoc. This class is not thread-safe.
 */
public final class SpecReferences {

  private static final Pattern TAG =
      Pattern.compile("(?<=@see &quot;|<li>\")\\w+\\.tla(?s:.*?)(?=&quot;|\"</li>)");

  /** Matches a module, a word, or markup that has to stay as it is. */
  private static final Pattern NAME = Pattern.compile("(\\w+)\\.tla|\\w+|<[^>]*>|&\\w+;");

  private final SpecModules modules;
  private final SiteMap contents;

  /** Creates an instance that adds the listing of each module that it links to {@code contents}. */
  public SpecReferences(ProjectFiles project, SiteMap contents) {
    this.modules = new SpecModules(project);
    this.contents = contents;
  }

  /** Returns the HTML of a page with links. A module whose name is ambiguous gets none. */
  public String link(String page, String html) throws IOException {
    StringBuilder linked = new StringBuilder();
    int copied = 0;
    for (Matcher tag = TAG.matcher(html); tag.find(); ) {
      List<String> files = List.of();
      for (Matcher name = NAME.matcher(html).region(tag.start(), tag.end()); name.find(); ) {
        files = name.group(1) == null ? files : modules.files(name.group(1));
        if (files.size() == 1) {
          String word = name.group();
          String anchor =
              modules.read(files.getFirst()).definitions().stream()
                  .filter(definition -> definition.name().equals(word))
                  .map(definition -> "#L" + definition.line())
                  .findFirst()
                  .orElse("");
          if (name.group(1) != null || !anchor.isEmpty()) {
            String target = contents.addSource(files.getFirst()) + anchor;
            linked.append(html, copied, name.start());
            linked.append(Html.link(RelativeLinks.between(page, target), word));
            copied = name.end();
          }
        }
      }
    }
    return linked.append(html, copied, html.length()).toString();
  }
}
