package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A verified and decrypted message. Its texts are not escaped.
 *
 * @param chat the recipient for an answer
 * @param own whether the user wrote it, here or on another device
 * @param quote the message that it answers; null if it is not a reply
 * @param read the record, and how it was encrypted
 */
@Stable
public record ChatMessage(
    Recipient chat, boolean own, Content content, Quote quote, ReadMessage read) {

  /** The end of the year 9999. */
  private static final long LAST_MS = 253_402_300_799_999L;

  static ChatMessage of(Recipient chat, Address self, ReadMessage read) {
    Content content = read.content();
    Hash replyTo = content.refersTo();
    boolean own = read.record().author().equals(self);
    return new ChatMessage(
        chat, own, content, replyTo == null ? null : Quote.unknown(replyTo), read);
  }

  ChatMessage withQuote(Quote found) {
    return new ChatMessage(chat, own, content, found, read);
  }

  public Hash id() {
    return read.record().key();
  }

  public Address author() {
    return read.record().author();
  }

  /** The users whose names are shown with it: its author, and the author of its quote. */
  public List<Address> users() {
    return quote != null && quote.isKnown() ? List.of(author(), quote.author()) : List.of(author());
  }

  /** Its position in the chat. */
  public long hlc() {
    return read.record().hlc();
  }

  /** When its author signed it. */
  public Instant time() {
    return time(read.record().signed().originTs());
  }

  /** Converts a time that somebody else has chosen into one that can be formatted. */
  public static Instant time(long unixMs) {
    return Instant.ofEpochMilli(Math.max(0, Math.min(unixMs, LAST_MS)));
  }

  /** Its text; empty if it has none. */
  public String text() {
    return content.text();
  }

  /** The attached file, which {@link ChatClient#download} fetches. */
  public Optional<Attachment> file() {
    return content instanceof Content.Text text
        ? Optional.ofNullable(text.file())
        : Optional.empty();
  }

  public Protection protection() {
    return read.protection();
  }

  /** Whether people see it. Otherwise it is a control message between clients. */
  public boolean isShown() {
    return !read.isSilent();
  }
}
