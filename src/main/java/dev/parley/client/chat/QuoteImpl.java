package dev.parley.client.chat;

import dev.parley.client.content.Content;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Implements [Quote].
record QuoteImpl(
    Hash id,
    @Nullable Address author,
    String text,
    List<Mention> mentions,
    @Nullable Instant disappearsAt)
    implements Quote {

  private static final int CHARACTERS = 140;

  QuoteImpl {
    text = shorten(text);
    mentions = within(text, mentions);
  }

  /// Clips mentions to the shortened text. A truncated mention is kept, so that the sender's text
  /// under it is never shown.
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
    return new QuoteImpl(
        message.id(),
        message.author(),
        plain.summary(),
        plain.markup().mentions(),
        ChatMessage.timeOrNull(view.disappearsAt()));
  }

  static Quote unknown(Hash id) {
    return new QuoteImpl(id, null, "", List.of(), null);
  }
}
