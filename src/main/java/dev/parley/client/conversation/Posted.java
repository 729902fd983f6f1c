package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A verified message that a device has, as the rules see it. Times are Unix milliseconds.
 *
 * @param ts the time that its author signed
 * @param hlc its stamp
 * @param isText whether its type is 0, also if it is unreadable or erased
 * @param receivedAt when this device got it; only an admin's delete needs it
 * @param erased null unless the device has erased its content
 * @param isShared whether later members may get its key
 * @param directive its signed field for nodes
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
    @Nullable Erased erased,
    boolean isShared,
    Directive directive) {

  /** A message that is not shared, and has no directive. */
  public Posted(
      Hash id,
      Address author,
      long ts,
      long hlc,
      boolean isText,
      boolean isEncrypted,
      Content content,
      long receivedAt,
      @Nullable Erased erased) {
    this(
        id,
        author,
        ts,
        hlc,
        isText,
        isEncrypted,
        content,
        receivedAt,
        erased,
        false,
        Directive.NONE);
  }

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
  public record Erased(boolean hasDisappeared, @Nullable Address admin, long disappearsAt) {}

  /**
   * @param message after decryption, if that was possible
   */
  public static Posted of(
      Message message, Content content, boolean isEncrypted, boolean isShared, long receivedAt) {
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
        null,
        isShared,
        message.directive());
  }

  /** When the timer of this text runs out or its {@code until} comes; 0 for never. */
  public long disappearsAt() {
    if (erased != null) {
      return erased.disappearsAt();
    }
    long byTimer =
        content instanceof Content.Text text && !text.timer().isZero()
            ? ts + text.timer().toMillis()
            : 0;
    long until = directive.until();
    return byTimer == 0 || until == 0 ? byTimer + until : Math.min(byTimer, until);
  }

  /** Whether this is an author's delete, by which nodes erase the messages too. */
  public boolean erases() {
    return !directive.erases().isEmpty();
  }

  /** Whether this change may count for a text: a plain one never does for an encrypted text. */
  boolean mayChange(Posted text) {
    return isEncrypted || !text.isEncrypted;
  }

  /** Whether this is a text whose timer has run out. No change of it can alter that. */
  public boolean hasDisappeared(long now) {
    long at = disappearsAt();
    return isText && (erased != null && erased.hasDisappeared() || at != 0 && at <= now);
  }

  /** The same text under the id and at the place of another attempt; see {@link Repeats}. */
  public Posted movedTo(Hash otherId, long otherHlc) {
    return new Posted(
        otherId,
        author,
        ts,
        otherHlc,
        isText,
        isEncrypted,
        content,
        receivedAt,
        erased,
        isShared,
        directive);
  }

  /** The same change for another attempt of its target. */
  public Posted retargeted(Hash target) {
    Content aimed = content.withTarget(target);
    return new Posted(
        id, author, ts, hlc, isText, isEncrypted, aimed, receivedAt, erased, isShared, directive);
  }

  /** The same message without its content. */
  public Posted erase(Erased rest) {
    return new Posted(
        id,
        author,
        ts,
        hlc,
        isText,
        isEncrypted,
        Content.Text.of(""),
        receivedAt,
        rest,
        isShared,
        directive);
  }
}
