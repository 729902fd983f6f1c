package dev.parley.cli.demos;

import dev.parley.cli.demos.DemosOutput.Line;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.demos.client.ConnectionState;
import dev.parley.compat.demos.client.DemosException;
import dev.parley.compat.demos.client.SignalingListener;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Turns events of a signaling server into lines of output.
final class DemosEvents implements SignalingListener {

  private static final Duration RECENT = Duration.ofMinutes(1);

  private final DemosOutput output;
  private final DemosMail mail;
  private final Predicate<String> missed;

  /// @param missed selects the peers whose disconnection is shown, since a server reports all
  DemosEvents(DemosOutput output, DemosMail mail, Predicate<String> missed) {
    this.output = output;
    this.mail = mail;
    this.missed = missed;
  }

  @Override
  public Future<Void> message(Incoming message) {
    JsonObject json =
        new JsonObject()
            .put("event", "message")
            .put("from", message.from())
            .put("text", message.text());
    message.stored().ifPresent(time -> json.put("stored", time.toString()));
    return mail.arrived(json, message.retained());
  }

  @Override
  public Future<Void> unreadable(Unreadable message) {
    JsonObject json = event("unreadable", message.from()).put("reason", message.reason());
    return mail.arrived(json, message.retained());
  }

  /// Formats a message for output.
  static Line line(JsonObject json) {
    if (json.getString("event").equals("unreadable")) {
      String from = Printable.of(json.getString("peer"));
      String reason = Printable.of(json.getString("reason"));
      return new Line("!! a message from " + from + " cannot be read: " + reason, json);
    }
    String from = Printable.of(json.getString("from"));
    return new Line(time(json) + from + "> " + Printable.of(json.getString("text")), json);
  }

  /// The time of an older message, otherwise an empty string.
  private static String time(JsonObject json) {
    String stored = json.getString("stored");
    boolean old = stored != null && Instant.parse(stored).isBefore(Instant.now().minus(RECENT));
    return old ? "[" + stored + "] " : "";
  }

  @Override
  public void queued(String peer) {
    output.notice(
        "-- " + Printable.of(peer) + " is offline; the server will deliver your message later",
        event("queued", peer));
  }

  @Override
  public void question(Question question) {
    output.notice(
        "?? the server asks: " + Printable.of(words(question.content())),
        new JsonObject()
            .put("event", "question")
            .put("id", question.id())
            .put("question", question.content()));
  }

  private static String words(@Nullable Object content) {
    return content instanceof JsonObject json && json.getValue("text") instanceof String text
        ? text
        : Json.encode(content);
  }

  @Override
  public void disconnected(String peer) {
    if (missed.test(peer)) {
      output.notice("-- " + Printable.of(peer) + " has left", event("left", peer));
    }
  }

  @Override
  public void connection(ConnectionState state) {
    output.connection(state);
  }

  @Override
  public void error(DemosException error) {
    output.error(error);
  }

  private static JsonObject event(String name, String peer) {
    return new JsonObject().put("event", name).put("peer", peer);
  }
}
