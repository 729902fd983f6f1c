package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.monitoring.Problem;
import dev.parley.node.site.Article;
import dev.parley.node.site.DocsLocation;
import dev.parley.node.site.Documentation;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The pages and files for browsers.
@Tag("slow")
class PagesTest {

  private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"#:]+)[\"#]");

  @AutoClose
  private static final HttpTestNode node =
      HttpTestNode.with(new FaultyStore(), HttpTestNode.options());

  @ParameterizedTest
  @CsvSource({
    "/,text/html",
    "/docs,text/html",
    "/docs/protocol/records,text/html",
    "/docs/protocol/stories.json,application/json",
    "/docs/vectors/e2ee.json,application/json",
    "/api,text/html",
    "/openapi.json,application/json",
    "/style.css,text/css",
    "/favicon.svg,image/svg+xml",
    "/api/scalar.js,text/javascript",
    "/api/try.js,text/javascript"
  })
  void every_page_is_served_with_its_content_type(String path, String type) {
    Reply page = get(path);

    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("content-type")).startsWith(type);
    assertThat(page.header("content-security-policy")).contains("default-src 'none'");
    assertThat(page.body()).isNotBlank();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/docs", "/openapi.json", "/api/scalar.js"})
  void a_cached_page_is_not_sent_again(String path) {
    String tag = get(path).header("etag");
    Reply again = node(path, Map.of("If-None-Match", tag));

    assertThat(again.status()).isEqualTo(304);
    assertThat(again.body()).isEmpty();
  }

  /// New connections go to the event loops in turn.
  @ParameterizedTest
  @ValueSource(strings = {"/api/scalar.js", "/openapi.json"})
  void each_event_loop_sends_large_pages(String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url(path))).timeout(Duration.ofSeconds(30)).build();
    for (int i = 0; i < 4; i++) {
      HttpResponse<byte[]> page =
          HttpClient.newHttpClient().send(request, BodyHandlers.ofByteArray());
      assertThat(page.body()).hasSizeGreaterThan(32 * 1024);
    }
  }

  @Test
  void pages_are_compressed_if_the_client_accepts_it() {
    Reply packed = node("/docs/protocol/records", Map.of("Accept-Encoding", "gzip"));

    assertThat(packed.header("content-encoding")).isEqualTo("gzip");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip                 | gzip",
        "br, GZIP ; q=0.5     | gzip",
        "*                    | gzip",
        "gzip;q=0             |",
        "gzip;q=0.000, *      |",
        "*;q=0                |",
        "identity, xgzip      |"
      })
  void quality_values_of_encodings_are_respected(String accepted, String encoding) {
    assertThat(
            node("/openapi.json", Map.of("Accept-Encoding", accepted)).header("content-encoding"))
        .isEqualTo(encoding);
  }

  @Test
  void the_compressed_page_has_its_own_etag() {
    String plain = get("/openapi.json").header("etag");
    String packed = node("/openapi.json", Map.of("Accept-Encoding", "gzip")).header("etag");

    assertThat(packed).isNotEqualTo(plain);
    for (String known : List.of(plain, "W/" + plain, packed + ", " + plain, "*")) {
      assertThat(node("/openapi.json", Map.of("If-None-Match", known)).status()).isEqualTo(304);
    }
    assertThat(
            node("/openapi.json", Map.of("Accept-Encoding", "gzip", "If-None-Match", packed))
                .status())
        .isEqualTo(304);
    for (String unknown : List.of("\"other\"", ", ,", packed)) {
      assertThat(node("/openapi.json", Map.of("If-None-Match", unknown)).status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yesterday", "Sat, 26 Dec 2099 15:00:00 GMT", "31 Dec 9999 23:59:59 GMT"})
  void a_date_does_not_prove_that_a_cached_page_is_current(String date) {
    assertThat(node("/style.css", Map.of("If-Modified-Since", date)).status()).isEqualTo(200);
  }

  @Test
  void every_link_of_every_page_has_a_target() {
    List<String> seen = new ArrayList<>(List.of("/", "/docs"));
    for (int i = 0; i < seen.size(); i++) {
      Reply page = get(seen.get(i));
      assertThat(page.status()).as(seen.get(i)).isEqualTo(200);
      if (page.header("content-type").startsWith("text/html")) {
        Matcher links = LINK.matcher(page.body());
        while (links.find()) {
          String path = URI.create(seen.get(i)).resolve(links.group(1)).getPath();
          if (!seen.contains(path)) {
            seen.add(path);
          }
        }
      }
    }
    assertThat(seen).contains("/docs/protocol/records", "/docs/build/client", "/api", "/style.css");
  }

  @Test
  void every_anchor_of_the_documentation_has_a_target() {
    Pattern anchor = Pattern.compile("href=\"(?:[./]+(/docs[^\"#]*))?#([^\"]+)\"");
    for (Article article : Documentation.load(DocsLocation.NODE)) {
      Matcher links = anchor.matcher(article.html());
      while (links.find()) {
        String target = links.group(1) == null ? article.html() : get(links.group(1)).body();
        assertThat(target).as(links.group()).contains("id=\"" + links.group(2) + "\"");
      }
    }
  }

  @Test
  void every_problem_of_a_node_is_explained() {
    for (Problem.Code code : Problem.Code.values()) {
      String[] place = code.help().split("#");
      String page = get(place[0]).body();
      assertThat(page)
          .as(code.help())
          .contains(place.length == 1 ? "<h1" : "id=\"" + place[1] + "\"");
    }
  }

  @Test
  void the_search_index_has_all_pages_and_stays_small() {
    String index = get("/docs-search.js").body();

    assertThat(index).hasSizeLessThan(1_000_000).contains("parleySearch([");
    assertThat(Documentation.load(DocsLocation.NODE))
        .allMatch(article -> index.contains("\"" + article.title() + "\""));
  }

  @Test
  void documentation_links_to_its_pages_and_not_to_files() {
    assertThat(get("/docs").body())
        .contains("href=\"./docs/protocol/records\"")
        .doesNotContain(".md\"");
    assertThat(get("/docs/protocol/records").body())
        .contains("aria-current=\"page\"")
        .contains("<table>");
  }

  @Test
  void pages_load_nothing_from_other_origins() {
    for (String path : List.of("/", "/docs", "/docs/protocol/records", "/api", "/style.css")) {
      assertThat(get(path).body())
          .doesNotContainPattern("(src|href)=\"(https?:)?//[^\"]*\\.(js|css|woff2?|png)")
          .doesNotContain("@import");
    }
  }

  @Test
  void the_documentation_with_a_final_slash_redirects() {
    Reply reply = get("/docs/");

    assertThat(reply.status()).isEqualTo(307);
    assertThat(reply.header("location")).isEqualTo("../docs");
  }

  @Test
  void an_unknown_page_is_not_found() {
    assertThat(get("/docs/start/nothing").code()).isEqualTo("not_found");
    assertThat(get("/docs/start/..%2f..%2fopenapi").code()).isEqualTo("not_found");
  }

  @Test
  void the_node_tells_clients_what_they_need() {
    JsonObject facts = get("/node").json();

    // These are absent while the store is busy.
    List<String> ofStore = List.of("message_days", "file_days", "largest_file");
    assertThat(facts.fieldNames())
        .filteredOn(name -> !ofStore.contains(name))
        .containsExactlyInAnyOrder(
            "peer_id",
            "addresses",
            "protocol",
            "version",
            "access",
            "limits",
            "other_nodes",
            "warnings",
            "peers",
            "network");
    assertThat(facts.getString("peer_id")).isEqualTo(node.id.toString());
    assertThat(facts.getString("protocol")).isEqualTo("p2p-mes-1");
    assertThat(facts.getJsonObject("limits").getInteger("text_bytes")).isEqualTo(65_536);
  }

  private static Reply get(String path) {
    return node(path, Map.of());
  }

  private static Reply node(String path, Map<String, String> headers) {
    return new HttpTestUser(node).call("GET", path, null, headers);
  }
}
