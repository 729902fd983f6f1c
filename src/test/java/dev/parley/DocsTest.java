package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.parley.node.monitoring.Problem;
import dev.parley.node.monitoring.RecoveryCheck;
import dev.parley.node.site.Article;
import dev.parley.node.site.DocsLocation;
import dev.parley.node.site.Documentation;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.sync.Fingerprint;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The pages for people: their links lead somewhere, and they say what the software does.
class DocsTest {

  private static final Path DOCS = Path.of("src/main/resources/docs");
  private static final Path README = Path.of("README.md");
  private static final Path SETTINGS = Path.of("conf/node.toml");
  private static final Path VECTORS = Path.of("src/test/resources/vectors/protocol-v1.json");
  private static final Path ENCRYPTION_VECTORS = Path.of("src/test/resources/vectors/e2ee.json");
  private static final Path SYNC_VECTORS = Path.of("src/test/resources/vectors/sync-v2.json");
  private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"]*)\"");
  private static final Pattern HELP_LINK =
      Pattern.compile(
          "docs/(?:start|run|build|design|protocol|reference)/[a-z0-9-]++(?!\\.json)(#[a-z0-9-]+)?");
  private static final Set<String> NODE_PAGES = Set.of("/api", "/openapi.json");
  private static final List<Article> PAGES = Documentation.load(DocsLocation.NODE);
  private static final long EXAMPLE_HLC = 115816896929660933L;

  @Test
  void every_internal_link_has_a_target() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages()) {
      for (String link : links(page)) {
        if (!leadsSomewhere(page, link)) {
          broken.add(page + " -> " + link);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void every_help_link_of_doctor_has_its_page_and_heading() throws IOException {
    List<String> links = new ArrayList<>();
    Stream.of(Problem.Code.values()).map(Problem.Code::help).forEach(links::add);
    Stream.of(RecoveryCheck.Topic.values()).map(RecoveryCheck.Topic::help).forEach(links::add);

    assertThat(brokenHelpLinks(links)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"src/main/java", "src/main/web/src", "src/main/resources/openapi.json", "conf"})
  void every_help_link_in_the_sources_has_its_page_and_heading(String sources) throws IOException {
    List<String> links = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of(sources))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        HELP_LINK.matcher(text).results().map(link -> "/" + link.group()).forEach(links::add);
      }
    }

    assertThat(links).isNotEmpty();
    assertThat(brokenHelpLinks(links)).isEmpty();
  }

  /// Those of the links, such as `/docs/run/backup#backup-and-restore`, that lead nowhere.
  private static List<String> brokenHelpLinks(List<String> links) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : links) {
      if (!leadsSomewhere(DOCS.resolve("index.md"), link.replaceFirst("/docs/([^#]+)", "$1.md"))) {
        broken.add(link);
      }
    }
    return broken;
  }

  @Test
  void every_page_is_listed_in_the_index() throws IOException {
    List<String> onMap = links(DOCS.resolve("index.md"));
    assertThat(pages())
        .filteredOn(page -> page.startsWith(DOCS) && !page.endsWith("index.md"))
        .isNotEmpty()
        .allMatch(page -> onMap.contains(DOCS.relativize(page).toString()));
  }

  @Test
  void every_vector_is_offered_for_download() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/vectors"))) {
      assertThat(PAGES.stream().flatMap(page -> page.downloads().stream()).distinct())
          .containsExactlyInAnyOrderElementsOf(
              files.map(file -> "vectors/" + file.getFileName()).toList());
    }
  }

  @Test
  void every_class_on_the_conformance_page_exists() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String root : List.of("src/main/java", "src/test/java")) {
      try (Stream<Path> files = Files.walk(Path.of(root))) {
        files.forEach(sources::add);
      }
    }
    List<Path> named =
        Pattern.compile("`((?:[a-z]+\\.)*[A-Z][A-Za-z0-9]+)`")
            .matcher(Files.readString(DOCS.resolve("design/conformance.md")))
            .results()
            .map(name -> Path.of(name.group(1).replace('.', '/') + ".java"))
            .toList();

    assertThat(named)
        .isNotEmpty()
        .allMatch(name -> sources.stream().anyMatch(source -> source.endsWith(name)));
  }

  @Test
  void every_page_of_the_protocol_begins_with_its_maturity() throws IOException {
    assertThat(pages())
        .filteredOn(page -> page.startsWith(DOCS.resolve("protocol")))
        .isNotEmpty()
        .allSatisfy(page ->
            assertThat(Files.readAllLines(page).get(2))
                .matches(
                    "\\*Maturity: .+\\. Status: .+\\. Date: [0-9]+ [A-Z][a-z]+ 20[0-9]+\\.\\*"));
  }

  @Test
  void every_package_is_described() throws IOException {
    String overview = Files.readString(DOCS.resolve("internals/architecture.md"));
    try (Stream<Path> packages = Files.list(Path.of("src/main/java/dev/parley"))) {
      assertThat(packages.map(directory -> "| `" + directory.getFileName() + "` |"))
          .isNotEmpty()
          .allMatch(overview::contains);
    }
  }

  @Test
  void every_setting_is_described_with_its_default() throws IOException {
    JsonNode defaults = new TomlMapper().readTree(Files.readString(SETTINGS));
    List<String> settings = new ArrayList<>();
    settings("", defaults, settings);
    String page = text("reference/settings");

    assertThat(settings).hasSizeGreaterThan(20).allMatch(name -> page.contains(" " + name + " "));
    assertThat(page).contains("http.port Default 3000, in the environment PARLEY_HTTP_PORT.");
  }

  @Test
  void every_command_is_described() {
    assertThat(text("reference/commands")).contains("parley node ", "parley chat send ", "--help");
  }

  @Test
  void every_endpoint_is_described() {
    assertThat(text("reference/endpoints"))
        .contains("POST /dialogs/{peer}/messages Send", "GET /node ", "DELETE /groups/");
  }

  @Test
  void every_metric_is_described() {
    assertThat(text("reference/metrics"))
        .contains(
            "parley_http_responses_total",
            "parley_event_loop_delay_seconds",
            "parley_sync_equal_age_seconds",
            "direction (inbound, outbound)");
  }

  @Test
  void the_limits_of_the_protocol_are_those_of_the_code() {
    assertThat(text("protocol/records")).contains("text (UTF-8) 65 536 bytes", "clock 30 s");
  }

  @Test
  void the_limits_that_people_meet_are_those_of_the_code() {
    assertThat(text("reference/limits")).contains("encrypted group 1 000", "2 GiB", "256 bytes");
  }

  /// A page as people read it.
  private static String text(String name) {
    return PAGES.stream()
        .filter(page -> page.name().equals(name))
        .flatMap(page -> page.sections().stream())
        .map(section -> section.title() + " " + section.text())
        .collect(Collectors.joining(" ", " ", " "));
  }

  @ParameterizedTest
  @CsvSource({"go, go/gossip.go", "rust, rust/src/lib.rs", "js, js/stack3/join.mjs"})
  void examples_of_peers_in_other_languages_match_the_tested_code(String language, String file)
      throws IOException {
    String page = Files.readString(DOCS.resolve("build/libp2p.md"));
    String example = page.split("```" + language + "\n")[1].split("```")[0];

    assertThat(
            Files.readString(Path.of("src/test/interoperability", file))
                .replaceAll("(?m)^\\s+", ""))
        .contains(example.replaceAll("(?m)^\\s+", ""));
  }

  @Test
  void the_worked_example_is_a_vector() throws IOException {
    JsonObject vector = vector();
    String page = Files.readString(DOCS.resolve("protocol/records.md"));
    String signature = vector.getString("sig");
    assertThat(hexOf(page, "The content of the message, field by field:"))
        .isEqualTo(vector.getString("content"));
    assertThat(page).contains(vector.getString("string_to_sign"));
    assertThat(page).contains(vector.getString("digest"), vector.getString("id"));
    assertThat(page).contains(signature.substring(0, 64), signature.substring(64, 128));
  }

  @Test
  void the_encoded_example_is_what_the_codec_writes() throws IOException {
    Message message = exampleMessage();
    String page = Files.readString(DOCS.resolve("protocol/records.md"));
    byte[] encoded = RecordCodec.encode(message);
    assertThat(hexOf(page, "is these " + encoded.length + " bytes:"))
        .isEqualTo(HexFormat.of().formatHex(encoded));
    page = Files.readString(DOCS.resolve("protocol/replication.md"));
    long fingerprint = Fingerprint.of(message);
    assertThat(page).contains("`" + HexFormat.of().toHexDigits(fingerprint) + "`");
  }

  @Test
  void the_example_of_a_sketch_is_a_vector() throws IOException {
    JsonObject vector = new JsonObject(Files.readString(SYNC_VECTORS));
    String page = Files.readString(DOCS.resolve("protocol/replication.md"));
    assertThat(page).contains(vector.getString("asker"), vector.getString("answerer"));
    assertThat(page).contains("`" + vector.getString("salt") + "`");
    for (String part : List.of("items", "short_keys", "checks")) {
      assertThat(vector.getJsonArray(part)).allMatch(one -> page.contains((String) one));
    }
    assertThat(hexOf(page, "symbols of the set are")).isEqualTo(vector.getString("symbols"));
  }

  @Test
  void the_examples_of_digests_are_vectors() throws IOException {
    JsonObject vectors = new JsonObject(Files.readString(SYNC_VECTORS));
    String page = Files.readString(DOCS.resolve("protocol/replication.md"));
    for (Object one : vectors.getJsonArray("digests")) {
      JsonObject vector = (JsonObject) one;
      if (vector.getInteger("count") <= 65) {
        assertThat(page)
            .contains(
                String.format(
                    Locale.ROOT,
                    "| %d | `%s` | `%s` |",
                    vector.getInteger("count"),
                    vector.getString("digest"),
                    vector.getString("short")));
      }
    }
  }

  @Test
  void the_encrypted_example_is_a_vector() throws IOException {
    JsonObject vectors = new JsonObject(Files.readString(ENCRYPTION_VECTORS));
    JsonObject message = vectors.getJsonArray("messages").getJsonObject(0);
    String page = Files.readString(DOCS.resolve("protocol/encryption.md"));

    assertThat(hexOf(page, "and the `control`")).isEqualTo(message.getString("control"));
    assertThat(hexOf(page, "The key of the dialog is")).isEqualTo(message.getString("key"));
  }

  private static JsonObject vector() throws IOException {
    return new JsonObject(Files.readString(VECTORS)).getJsonArray("records").getJsonObject(0);
  }

  private static Message exampleMessage() throws IOException {
    JsonObject vectors = new JsonObject(Files.readString(VECTORS));
    JsonObject vector = vector();
    Signed signed =
        new Signed(
            Address.parse(vectors.getJsonArray("keys").getJsonObject(0).getString("address")),
            vector.getLong("ts"),
            NodeId.parse(vector.getString("node")),
            vector.getInteger("sig_version"),
            Signature.parse(vector.getString("sig")),
            EXAMPLE_HLC);
    JsonObject fields = vector.getJsonObject("fields");
    Address peer = Address.parse(fields.getString("peer"));
    return Message.dialog(peer, 0, fields.getString("text"), Bytes.EMPTY, signed);
  }

  /// The hex digits of the code block that follows a sentence, without its remarks.
  private static String hexOf(String page, String sentence) {
    int begin = page.indexOf("```\n", page.indexOf(sentence)) + 4;
    String block = page.substring(begin, page.indexOf("```", begin));
    return block
        .lines()
        .map(line -> line.replaceAll("^((?:[0-9a-f]+ {1,40})*[0-9a-f]+)(?:   .*)?$", "$1"))
        .map(line -> line.replaceAll("[^0-9a-f]", ""))
        .reduce("", String::concat);
  }

  private static void settings(String prefix, JsonNode table, List<String> found) {
    table
        .properties()
        .forEach(entry -> {
          String name = prefix + entry.getKey();
          if (entry.getValue().isObject()) {
            settings(name + ".", entry.getValue(), found);
          } else {
            found.add(name);
          }
        });
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(DOCS)) {
      Stream<Path> docs = files.filter(file -> file.toString().endsWith(".md"));
      return Stream.concat(Stream.of(README), docs).sorted().toList();
    }
  }

  private static boolean leadsSomewhere(Path page, String link) throws IOException {
    if (link.startsWith("http://") || link.startsWith("https://") || NODE_PAGES.contains(link)) {
      return true;
    }
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
    if (!Files.exists(target)) {
      return false;
    }
    return parts.length == 1
        || html(target).contains("id=\"" + parts[1] + "\"")
        || hasGeneratedSection(target, parts[1]);
  }

  private static boolean hasGeneratedSection(Path file, String anchor) {
    return PAGES.stream()
        .filter(page -> DOCS.resolve(page.name() + ".md").equals(file.normalize()))
        .flatMap(page -> page.sections().stream())
        .anyMatch(section -> section.anchor().equals(anchor));
  }

  private static List<String> links(Path page) throws IOException {
    return LINK.matcher(html(page)).results().map(DocsTest::firstGroup).toList();
  }

  private static String firstGroup(MatchResult match) {
    return match.group(1);
  }

  private static String html(Path page) throws IOException {
    Parser parser = Parser.builder().extensions(List.of(TablesExtension.create())).build();
    HtmlRenderer renderer =
        HtmlRenderer.builder()
            .extensions(List.of(TablesExtension.create(), HeadingAnchorExtension.create()))
            .build();
    return renderer.render(parser.parse(Files.readString(page)));
  }
}
