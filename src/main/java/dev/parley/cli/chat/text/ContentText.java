package dev.parley.cli.chat.text;

import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.chat.Quote;
import dev.parley.client.chat.ReadReceipt;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Keyboard;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.Reactions;
import dev.parley.protocol.Address;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Renders message content as text, for all terminal commands.
public final class ContentText {

  public static final String MISSING = "A message is missing here";

  private ContentText() {}

  /// Describes content. The result is not escaped.
  ///
  /// @param save what follows the name of a file: how to save it
  public static String of(Content content, String save) {
    return switch (content.type()) {
      case TEXT -> {
        List<Attachment> files = ((Content.Text) content).files();
        yield files.isEmpty() ? content.text() : after(content, labels(files, save));
      }
      case MOVED -> content.text();
      case TIMER -> "[" + ChatTimer.describeChange(((Content.Timer) content).duration()) + "]";
      case UNKNOWN -> {
        Draft fields = ((Content.Unknown) content).fields();
        yield after(
            content, "[type " + fields.type() + ", " + fields.control().length() + " bytes]");
      }
      case REACTION, VOTE, RESPONSE, EDIT, DELETE, RESTORE, UNREADABLE -> "";
    };
  }

  /// The names and sizes of files, and how to save them.
  public static String labels(List<Attachment> files, String save) {
    return files.stream().map(Attachment::label).collect(Collectors.joining(" ")) + save;
  }

  /// A mention, with the reader's own name for the user.
  public static String of(Mention mention, Function<Address, String> name) {
    return '@' + (mention.isAll() ? TypedText.ALL : name.apply(mention.user()));
  }

  /// The words of a text, with the reader's own names in its mentions. They are not escaped.
  public static String withNames(Content content, Function<Address, String> name) {
    return Markdown.withLabels(content.text(), content.markup(), mention -> of(mention, name));
  }

  /// Content for a list: without Markdown, and with the reader's own names. It is not escaped.
  public static String summary(Content content, Function<Address, String> name) {
    return content instanceof Content.Text text && !text.text().isEmpty()
        ? Markdown.plain(text.text(), text.markup(), one -> of(one, name))
        : content.summary();
  }

  /// An emoji and its count, in brackets if the user has reacted with it.
  public static String of(Reactions.Count count) {
    String label = count.emoji() + ' ' + count.count();
    return count.own() ? '[' + label + ']' : label;
  }

  /// Returns the placeholder for a deleted message.
  public static String deleted(Address author, Address by, Function<Address, String> name) {
    return by.equals(author) ? "[deleted]" : "[deleted by an admin: " + name.apply(by) + ']';
  }

  /// The remarks after a message, each in parentheses.
  public static List<String> notes(ChatMessage entry, Function<Instant, String> time) {
    return Stream.of(
            buttons(Keyboard.in(entry.content().markup())),
            entry.poll() == null ? "" : PollText.kind(entry.poll()),
            entry.editedAt() == null ? "" : "edited",
            entry.disappearsAt() == null ? "" : "disappears " + time.apply(entry.disappearsAt()),
            ChatMessages.remark(entry))
        .filter(note -> !note.isEmpty())
        .map(note -> '(' + note + ')')
        .toList();
  }

  private static String buttons(@Nullable Keyboard keyboard) {
    if (keyboard == null || keyboard.rows().isEmpty()) {
      return "";
    }
    return keyboard.rows().stream()
        .flatMap(List::stream)
        .map(button -> '[' + button.label() + ']')
        .collect(Collectors.joining(" ", "buttons: ", ""));
  }

  public static String of(ReadReceipt read, Function<Instant, String> time) {
    return read.time() == null ? "Read" : "Read " + time.apply(read.time());
  }

  /// Describes a reaction, a vote, an edit, a delete or a new timer. The result is not escaped.
  public static String change(ChatMessage change, Function<Address, String> name) {
    // Deletes and restores are never encrypted, and have no words that a warning could be about.
    boolean isWordless =
        change.content() instanceof Content.Delete || change.content() instanceof Content.Restore;
    String remark = isWordless ? "" : ChatMessages.remark(change);
    return name.apply(change.author())
        + ' '
        + action(change.content(), name)
        + (remark.isEmpty() ? "" : " (" + remark + ')');
  }

  private static String action(Content change, Function<Address, String> name) {
    int count = change.targets().size();
    return switch (change.type()) {
      case TIMER -> ChatTimer.describeChange(((Content.Timer) change).duration());
      case EDIT -> "edited a message: " + withNames(change, name);
      case REACTION ->
          change.text().isEmpty() ? "took a reaction back" : "reacted with " + change.text();
      case VOTE -> PollText.describe((Content.Vote) change);
      case RESPONSE -> "responded to a message";
      case DELETE -> "deleted " + (count == 1 ? "a message" : count + " messages");
      case RESTORE -> "restored a message";
      case TEXT, MOVED, UNKNOWN, UNREADABLE -> "sent a message";
    };
  }

  private static String after(Content content, String label) {
    return content.text().isEmpty() ? label : content.text() + ' ' + label;
  }

  /// Returns one placeholder for consecutive messages whose keys are missing.
  ///
  /// @param last the last of these messages
  /// @param hasMore whether more of them may exist outside the loaded page
  public static String undecrypted(ChatMessage last, int count, boolean hasMore) {
    String messages =
        (hasMore ? "at least " : "") + (count == 1 ? "1 message" : count + " messages");
    return Character.toUpperCase(ChatMessages.remark(last).charAt(0))
        + ChatMessages.remark(last).substring(1)
        + " ("
        + messages
        + ")";
  }

  /// Describes the message that a reply answers. The result is not escaped.
  public static String of(Quote quote, Function<Address, String> name) {
    if (!quote.isKnown()) {
      return "an earlier message";
    }
    Markup markup = Markup.of(false, quote.mentions());
    return name.apply(quote.author())
        + ": "
        + Markdown.withLabels(quote.text(), markup, one -> of(one, name));
  }
}
