package dev.parley.cli.node;

import dev.parley.base.BaseUrl;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats a node's health report for its operator, in 80 columns. */
final class HealthFormat {

  private static final int WIDTH = 79;
  private static final String INDENT = "  ";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMMM HH:mm", Locale.ENGLISH).withZone(ZoneId.systemDefault());
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH).withZone(ZoneId.systemDefault());

  private final List<String> lines = new ArrayList<>();

  private HealthFormat() {}

  static List<String> of(JsonObject seen, URI node) {
    HealthFormat format = new HealthFormat();
    try {
      format.wrapped("", seen.getString("summary"));
      format.backup(seen);
      format.certificate(seen.getJsonObject("certificate"));
      JsonArray problems = seen.getJsonArray("problems");
      for (int i = 0; i < problems.size(); i++) {
        format.problem(problems.getJsonObject(i), node);
      }
      return format.lines;
    } catch (ClassCastException | NullPointerException e) {
      throw new Failure("the node's answer is incomplete: does it run another version?", e);
    }
  }

  /** What an operator must know after a restore. */
  static List<String> afterRestore(Instant backupTime) {
    HealthFormat format = new HealthFormat();
    format.wrapped(
        "",
        ("The restore has undone all joins, removals and messages since %s, until another node or a"
                + " device that knows them has connected. Until then a removed person is in again,"
                + " so ask the admins to open the page soon.")
            .formatted(TIME.format(backupTime)));
    return format.lines;
  }

  /** A store that does not answer, or a node of an older version, says nothing about backups. */
  private void backup(JsonObject seen) {
    Long time = seen.getLong("last_backup");
    if (time != null) {
      long now = seen.getJsonObject("node").getLong("now");
      String at = TIME.format(Instant.ofEpochMilli(time));
      wrapped("", "Last backup: %s ago (%s).".formatted(age(Duration.ofMillis(now - time)), at));
    } else if (seen.containsKey("last_backup")) {
      wrapped(
          "",
          "No backup yet. If backup.directory is set, the node makes one a minute after it starts."
              + " To make one now: parley backup --to DIR");
    }
  }

  private static String age(Duration age) {
    if (age.toMinutes() < 2) {
      return "a moment";
    } else if (age.toHours() < 2) {
      return age.toMinutes() + " minutes";
    }
    return age.toDays() < 2 ? age.toHours() + " hours" : age.toDays() + " days";
  }

  /** A missing or expiring certificate is among the problems. */
  private void certificate(JsonObject certificate) {
    if (certificate != null) {
      String day = DAY.format(Instant.ofEpochMilli(certificate.getLong("expires")));
      wrapped(
          "",
          "HTTPS certificate: from %s, until %s.".formatted(certificate.getString("issuer"), day));
    }
  }

  private void problem(JsonObject problem, URI node) {
    lines.add("");
    String mark = problem.getString("level").equals("note") ? "-" : "!";
    String since = TIME.format(Instant.ofEpochMilli(problem.getLong("since")));
    wrapped("", "%s %s, since %s".formatted(mark, problem.getString("title"), since));
    wrapped(INDENT, problem.getString("reason"));
    wrapped(INDENT, problem.getString("remedy"));
    lines.add(INDENT + Printable.of(BaseUrl.resolve(node, problem.getString("help")).toString()));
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
