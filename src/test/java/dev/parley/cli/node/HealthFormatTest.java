package dev.parley.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.cli.shell.Failure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class HealthFormatTest {

  private static final Instant SINCE = Instant.parse("2026-01-01T12:00:00Z");
  private static final URI NODE = URI.create("http://127.0.0.1:3000");

  @Test
  void a_problem_shows_its_start_time_reason_remedy_and_help_page() {
    List<String> lines = HealthFormat.of(seen("Port 4001 is closed."), NODE);
    assertThat(lines.get(0)).isEqualTo("This node works.");
    LocalDateTime since = LocalDateTime.ofInstant(SINCE, ZoneId.systemDefault());
    assertThat(lines.get(2))
        .startsWith(
            String.format(
                Locale.ROOT,
                "! This node is isolated from its peers, since %d January %s",
                since.getDayOfMonth(),
                since.toLocalTime()));
    assertThat(lines.subList(3, 6))
        .containsExactly(
            "  Port 4001 is closed.", "  Open it.", "  http://127.0.0.1:3000/docs/run/network");
  }

  @Test
  void a_certificate_shows_who_issued_it_and_when_it_expires() {
    JsonObject certificate = JsonObject.of("issuer", "Let's Encrypt", "expires", 1768478400000L);

    assertThat(HealthFormat.of(seen("").put("certificate", certificate), NODE).get(1))
        .matches("HTTPS certificate: from Let's Encrypt, until 1[56] January 2026\\.");
  }

  @Test
  void text_from_a_node_cannot_move_the_cursor_or_make_a_long_line() {
    String reason = "\u001b[2J " + "word ".repeat(60);
    assertThat(HealthFormat.of(seen(reason), NODE))
        .allMatch(line -> line.length() < 80)
        .noneMatch(line -> line.contains("\u001b"));
  }

  @Test
  void a_warning_has_its_step_and_a_passed_check_beside_it_is_not_listed() {
    JsonArray facts =
        JsonArray.of(
            JsonObject.of("risk", "ok", "text", "Two admins.", "step", null, "help", "/docs/a"),
            JsonObject.of(
                "risk", "warning", "text", "No backup.", "step", "Make one.", "help", "/docs/b"));
    assertThat(HealthFormat.of(seen("").put("survival", facts), NODE))
        .endsWith(
            "Disaster recovery", "! No backup.", "  Make one.", "  http://127.0.0.1:3000/docs/b")
        .noneMatch(line -> line.startsWith("+"));
  }

  @Test
  void the_checks_of_a_working_relay_are_one_line_and_so_is_a_note() {
    JsonObject ok = JsonObject.of("risk", "ok", "text", "It refuses strangers.");
    JsonObject note = JsonObject.of("risk", "note", "text", "One admin.", "step", "Add one.");
    JsonObject seen =
        seen("").put("problems", JsonArray.of()).put("survival", JsonArray.of(ok, note));

    assertThat(HealthFormat.of(seen.put("calls", JsonArray.of(ok, ok, ok)), NODE))
        .containsExactly("This node works.", "", "+ The relay works, and is safe.", "- One admin.");
  }

  @Test
  void links_lead_to_the_public_url_unless_that_has_no_certificate() {
    JsonObject seen = seen("").put("node", JsonObject.of("url", "https://chat.example.org"));
    assertThat(HealthFormat.of(seen, NODE)).endsWith("  https://chat.example.org/docs/run/network");

    seen.getJsonArray("problems").getJsonObject(0).put("code", "no_certificate");
    assertThat(HealthFormat.of(seen, NODE)).endsWith("  http://127.0.0.1:3000/docs/run/network");
  }

  @Test
  void a_malformed_answer_gives_a_readable_error() {
    assertThatThrownBy(() -> HealthFormat.of(new JsonObject(), NODE)).isInstanceOf(Failure.class);
  }

  private static JsonObject seen(String reason) {
    JsonObject seen =
        new JsonObject(
            """
            {"summary": "This node works.", "node": {}, "survival": [], "public_url": [], "calls": [],
             "problems": [{"level": "warning",
             "title": "This node is isolated from its peers", "remedy": "Open it.", "help": "/docs/run/network"}]}
            """);
    seen.getJsonArray("problems")
        .getJsonObject(0)
        .put("reason", reason)
        .put("since", SINCE.toEpochMilli());
    return seen;
  }
}
