package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.People;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// A verified, locally stored message, as input to the display rules. Times are Unix milliseconds.
///
/// @param ts the signed time
/// @param hlc the HLC timestamp
/// @param isText whether the message's type is 0, even if it is undecryptable or erased
/// @param receivedAt when this device received it; needed only for an admin's delete
/// @param erased the tombstone, if the device has erased the content
/// @param isShared whether its key may be granted to later members
/// @param directive the signed instructions for nodes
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

  /// Creates a message without a shared key or a directive.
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

  /// The last-write-wins order of conflicting changes.
  public static final Comparator<Posted> BY_SIGNED_TIME =
      Comparator.comparingLong(Posted::ts).thenComparing(Posted::id);

  /// Orders the changes of one person. A later key wins whatever the times, since the thief of an
  /// earlier one can choose them.
  static Comparator<Posted> precedence(People people) {
    return Comparator.<Posted>comparingInt(change -> -people.stepsToCurrentKey(change.author()))
        .thenComparing(BY_SIGNED_TIME);
  }

  /// The tombstone of an erased text, stored with its id, author and times.
  ///
  /// @param hasDisappeared whether its timer ran out; otherwise it was deleted
  /// @param admin the admin who deleted it, unless its author did
  /// @param disappearsAt when the "deleted" placeholder expires too; 0 for never
  public record Erased(boolean hasDisappeared, @Nullable Address admin, long disappearsAt) {}

  /// @param message the decrypted message, or the original if it is undecryptable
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

  /// When the timer of this text runs out or its `until` comes; 0 for never.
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

  /// Whether this is a delete by which nodes erase those of its targets that have its author.
  public boolean erases() {
    return !directive.erases().isEmpty() && content.type() == Content.Type.DELETE;
  }

  /// Whether this change may apply to a text. An unencrypted change never applies to an encrypted
  /// text, except for an erasure, which has no content to display.
  boolean mayChange(Posted text) {
    return isEncrypted || erases() || !text.isEncrypted;
  }

  /// Whether this is a text whose timer has run out. No change of it can alter that.
  public boolean hasDisappeared(long now) {
    long at = disappearsAt();
    return isText && (erased != null && erased.hasDisappeared() || at != 0 && at <= now);
  }

  /// Returns this text with the id and HLC timestamp of another attempt; see [Repeats].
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

  /// Returns a copy of this change that targets another attempt of the same text.
  public Posted retargeted(Hash target) {
    Content aimed = content.withTarget(target);
    return new Posted(
        id, author, ts, hlc, isText, isEncrypted, aimed, receivedAt, erased, isShared, directive);
  }

  /// Returns a copy of this message with a tombstone instead of its content.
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
