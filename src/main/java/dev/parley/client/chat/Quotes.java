package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.Content;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.util.Collections;
import java.util.Map;

/** Finds the messages that replies answer, among those that this client has read. Thread-safe. */
final class Quotes {

  private static final int MAX_QUOTES = 10_000;

  private final Map<Hash, InChat> known = Collections.synchronizedMap(new BoundedMap<>(MAX_QUOTES));

  private record InChat(Hash chat, Quote quote) {}

  /** Remembers a message, so that later replies can quote it. */
  void remember(ReadMessage read) {
    if (read.content() instanceof Content.Text text) {
      Message message = read.record();
      known.put(
          message.key(),
          new InChat(message.chat(), new Quote(message.key(), message.author(), text.summary())));
    }
  }

  /** Whether a message is a reply to one that is not remembered. */
  boolean isMissing(ChatMessage reply) {
    return reply.quote() != null && !known.containsKey(reply.quote().id());
  }

  /** Adds its quote to a reply, unless blocking hides the quoted message. */
  ChatMessage complete(ChatMessage reply, Blocking blocking) {
    if (reply.quote() == null) {
      return reply;
    }
    Quote quote = find(reply.read().record().chat(), reply.quote().id());
    return quote.isKnown() && !blocking.hides(quote.author()) ? reply.withQuote(quote) : reply;
  }

  /**
   * Anybody can name any id, so a message of another chat is not quoted: it would look as if it had
   * been said in this one.
   */
  private Quote find(Hash chat, Hash id) {
    InChat found = known.get(id);
    return found != null && found.chat().equals(chat) ? found.quote() : Quote.unknown(id);
  }
}
