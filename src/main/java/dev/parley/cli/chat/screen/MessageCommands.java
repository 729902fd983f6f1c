package dev.parley.cli.chat.screen;

import dev.parley.base.Emoji;
import dev.parley.base.Malformed;
import dev.parley.client.Content;
import dev.parley.client.Markup;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.Entry;
import dev.parley.client.chat.Outgoing;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Writes and changes messages. A command acts on the message that the user has chosen, or else on
 * the latest one that fits. The methods throw {@link Malformed} with a reason for the user.
 */
final class MessageCommands {

  private final ScreenModel model;

  MessageCommands(ScreenModel model) {
    this.model = model;
  }

  /** Sends a text with its formatting and mentions. */
  void send(Chat chat, Outgoing message) {
    sendLiteral(chat, message.withMarkup(model.markup(chat, message.text())));
  }

  void sendLiteral(Chat chat, Outgoing message) {
    if (message.text().isBlank()) {
      throw new Malformed("write a text after the command");
    }
    queued(model.send(chat, message));
  }

  void reply(Chat chat, String text) {
    Entry original = target(chat, chat.lastReceived(model.self), "reply to");
    require(original.deletedBy() == null, "this message was deleted");
    send(chat, Outgoing.of(text).withReplyTo(original.id()));
  }

  /** Reacts. The same emoji again, or none, takes the reaction back. */
  void react(Chat chat, String typed) {
    Entry entry = target(chat, chat.lastReceived(model.self), "react to");
    require(entry.actions().react(), "you can't react to this message");
    String own =
        entry.reactions().counts().stream()
            .filter(count -> count.own())
            .map(count -> Emoji.withoutSelectors(count.emoji()))
            .findAny()
            .orElse("");
    String emoji = typed.isEmpty() && !own.isEmpty() ? "" : EmojiNames.parse(typed);
    queued(model.core.react(chat, entry, Emoji.withoutSelectors(emoji).equals(own) ? "" : emoji));
  }

  /** Edits a message. Without a text, it puts the old one into the input line. */
  void edit(Chat chat, String text) {
    Entry entry = target(chat, lastOwn(chat), "edit");
    require(entry.actions().edit(), "you can't edit this message");
    if (text.isEmpty()) {
      model.pane(chat).prepare(entry, "/edit " + asTyped(entry));
      return;
    }
    Markup markup = model.markup(chat, text);
    queued(model.core.edit(chat, entry, text, markup));
  }

  /** The text with the names by which its mentions are found again. */
  private String asTyped(Entry entry) {
    return ContentText.withNames(
        (Content.Text) entry.content(),
        user ->
            user.equals(model.self)
                ? user.toString()
                : TypedText.label(user, model.names.withoutNickname(user)));
  }

  /** Deletes the chosen message. If there is none, it asks about the user's last one. */
  void delete(Chat chat, String rest) {
    require(rest.isEmpty(), "/delete takes no text; choose the message with Ctrl+P");
    if (model.pane(chat).chosen == null) {
      askToDelete(chat);
    } else {
      queued(model.core.delete(chat, List.of(deletable(chat))));
    }
  }

  void askToDelete(Chat chat) {
    model.pane(chat).prepare(deletable(chat), "/delete");
    model.notice = "Delete this message for everybody? Enter deletes it, Esc keeps it.";
  }

  private Entry deletable(Chat chat) {
    Entry entry = target(chat, lastOwn(chat), "delete");
    require(entry.actions().delete(), "you can't delete this message");
    return entry;
  }

  void forward(Chat from, Chat to) {
    require(model.pane(from).chosen != null, "choose a message first, with Ctrl+P");
    Entry entry = target(from, Optional.empty(), "forward");
    require(entry.actions().forward(), "you can't forward this message");
    queued(model.core.forward(from, entry, to));
    model.notice = "Forwarding to " + model.names.of(to) + '.';
  }

  /** Sets the timer, or shows it if no time is given. */
  void timer(Chat chat, String time) {
    if (time.isEmpty()) {
      model.notice = TimerText.state(chat.timer()) + " To change it: /timer 1d, or /timer off";
      return;
    }
    Duration timer = TimerText.parse(time);
    require(
        chat.recipient() instanceof Recipient.Peer
            || chat.members().isEmpty()
            || chat.members().get(model.self) == Role.ADMIN,
        "only admins can change the timer");
    queued(model.core.setTimer(chat, timer));
  }

  private Optional<Entry> lastOwn(Chat chat) {
    return chat.entries().descendingSet().stream()
        .filter(entry -> entry.author().equals(model.self))
        .filter(entry -> entry.content() instanceof Content.Text && entry.deletedBy() == null)
        .findFirst();
  }

  /** If the chosen message has disappeared, no other one takes its place. */
  private Entry target(Chat chat, Optional<Entry> latest, String verb) {
    Pane pane = model.pane(chat);
    Entry entry =
        pane.chosen == null
            ? latest.orElseThrow(() -> new Malformed("there is no message to " + verb))
            : chat.entry(pane.chosen).orElseThrow(() -> new Malformed("this message is gone"));
    require(!entry.isPending(), "wait until your last message is sent");
    return entry;
  }

  private static void queued(boolean isQueued) {
    require(isQueued, "too many messages are waiting for a connection");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Malformed(otherwise);
    }
  }
}
