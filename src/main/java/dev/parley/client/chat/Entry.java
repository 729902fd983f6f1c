package dev.parley.client.chat;

import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Receipt;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.time.Instant;
import java.util.Comparator;

/**
 * A message in a {@link Chat}: one that a node has stored, or one that waits to be sent.
 *
 * @param hlc the sort key; pending messages come after all others
 * @param id null while the message is pending
 * @param time when its author signed it
 * @param quote the message that it answers; null if it is not a reply
 * @param remark a warning about its encryption, or the reason why it was not sent
 * @param locked the encrypted message while its key is missing, otherwise null
 */
public record Entry(
    long hlc,
    Hash id,
    Instant time,
    Address author,
    Content content,
    Quote quote,
    String remark,
    Message locked)
    implements Comparable<Entry> {

  private static final long FIRST_PENDING = Long.MAX_VALUE - Integer.MAX_VALUE;
  private static final String NOT_ENCRYPTED = "not encrypted";
  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong(Entry::hlc)
          .thenComparing(Entry::id, Comparator.nullsFirst(Comparator.naturalOrder()));

  public static Entry of(ChatMessage message) {
    ReadMessage read = message.read();
    return new Entry(
        message.hlc(),
        message.id(),
        message.time(),
        message.author(),
        message.content(),
        message.quote(),
        remark(read),
        read.lacksKey() ? read.record() : null);
  }

  private static String remark(ReadMessage read) {
    if (read.protection() instanceof Protection.Unreadable unreadable) {
      return unreadable.reason().toString();
    } else if (read.protection() instanceof Protection.Encrypted encrypted) {
      if (encrypted.toReplacedKey()) {
        return "for a key that you have replaced";
      }
      return encrypted.outsiders().isEmpty()
          ? ""
          : "also readable for " + encrypted.outsiders().size() + " who were not in the group";
    }
    return read.message().kind() == ChatKind.CHANNEL ? "" : NOT_ENCRYPTED;
  }

  static Entry pending(int number, Instant time, Address author, Content content, Quote quote) {
    return new Entry(FIRST_PENDING + number, null, time, author, content, quote, "", null);
  }

  /** This pending message, now that a node has stored it. */
  Entry sent(Receipt receipt, Content sent, boolean warns) {
    Instant signed = ChatMessage.time(receipt.ts());
    return new Entry(
        receipt.hlc(),
        receipt.key(),
        signed,
        author,
        sent,
        quote,
        warns ? NOT_ENCRYPTED : "",
        null);
  }

  /** Its text, not escaped. */
  public String text() {
    return content.text();
  }

  /** The attachment, or null. */
  public Attachment file() {
    return content instanceof Content.Text text ? text.file() : null;
  }

  public boolean isPending() {
    return id == null;
  }

  /** Whether its key is missing, and it is older than {@link GroupDetails#joined}. */
  public boolean isLockedAndBefore(long joined) {
    return locked != null && hlc < joined;
  }

  boolean waitsForKey() {
    return remark.equals(Protection.Reason.WAITING.toString());
  }

  Entry withRemark(String other) {
    return new Entry(hlc, id, time, author, content, quote, other, locked);
  }

  Entry withQuote(Quote other) {
    return new Entry(hlc, id, time, author, content, other, remark, locked);
  }

  @Override
  public int compareTo(Entry other) {
    return ORDER.compare(this, other);
  }
}
