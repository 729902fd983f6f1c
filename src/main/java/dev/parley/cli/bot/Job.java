package dev.parley.cli.bot;

import dev.parley.client.Recipient;
import dev.parley.client.content.Poll;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing message or change that the gateway has accepted.
 *
 * @param text the text of a message or an edit, the emoji of a reaction, or the question of a poll.
 *     An edit without words changes only the keyboard.
 * @param target the number of the message that the job replies to or changes; 0 for none
 */
record Job(
    Kind kind,
    Recipient chat,
    Text text,
    int target,
    @Nullable Poll poll,
    @Nullable String fileName) {

  enum Kind {
    MESSAGE,
    EDIT,
    DELETE,
    REACTION
  }

  static Job message(Recipient chat, Text text, int replyTo) {
    return new Job(Kind.MESSAGE, chat, text, replyTo, null, null);
  }

  static Job poll(Recipient chat, Poll poll, int replyTo) {
    return new Job(Kind.MESSAGE, chat, Text.plain(poll.question()), replyTo, poll, null);
  }

  static Job change(Kind kind, Recipient chat, int target, Text text) {
    return new Job(kind, chat, text, target, null, null);
  }

  Job withFile(String name, Text caption) {
    return new Job(kind, chat, caption, target, poll, name);
  }

  /** Parses a job that version 1.0.0-rc.1 has queued. */
  static Job of(JsonObject json) {
    Text text = new Text(json.getString("text"), json.getBoolean("markdown"));
    Poll poll = null;
    if (json.containsKey("options")) {
      List<String> options = json.getJsonArray("options").stream().map(String.class::cast).toList();
      poll = Poll.of(text.words(), options).withSeveral(json.getBoolean("several"));
    }
    return new Job(
        Kind.valueOf(json.getString("kind")),
        Recipient.parse(json.getString("chat")),
        text,
        json.getInteger("target"),
        poll,
        json.getString("file"));
  }
}
