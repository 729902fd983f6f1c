package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DocsCommandTest {

  private static final Pattern LINK = Pattern.compile("(?:href|src|data-index)=\"([^\"#]+)");

  @TempDir private Path directory;

  @Test
  void every_link_of_the_written_pages_leads_to_a_written_file() throws IOException {
    Path docs = directory.resolve("new/docs");

    assertThat(new InProcessCli().run("docs", docs.toString()).out()).contains("index.html");

    List<Path> pages = files(docs);
    assertThat(pages).hasSizeGreaterThan(20);
    for (Path page : pages) {
      assertThat(LINK.matcher(Files.readString(page)).results().map(found -> found.group(1)))
          .as(page.toString())
          .filteredOn(link -> !link.startsWith("http") && !link.startsWith("data:"))
          .isNotEmpty()
          .allMatch(link -> Files.isRegularFile(page.resolveSibling(link)));
    }
  }

  private static List<Path> files(Path docs) throws IOException {
    try (Stream<Path> files = Files.walk(docs)) {
      return files.filter(file -> file.toString().endsWith(".html")).toList();
    }
  }

  @Test
  void a_directory_that_cannot_be_written_is_named() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));

    InProcessCli.Result failed = new InProcessCli().run("docs", file.toString());

    assertThat(failed.code()).isEqualTo(1);
    assertThat(failed.err()).contains(file.toString());
  }
}
