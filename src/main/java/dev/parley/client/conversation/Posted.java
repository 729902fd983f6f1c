package dev.parley.client.conversation;

import dev.parley.client.Content;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.util.Comparator;

/**
 * A verified message that a device has, as the rules see it. Times are Unix milliseconds.
 *
 * @param ts the time that its author signed
 * @param hlc its stamp
 * @param isText whether its type is 0, also if it is unreadable or erased
 * @param receivedAt when this device got it; only an admin's delete needs it
 * @param erased null unless the device has erased its content
 */
public record Posted(
    Hash id,
    Address author,
    long ts,
    long hlc,
    boolean isText,
    boolean isEncrypted,
    Content content,
    long receivedAt,
    Erased erased) {

  /** Of two changes, the later one in this order wins. */
  public static final Comparator<Posted> BY_SIGNED_TIME =
      Comparator.comparingLong(Posted::ts).thenComparing(Posted::id);

  /**
   * What a device keeps of an erased text, beside its id, author and times.
   *
   * @param hasDisappeared whether its timer ran out; otherwise it was deleted
   * @param admin the admin who deleted it; null if its author did
   * @param disappearsAt when the line that says "deleted" goes too; 0 for never
   */
  public record Erased(boolean hasDisappeared, Address admin, long disappearsAt) {}

  /**
   * @param message after decryption, if that was possible
   */
  public static Posted of(Message message, Content content, boolean isEncrypted, long receivedAt) {
    boolean isText = message.type() == Content.Type.TEXT.number();
    return new Posted(
        message.key(),
        message.author(),
        message.signed().originTs(),
        message.hlc(),
        isText,
        isEncrypted,
        content,
        receivedAt,
        null);
  }

  /** When the timer of this text runs out; 0 for never. */
  long disappearsAt() {
    if (erased != null) {
      return erased.disappearsAt();
    }
    return content instanceof Content.Text text && !text.timer().isZero()
        ? ts + text.timer().toMillis()
        : 0;
  }

  /** Whether this is a text whose timer has run out. No change of it can alter that. */
  public boolean hasDisappeared(long now) {
    long at = disappearsAt();
    return isText && (erased != null && erased.hasDisappeared() || at != 0 && at <= now);
  }

  /** The same message without its content. */
  public Posted erase(Erased rest) {
    return new Posted(
        id, author, ts, hlc, isText, isEncrypted, Content.Text.of(""), receivedAt, rest);
  }
}
