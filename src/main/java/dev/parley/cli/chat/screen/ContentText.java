package dev.parley.cli.chat.screen;

import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.Markup;
import dev.parley.client.Mention;
import dev.parley.client.chat.Entry;
import dev.parley.client.chat.Quote;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.Reactions;
import dev.parley.protocol.Address;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The words with which all forms of the terminal show what a message says. */
public final class ContentText {

  public static final String MISSING = "A message is missing here";

  private ContentText() {}

  /**
   * Describes content. The result is not escaped.
   *
   * @param save what follows the name of a file: how to save it
   */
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
      case REACTION, EDIT, DELETE, UNREADABLE -> "";
    };
  }

  /** The names and sizes of files, and how to save them unless they have expired. */
  static String labels(List<Attachment> files, String save) {
    return files.stream().map(Attachment::label).collect(Collectors.joining(" "))
        + (files.stream().allMatch(Attachment::isExpired) ? "" : save);
  }

  /** A mention, with the reader's own name for the user. */
  static String of(Mention mention, Function<Address, String> name) {
    return '@' + (mention.isAll() ? TypedText.ALL : name.apply(mention.user()));
  }

  /** The words of a text, with the reader's own names in its mentions. They are not escaped. */
  public static String withNames(Content content, Function<Address, String> name) {
    return Markdown.withLabels(content.text(), content.markup(), mention -> of(mention, name));
  }

  /** Content for a list: without Markdown, and with the reader's own names. It is not escaped. */
  public static String summary(Content content, Function<Address, String> name) {
    return content instanceof Content.Text text && !text.text().isEmpty()
        ? Markdown.plain(text.text(), text.markup(), one -> of(one, name))
        : content.summary();
  }

  /** An emoji and its count, in brackets if the user has reacted with it. */
  public static String of(Reactions.Count count) {
    String label = count.emoji() + ' ' + count.count();
    return count.own() ? '[' + label + ']' : label;
  }

  /** Stands for the text of a deleted message. */
  public static String deleted(Address author, Address by, Function<Address, String> name) {
    return by.equals(author) ? "[deleted]" : "[deleted by an admin: " + name.apply(by) + ']';
  }

  private static String after(Content content, String label) {
    return content.text().isEmpty() ? label : content.text() + ' ' + label;
  }

  /**
   * Stands for texts in a row whose keys are missing.
   *
   * @param last the last of them
   * @param hasMore whether there may be more of them, which are not loaded
   */
  public static String undecrypted(Entry last, int count, boolean hasMore) {
    String messages =
        (hasMore ? "at least " : "") + (count == 1 ? "1 message" : count + " messages");
    return Character.toUpperCase(last.remark().charAt(0))
        + last.remark().substring(1)
        + " ("
        + messages
        + ")";
  }

  /** Describes the message that a reply answers. The result is not escaped. */
  public static String of(Quote quote, Function<Address, String> name) {
    if (!quote.isKnown()) {
      return "an earlier message";
    }
    Markup markup = new Markup(false, quote.mentions());
    return name.apply(quote.author())
        + ": "
        + Markdown.withLabels(quote.text(), markup, one -> of(one, name));
  }
}
