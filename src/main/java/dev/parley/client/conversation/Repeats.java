package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Deduplicates retries. A text that had to be signed again is a repeat. It references its first
/// attempt, which a node may also have stored, so that readers show only one of them.
public final class Repeats {

  private static final int ITEM = 9;
  private static final int ITEM_BYTES = Hash.LENGTH + Long.BYTES;

  private Repeats() {}

  /// A repeat's reference to its first attempt. Together with the author, it determines that
  /// attempt's id.
  public record Attempt(Hash digest, long ts) {

    public static Attempt of(Message record) {
      return new Attempt(record.digest(), record.signed().originTs());
    }

    public Hash id(Address author) {
      return Ids.message(author, ts, digest);
    }
  }

  /// Adds the reference to its first attempt to a text.
  public static Draft naming(Attempt first, Draft text) {
    byte[] value =
        ByteBuffer.allocate(ITEM_BYTES).put(first.digest.view()).putLong(first.ts).array();
    byte[] item = new Item(ITEM, Bytes.of(value)).encode().view();
    byte[] control =
        ByteBuffer.allocate(text.control().length() + item.length)
            .put(text.control().view())
            .put(item)
            .array();
    return Drafts.withDirective(
        Draft.of(text.text(), text.type(), Bytes.of(control)), Drafts.directive(text));
  }

  /// Returns the id of a repeat's first attempt. The id derives from the author, so nobody can
  /// claim to repeat another user's message.
  ///
  /// @param message the decrypted message
  public static @Nullable Hash firstAttemptOf(Message message) {
    List<Item> items =
        message.type() == Content.Type.TEXT.number() ? Item.all(message.control()) : List.of();
    return items.stream()
        .filter(item -> item.type() == ITEM)
        .findFirst()
        .map(item -> item.value().view())
        .filter(value -> value.length == ITEM_BYTES)
        .map(value ->
            new Attempt(
                Hash.of(Arrays.copyOf(value, Hash.LENGTH)),
                ByteBuffer.wrap(value).getLong(Hash.LENGTH)))
        .filter(first -> first.ts >= 0 && first.ts <= Hlc.MAX_PHYSICAL_MS)
        .map(first -> first.id(message.author()))
        .orElse(null);
  }

  /// Whether two readable texts are equal, ignoring the fields that may differ between attempts.
  public static boolean haveSameContent(Posted one, Posted other) {
    return wordsOf(one).equals(wordsOf(other));
  }

  private static Content wordsOf(Posted text) {
    return ((Content.Text) text.content()).withTimer(Duration.ZERO).withPrevious(null);
  }
}
