package dev.parley.cli.chat.text;

import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.SkippedMessages;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ReadReceipt;
import dev.parley.client.content.Content;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Messages as escaped lines, for the line mode and `chat read`.
///
/// @param name names a user
/// @param save what follows the name of a file: how to save it
public record MessageLines(
    Address self,
    Function<Address, String> name,
    Function<ChatMessage, String> save,
    SkippedMessages skipped) {

  /// Renders messages as lines, with a read receipt below the user's last one.
  ///
  /// @param hasEarlier whether the chat has messages before these
  public List<String> page(
      List<ChatMessage> oldestFirst,
      boolean hasEarlier,
      Function<ChatMessage, String> prefix,
      Function<ChatMessage, Optional<ReadReceipt>> receipt) {
    int lastOwn = oldestFirst.stream().map(ChatMessage::author).toList().lastIndexOf(self);
    List<String> lines = new ArrayList<>();
    int locked = 0;
    for (int i = 0; i < oldestFirst.size(); i++) {
      ChatMessage entry = oldestFirst.get(i);
      if (entry.isUndecrypted()) {
        locked++;
        if (i + 1 == oldestFirst.size() || !oldestFirst.get(i + 1).isUndecrypted()) {
          lines.add("-- " + ContentText.undecrypted(entry, locked, hasEarlier && locked == i + 1));
          locked = 0;
        }
        continue;
      }
      lines.addAll(of(prefix.apply(entry), entry));
      if (i == lastOwn) {
        receipt.apply(entry).ifPresent(read -> lines.add(ContentText.of(read, TimeText::date)));
      }
    }
    return lines;
  }

  /// Renders one message, or a placeholder if that fails.
  public List<String> of(String prefix, ChatMessage entry) {
    return skipped
        .attempt(entry.chat().chat(self), entry.id(), () -> render(prefix, entry))
        .orElse(List.of("!! not shown: " + entry.id().toHex()));
  }

  /// Renders one message. Quotes, gaps, poll options and reactions get separate lines, which
  /// message text cannot spoof.
  private List<String> render(String prefix, ChatMessage entry) {
    List<String> lines = new ArrayList<>();
    if (entry.missingBefore()) {
      lines.add("-- " + ContentText.MISSING);
    }
    if (entry.quote() != null && entry.deletedBy() == null) {
      lines.add("In reply to " + ContentText.of(entry.quote(), name));
    }
    lines.add(
        prefix
            + TimeText.date(entry.time())
            + ' '
            + name.apply(entry.author())
            + "> "
            + text(entry));
    if (entry.poll() != null) {
      lines.addAll(PollText.lines(entry.poll(), entry.votes(), name));
    }
    if (!entry.reactions().counts().isEmpty()) {
      lines.add(
          entry.reactions().counts().stream()
              .map(ContentText::of)
              .collect(Collectors.joining("  ", "Reactions: ", "")));
    }
    return lines.stream().map(Printable::of).toList();
  }

  private String text(ChatMessage entry) {
    if (entry.deletedBy() != null) {
      return ContentText.deleted(entry.author(), entry.deletedBy(), name);
    }
    List<String> parts = new ArrayList<>();
    if (entry.content() instanceof Content.Text text) {
      String words =
          text.poll() == null ? ContentText.withNames(text, name) : text.poll().question();
      Content named = Content.Text.of(words).withFiles(text.files());
      parts.add(ContentText.of(named, save.apply(entry)));
      parts.add(text.forwarded() ? "(forwarded)" : "");
    } else {
      parts.add(ContentText.of(entry.content(), ""));
    }
    parts.addAll(ContentText.notes(entry, TimeText::date));
    parts.removeIf(String::isEmpty);
    return String.join(" ", parts);
  }
}
