package dev.lockstep.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the archive that this build has made. */
@Tag("release")
class ArchiveLinksTest {

  @Test
  void the_archive_has_every_file_that_its_manual_links_to() throws IOException {
    List<String> broken = new ArrayList<>();
    int links = 0;
    try (FileSystem archive =
            FileSystems.newFileSystem(Path.of(System.getProperty("lockstep.archive")));
        Stream<Path> files = Files.walk(archive.getPath("/"))) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        for (String path : linkedPaths(Files.readString(page))) {
          links++;
          if (Files.notExists(page.resolveSibling(path).normalize())) {
            broken.add(page + " links to " + path);
          }
        }
      }
    }

    assertThat(links).isGreaterThan(1000);
    assertThat(broken).isEmpty();
  }

  /** Returns the relative paths in the links and images of a page, without their anchors. */
  private static List<String> linkedPaths(String markdown) {
    List<String> targets = new ArrayList<>();
    Parser.builder()
        .build()
        .parse(markdown)
        .accept(
            new AbstractVisitor() {
              @Override
              public void visit(Link link) {
                targets.add(link.getDestination());
                visitChildren(link);
              }

              @Override
              public void visit(Image image) {
                targets.add(image.getDestination());
              }
            });
    return targets.stream()
        .filter(target -> !target.matches("[a-z]+:.*"))
        .map(target -> target.replaceFirst("#.*", ""))
        .filter(path -> !path.isEmpty())
        .toList();
  }
}
