package dev.parley.node.replication.verification;

import dev.parley.base.BoundedMap;
import dev.parley.base.TokenBucket;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// A token-bucket limit on the bytes of new records per peer. Bytes are charged after storing, so a
/// peer can go into debt, which delays its next records. Not thread-safe.
public final class PeerByteLimit {

  /// The burst size, in seconds at the allowed rate.
  private static final int BURST_SECONDS = 600;

  /// The maximum number of tracked senders. The least recently active is evicted, which clears its
  /// debt.
  private static final int MAX_SENDERS = 4_096;

  private static final int KIB = 1_024;

  private final int kibPerSecond;
  private final LongSupplier now;
  private final Function<String, Object> senderOf;
  private final Map<Object, Account> accounts = new BoundedMap<>(MAX_SENDERS);

  private static final class Account {
    private final TokenBucket kib;

    /// The remainder below one KiB, which is not charged yet.
    private long bytes;

    private Account(TokenBucket kib) {
      this.kib = kib;
    }
  }

  /// @param kibPerSecond 0 for no limit
  /// @param now monotonic milliseconds
  /// @param senderOf what a peer id is charged to; peers with equal results share the limit
  public PeerByteLimit(int kibPerSecond, LongSupplier now, Function<String, Object> senderOf) {
    this.kibPerSecond = kibPerSecond;
    this.now = now;
    this.senderOf = senderOf;
  }

  public static PeerByteLimit none() {
    return new PeerByteLimit(0, () -> 0, peer -> peer);
  }

  /// Returns a callback that charges stored bytes to a peer, even after it has disconnected.
  public LongConsumer accountOf(String peer) {
    if (kibPerSecond == 0) {
      return _ -> {};
    }
    Account account = accounts.computeIfAbsent(senderOf.apply(peer), _ -> newAccount());
    return bytes -> {
      account.bytes += bytes;
      account.kib.takeInAdvance((int) (account.bytes / KIB), now.getAsLong());
      account.bytes %= KIB;
    };
  }

  private Account newAccount() {
    return new Account(
        new TokenBucket(kibPerSecond, BURST_SECONDS * kibPerSecond, now.getAsLong()));
  }

  /// How long the peer's next records must wait; 0 if it is within its limit.
  public long debtMillis(String peer) {
    Account account = kibPerSecond == 0 ? null : accounts.get(senderOf.apply(peer));
    return account == null ? 0 : account.kib.takeInAdvance(0, now.getAsLong());
  }
}
