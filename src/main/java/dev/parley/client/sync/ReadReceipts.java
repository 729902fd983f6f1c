package dev.parley.client.sync;

import dev.parley.client.conversation.Posted;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.util.List;
import java.util.stream.Stream;

/// Decides which read position others may learn. It stops before a text that was not seen.
public final class ReadReceipts {

  /// How long a read receipt waits for the key of a text.
  private static final long HOLD_MS = Hlc.DAY_MS;

  private ReadReceipts() {}

  /// Returns the position to send when the user reads up to one, past these undecrypted texts.
  public static long before(List<StoredMessage> skipped, long position, long nowMs) {
    Stream<Posted> texts = skipped.stream().map(StoredMessage::posted);
    return before(texts.filter(text -> nowMs - text.receivedAt() < HOLD_MS), position);
  }

  /// Returns the position to send again, to a node that is behind the stored one.
  static long toResend(History history, Hash chat, long position, long nowMs) {
    long held = before(history.skippedBy(chat, position, _ -> false), position, nowMs);
    return before(history.unseen(chat).stream().map(FullMessage::posted), held);
  }

  private static long before(Stream<Posted> texts, long position) {
    return texts.mapToLong(text -> text.hlc() - 1).reduce(position, Math::min);
  }
}
