package dev.parley.cli.bot;

import dev.parley.client.Recipient;
import dev.parley.client.content.Poll;
import org.jspecify.annotations.Nullable;

/// An outgoing message or change that the gateway has accepted.
///
/// @param text the text of a message or an edit, the emoji of a reaction, or the question of a
///   poll. An edit without words changes only the keyboard.
/// @param target the number of the message that the job replies to or changes; 0 for none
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
}
