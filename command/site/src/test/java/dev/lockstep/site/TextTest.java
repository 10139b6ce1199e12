package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.SpecModule;
import dev.lockstep.site.internal.article.Article;
import dev.lockstep.site.internal.article.MarkdownRenderer;
import dev.lockstep.site.internal.html.Highlighter;
import dev.lockstep.site.internal.html.SourcePage;
import dev.lockstep.site.internal.project.RelativeLinks;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests how the text of project files is split and rendered, and that it is always escaped on a
 * page.
 */
class TextTest {

  private static final String EVIL = "</code></pre><script>alert(\"1\")</script><img src=x>";

  @Test
  void html_in_a_document_is_escaped() {
    Article article =
        MarkdownRenderer.article(
            """
            # %1$s

            %1$s `%1$s` [%1$s](javascript:alert(1))

            <!-- nobody sees this -->

            <script>alert(2)</script>

            | `a%1$s` | b |
            |---|---|
            | c | %1$s |

            ```java
            // %1$s
            ```
            """
                .formatted(EVIL),
            Optional::of);

    assertThat(article.html())
        .doesNotContain("<script", "<img", "javascript:", "nobody sees")
        .contains("&lt;script&gt;alert(2)");
  }

  @Test
  void html_in_a_source_file_is_escaped() {
    for (String file : new String[] {"A.tla", "A.java", "a.txt", "a.py", "a.json"}) {
      String page = SourcePage.body(file, "\\* // # " + EVIL + "\n\"" + EVIL + "\"\n> " + EVIL, "");

      assertThat(page).as(file).doesNotContain("<script", "<img").contains("id=\"L3\"");
      assertThat(page.replaceAll("<[^>]*>", "")).contains("&lt;script&gt;alert(&quot;1&quot;)");
    }
  }

  @Test
  void a_highlighted_span_does_not_cross_a_line_break() {
    assertThat(Highlighter.of("tla").html("(* a\n   b *)\nX == 1"))
        .isEqualTo(
            "<span class=\"comment\">(* a</span>\n<span class=\"comment\">   b *)</span>\n"
                + "<span class=\"name\">X</span> == 1");
  }

  @Test
  void a_definition_has_its_comment_and_ends_before_the_next() {
    SpecModule module =
        SpecModule.read(
            "specs/time/tally/Tally.tla",
            """
            ---- MODULE Tally ----
            -----------------
            (* The steps. *)

            \\* Counts
            \\* one more.
            Count(n) ==
              /\\ total' = total + n

              /\\ n > 0

            Next == \\E n \\in 1..3 : Count(n)
            Grows == [][total' > total]_total
            ====
            """);

    assertThat(module.definitions())
        .extracting(SpecModule.Definition::name)
        .containsExactly("Count", "Next", "Grows");
    SpecModule.Definition count = module.definitions().getFirst();
    assertThat(count.part()).isEqualTo("The steps");
    assertThat(count.line()).isEqualTo(7);
    assertThat(count.text()).startsWith("\\* Counts\n").endsWith("/\\ n > 0");
    assertThat(module.definitions()).filteredOn(module::isAction).containsExactly(count);
  }

  @Test
  void addresses_are_relative() {
    assertThat(RelativeLinks.between("specs/a/index.html", "docs/b c.html#d"))
        .isEqualTo("../../docs/b%20c.html#d");
    assertThat(RelativeLinks.between("specs/a/index.html", "specs/a/index.html#d")).isEqualTo("#d");
    assertThat(RelativeLinks.resolve("docs/a.md", "../specs/x.tla")).isEqualTo("specs/x.tla");
  }
}
