package dev.parley.node.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerUrlsTest {

  @TempDir private Path data;

  @Test
  void the_newest_three_are_kept() {
    List.of("a", "b", "c", "d").forEach(name -> startAt("https://" + name + ".example"));

    assertThat(startAt("https://e.example"))
        .containsExactly("https://d.example", "https://c.example", "https://b.example");
  }

  @Test
  void another_spelling_is_no_new_url() {
    startAt("https://Chat.Example:443/Club/");

    assertThat(startAt("https://chat.example/Club")).isEmpty();
  }

  @Test
  void only_public_https_urls_count() {
    List.of("https://a.example", "http://b.example", "https://127.0.0.1:8443")
        .forEach(this::startAt);

    assertThat(startAt("https://c.example")).containsExactly("https://a.example");
  }

  @Test
  void damaged_lines_are_skipped() throws IOException {
    Files.writeString(data.resolve("public-urls"), "\n<html>\nhttps://\n https://a.example \n");

    assertThat(startAt("https://b.example")).containsExactly("https://a.example");
  }

  private List<String> startAt(String url) {
    FormerUrls urls = FormerUrls.read(data, URI.create(url));
    urls.confirmCurrent();
    return urls.toLeave().stream().map(URI::toString).toList();
  }
}
