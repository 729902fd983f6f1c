package dev.parley.protocol.signal;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A typing indicator. Unlike a record, it has no HLC timestamp and is never stored. Its signature
/// may be unverified.
///
/// @param peer the other user of a dialog
public record Signal(Hash chat, @Nullable Address peer, Signed signed) {

  /// Line 3 of the signing string. No record has this word, so no signal can be stored as one.
  public static final String KIND = "signal";

  /// The least time between the signed times of two signals of one author.
  public static final long INTERVAL_MS = 3_000;

  public Signal {
    if (peer != null && !chat.equals(Ids.dmChat(signed.author(), peer))) {
      throw new MalformedException("chat_id", "must derive from author and peer");
    }
  }

  public static Signal dialog(Address peer, Signed signed) {
    return new Signal(Ids.dmChat(signed.author(), peer), peer, signed);
  }

  public static Signal group(Hash chat, Signed signed) {
    return new Signal(chat, null, signed);
  }

  public Address author() {
    return signed.author();
  }

  /// Whether the signed time is near a clock's time.
  public boolean isFresh(long nowMs) {
    return Math.abs(signed.originTs() - nowMs) <= Limits.REQUEST_WINDOW_MS;
  }

  /// Encodes the fields that the signature covers.
  public byte[] content() {
    ByteBuffer content = ByteBuffer.allocate(Hash.LENGTH + Address.LENGTH).put(chat.view());
    if (peer != null) {
      content.put(peer.view());
    }
    return content.array();
  }

  /// The text that the author signs.
  public byte[] signingString() {
    Hash digest = Hash.of(Blake3.hash(content()));
    return SigningString.ofKind(KIND, author(), signed.originTs(), signed.origin(), digest);
  }
}
