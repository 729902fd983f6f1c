package dev.parley.node.store.rows;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.node.bus.Preview;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A cache of the recent messages of chats, since an inbox needs those of hundreds of chats, from
/// everywhere on the disk. The writer invalidates entries before it answers, so readers see every
/// acknowledged message.
public final class RecentMessagesCache {

  private static final int MAX_BYTES = 16 << 20;

  /// The approximate size of an entry without the content of its last message.
  private static final int ENTRY_BYTES = 1_600;

  private final Cache<Hash, RecentMessages> cache =
      Caffeine.newBuilder()
          .maximumWeight(MAX_BYTES)
          .weigher((Hash _, RecentMessages messages) -> weight(messages.last()))
          .executor(Runnable::run)
          .build();

  /// The recent messages of `chat`, read if they are not cached.
  public RecentMessages of(Hash chat, Function<Hash, RecentMessages> read) {
    // A concurrent write waits with its invalidation until the entry is stored.
    return cache.get(chat, read);
  }

  /// Returns a chat's recent messages only if they are cached.
  public @Nullable RecentMessages ifKnown(Hash chat) {
    return cache.getIfPresent(chat);
  }

  void forget(List<SignedRecord> written) {
    for (SignedRecord record : written) {
      switch (record) {
        case Message message -> cache.invalidate(message.chat());
        case MemberOp op -> cache.invalidate(op.chat());
        case Identity _, ReadMark _, FileRecord _ -> {}
      }
    }
  }

  public void forget(Hash chat) {
    cache.invalidate(chat);
  }

  private static int weight(@Nullable Preview last) {
    return ENTRY_BYTES + (last == null ? 0 : last.contentBytes());
  }
}
