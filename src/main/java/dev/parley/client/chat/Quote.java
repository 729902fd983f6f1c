package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.content.Content;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The message that a reply answers. A reply carries only its id: the author and the text are from
 * the message itself, which this device has verified in the same chat.
 *
 * @param author null if this device does not have the message, cannot read it, or hides it, or if
 *     it was deleted or has disappeared
 * @param text its first 140 characters, without Markdown and not escaped; empty if the author is
 *     null. A mention in it has the beginning of the address, never the words of the sender.
 * @param mentions the places in the text at which to show the reader's own names
 * @param disappearsAt when the message disappears, and its quote with it; null for never
 */
@Stable
@NullMarked
public record Quote(
    Hash id,
    @Nullable Address author,
    String text,
    List<Mention> mentions,
    @Nullable Instant disappearsAt) {

  private static final int CHARACTERS = 140;

  public Quote {
    text = shorten(text);
    mentions = within(text, mentions);
  }

  public Quote(Hash id, @Nullable Address author, String text, @Nullable Instant disappearsAt) {
    this(id, author, text, List.of(), disappearsAt);
  }

  public Quote(Hash id, @Nullable Address author, String text) {
    this(id, author, text, null);
  }

  /** A mention that is cut stays one, so that none of the words under it are shown. */
  private static List<Mention> within(String text, List<Mention> mentions) {
    return mentions.stream()
        .filter(one -> one.start() < text.length())
        .map(one -> new Mention(one.start(), Math.min(one.end(), text.length()), one.user()))
        .toList();
  }

  private static String shorten(String text) {
    return text.length() > CHARACTERS && text.codePointCount(0, text.length()) > CHARACTERS
        ? text.substring(0, text.offsetByCodePoints(0, CHARACTERS - 1)) + '…'
        : text;
  }

  static Quote of(Posted message, MessageView view) {
    if (view.state() != MessageView.State.SHOWN || !(view.content() instanceof Content.Text text)) {
      return unknown(message.id());
    }
    Content.Text plain = Markdown.withAddresses(text);
    return new Quote(
        message.id(),
        message.author(),
        plain.summary(),
        plain.markup().mentions(),
        ChatMessage.timeOrNull(view.disappearsAt()));
  }

  static Quote unknown(Hash id) {
    return new Quote(id, null, "");
  }

  public boolean isKnown() {
    return author != null;
  }
}
