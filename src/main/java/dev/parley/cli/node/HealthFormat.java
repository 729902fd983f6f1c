package dev.parley.cli.node;

import static dev.parley.client.http.JsonFields.integer;
import static dev.parley.client.http.JsonFields.object;
import static dev.parley.client.http.JsonFields.objects;
import static dev.parley.client.http.JsonFields.text;

import dev.parley.base.BaseUrl;
import dev.parley.base.MalformedException;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Formats a node's health report for its operator, in 80 columns.
final class HealthFormat {

  private static final int WIDTH = 79;
  private static final String INDENT = "  ";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMMM HH:mm", Locale.ENGLISH).withZone(ZoneId.systemDefault());
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH).withZone(ZoneId.systemDefault());

  private final List<String> lines = new ArrayList<>();
  private final List<String> passed = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private HealthFormat() {}

  static List<String> of(JsonObject seen, URI node) {
    HealthFormat format = new HealthFormat();
    try {
      format.wrapped("", text(seen, "summary"));

      format.certificate(seen.getJsonObject("certificate"));
      URI docs = documentation(seen, node);
      objects(seen, "problems").forEach(problem -> format.problem(problem, docs));
      format.checks(
          "Disaster recovery", objects(seen, "survival"), "Ready for disaster recovery.", docs);
      format.checks("Public URL", objects(seen, "public_url"), "The public URL works.", docs);
      format.checks("Calls", objects(seen, "calls"), "The relay works, and is safe.", docs);
      format.briefItems();
      return format.lines;
    } catch (ClassCastException | MalformedException | IllegalArgumentException e) {
      throw new Failure("the node's response is incomplete: does it run another version?", e);
    }
  }

  /// Returns the base URL of documentation links. Prefers a working public URL, since the
  /// operator's browser is rarely on the server.
  private static URI documentation(JsonObject seen, URI asked) {
    String url = object(seen, "node").getString("url");
    boolean lacksCertificate =
        objects(seen, "problems").stream()
            .anyMatch(problem -> "no_certificate".equals(problem.getString("code")));
    return url == null || lacksCertificate ? asked : URI.create(url);
  }

  /// Prints the warnings among some checks. Passed checks get one line, and only if all have.
  private void checks(String heading, List<JsonObject> facts, String allPassed, URI docs) {
    if (!facts.isEmpty() && withRisk(facts, "ok").size() == facts.size()) {
      passed.add(allPassed);
    }
    withRisk(facts, "note").forEach(note -> notes.add(text(note, "text")));
    List<JsonObject> warnings = withRisk(facts, "warning");
    if (!warnings.isEmpty()) {
      lines.addAll(List.of("", heading));
    }
    for (JsonObject warning : warnings) {
      item("!", text(warning, "text"));
      wrapped(INDENT, text(warning, "step"));
      link(docs, warning);
    }
  }

  private static List<JsonObject> withRisk(List<JsonObject> facts, String risk) {
    return facts.stream().filter(fact -> risk.equals(text(fact, "risk"))).toList();
  }

  private void briefItems() {
    if (!passed.isEmpty() || !notes.isEmpty()) {
      lines.add("");
    }
    passed.forEach(text -> item("+", text));
    notes.forEach(text -> item("-", text));
  }

  /// Prints the certificate's issuer and expiry. A missing or expiring one is reported separately,
  /// as a problem.
  private void certificate(@Nullable JsonObject certificate) {
    if (certificate != null) {
      String day = DAY.format(Instant.ofEpochMilli(integer(certificate, "expires")));
      wrapped(
          "",
          String.format(
              Locale.ROOT,
              "HTTPS certificate: from %s, until %s.",
              certificate.getString("issuer"),
              day));
    }
  }

  private void problem(JsonObject problem, URI docs) {
    if ("note".equals(text(problem, "level"))) {
      notes.add(text(problem, "title") + ". " + text(problem, "reason"));
      return;
    }
    lines.add("");
    String since = TIME.format(Instant.ofEpochMilli(integer(problem, "since")));
    item("!", text(problem, "title") + ", since " + since);
    wrapped(INDENT, text(problem, "reason"));
    wrapped(INDENT, text(problem, "remedy"));
    link(docs, problem);
  }

  /// Prints a list item, prefixed with a symbol for its severity.
  private void item(String sign, String text) {
    int first = lines.size();
    wrapped(INDENT, text);
    lines.set(first, sign + lines.get(first).substring(1));
  }

  private void link(URI docs, JsonObject item) {
    lines.add(INDENT + Printable.of(BaseUrl.resolve(docs, text(item, "help")).toString()));
  }

  private void wrapped(String indent, String text) {
    StringBuilder line = new StringBuilder(indent);
    for (String word : Printable.of(text).split(" ")) {
      if (line.length() > indent.length() && line.length() + 1 + word.length() > WIDTH) {
        lines.add(line.toString());
        line.setLength(indent.length());
      }
      line.append(line.length() == indent.length() ? "" : " ").append(word);
    }
    lines.add(line.toString());
  }
}
