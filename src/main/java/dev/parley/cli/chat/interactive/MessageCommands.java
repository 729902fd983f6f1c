package dev.parley.cli.chat.interactive;

import dev.parley.base.Emoji;
import dev.parley.base.Malformed;
import dev.parley.cli.chat.text.ContentText;
import dev.parley.cli.chat.text.EmojiNames;
import dev.parley.cli.chat.text.PollText;
import dev.parley.cli.chat.text.TimerText;
import dev.parley.cli.chat.text.TypedText;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes and changes messages in the open conversation. A command acts on the message that the user
 * has chosen, or else on the latest one that fits. The methods throw {@link Malformed} with a
 * reason for the user.
 */
public final class MessageCommands {

  private final InteractiveModel model;

  public MessageCommands(InteractiveModel model) {
    this.model = model;
  }

  /** Sends a text with its formatting and mentions. */
  void send(Outgoing message) {
    Chat chat = model.requireOpen();
    sendLiteral(message.withMarkup(model.markup(chat, message.text())));
  }

  void sendLiteral(Outgoing message) {
    queued(model.send(model.requireOpen(), message));
  }

  void reply(String text) {
    Chat chat = model.requireOpen();
    ChatMessage original = target(chat, chat.lastReceived(model.self), "reply to");
    require(original.deletedBy() == null, "this message was deleted");
    send(Outgoing.of(text).withReplyTo(original.id()));
  }

  /** Reacts. The same emoji again, or none, takes the reaction back. */
  public void react(String typed) {
    Chat chat = model.requireOpen();
    ChatMessage entry = target(chat, chat.lastReceived(model.self), "react to");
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

  /** Sends a poll whose question and options are separated by bars. */
  void poll(String typed) {
    List<String> parts = Stream.of(typed.split("\\|")).map(String::strip).toList();
    require(parts.size() > 2, "write it like this: /poll Which day? | Saturday | Sunday");
    sendLiteral(Outgoing.of(Poll.of(parts.get(0), parts.subList(1, parts.size()))));
  }

  void vote(String numbers) {
    Chat chat = model.requireOpen();
    Optional<ChatMessage> latest =
        chat.entries().descendingSet().stream().filter(entry -> entry.poll() != null).findFirst();
    ChatMessage entry = target(chat, latest, "vote on");
    require(entry.actions().react(), "you can't vote on this message");
    queued(model.core.vote(chat, entry, PollText.parseVote(List.of(numbers.split("[\\s,]+")))));
  }

  /** Edits a message. Without a text, it offers the old one. */
  public void edit(String text) {
    Chat chat = model.requireOpen();
    ChatMessage entry = target(chat, lastOwn(chat), "edit");
    require(entry.actions().edit(), "you can't edit this message");
    if (text.isEmpty()) {
      model.offer(chat, entry, "/edit " + asTyped(entry));
      return;
    }
    Markup markup = model.markup(chat, text);
    queued(model.core.edit(chat, entry, text, markup));
  }

  /** The text with the names by which its mentions are found again. */
  private String asTyped(ChatMessage entry) {
    return ContentText.withNames(
        (Content.Text) entry.content(),
        user ->
            user.equals(model.self)
                ? user.toString()
                : TypedText.label(user, model.names.withoutNickname(user)));
  }

  public void delete() {
    Chat chat = model.requireOpen();
    ChatMessage entry = target(chat, lastOwn(chat), "delete");
    require(entry.actions().delete(), "you can't delete this message");
    if (model.confirmDelete(chat, entry)) {
      queued(model.core.delete(chat, List.of(entry)));
    }
  }

  void forward(Chat to) {
    Chat from = model.requireOpen();
    ChatMessage entry = target(from, from.lastReceived(model.self), "forward");
    require(entry.actions().forward(), "you can't forward this message");
    queued(model.core.forward(entry, to));
    model.tell("Forwarding to " + model.names.of(to) + '.');
  }

  /** Sets the timer, or shows it if no time is given. */
  void timer(String time) {
    Chat chat = model.requireOpen();
    if (time.isEmpty()) {
      model.tell(TimerText.state(chat.timer()) + " To change it: /timer 1d, or /timer off");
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

  /** The chosen message, or else the latest one. To unpin, that is the latest pinned one. */
  Hash toPin(boolean pins) {
    Chat chat = model.requireOpen();
    Optional<ChatMessage> latest =
        chat.entries().descendingSet().stream()
            .filter(entry -> pins ? entry.deletedBy() == null : chat.isPinned(entry))
            .findFirst();
    return target(chat, latest, pins ? "pin" : "unpin").id();
  }

  private Optional<ChatMessage> lastOwn(Chat chat) {
    return chat.entries().descendingSet().stream()
        .filter(entry -> entry.author().equals(model.self))
        .filter(entry -> entry.content() instanceof Content.Text && entry.deletedBy() == null)
        .findFirst();
  }

  /** If the chosen message has disappeared, no other one takes its place. */
  private ChatMessage target(Chat chat, Optional<ChatMessage> latest, String verb) {
    Optional<Hash> chosen = model.chosen(chat);
    ChatMessage entry =
        chosen.isEmpty()
            ? latest.orElseThrow(() -> new Malformed("there is no message to " + verb))
            : chat.entry(chosen.get()).orElseThrow(() -> new Malformed("this message is gone"));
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
