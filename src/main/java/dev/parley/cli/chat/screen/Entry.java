package dev.parley.cli.chat.screen;

import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.e2ee.KeyRequest;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Comparator;

/**
 * A message in a conversation.
 *
 * @param hlc the sort key; pending messages come after all others
 * @param id null while the message is pending
 * @param ts when its author signed it, in Unix milliseconds
 * @param text the original text, not escaped
 * @param remark a warning about its encryption, or the reason why it was not sent
 * @param file the attachment, or null
 * @param locked the encrypted message while its key is missing, otherwise null
 */
record Entry(
    long hlc,
    Hash id,
    long ts,
    Address author,
    String text,
    String remark,
    Attachment file,
    Message locked)
    implements Comparable<Entry> {

  private static final long FIRST_ON_THE_WAY = Long.MAX_VALUE - Integer.MAX_VALUE;
  private static final long LAST_TIME = 253_402_300_799_999L;
  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong(Entry::hlc)
          .thenComparing(Entry::id, Comparator.nullsFirst(Comparator.naturalOrder()));

  static Entry of(ReadMessage read) {
    Message message = read.message();
    boolean isReadable = !(read.protection() instanceof Protection.Unreadable);
    return new Entry(
        read.record().hlc(),
        read.record().key(),
        message.signed().originTs(),
        message.author(),
        isReadable ? text(read) : "",
        remark(read),
        read.content() instanceof Content.Text text ? text.file() : null,
        read.lacksKey() ? read.record() : null);
  }

  private static String text(ReadMessage read) {
    Message message = read.message();
    if (KeyRequest.of(read).isPresent()) {
      return "[asks for the keys of earlier messages: /give]";
    }
    boolean isText = message.type() == 0 || !message.text().isEmpty();
    return isText
        ? message.text()
        : "[type " + message.type() + ", " + message.control().length() + " bytes]";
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
    return read.message().kind() == ChatKind.CHANNEL ? "" : "not encrypted";
  }

  static Entry pending(int number, long ts, Address author, String text, Attachment file) {
    return new Entry(FIRST_ON_THE_WAY + number, null, ts, author, text, "", file, null);
  }

  /** The signed time, clamped to the valid range. */
  ZonedDateTime time(ZoneId zone) {
    return time(ts, zone);
  }

  static ZonedDateTime time(long ms, ZoneId zone) {
    return Instant.ofEpochMilli(Math.max(0, Math.min(ms, LAST_TIME))).atZone(zone);
  }

  boolean waitsForKey() {
    return remark.equals(Protection.Reason.WAITING.toString());
  }

  boolean isPending() {
    return id == null;
  }

  Entry withRemark(String other) {
    return new Entry(hlc, id, ts, author, text, other, file, locked);
  }

  @Override
  public int compareTo(Entry other) {
    return ORDER.compare(this, other);
  }
}
