package dev.parley.compat.direct;

import dev.parley.crypto.SigningKey;
import java.time.Duration;
import java.util.Optional;

/**
 * Options of a session.
 *
 * @param identity a key whose address is proven to the other side, if that is a Parley
 */
public record DirectOptions(Optional<SigningKey> identity, Deadlines deadlines, Limits limits) {

  /** Proves no address. */
  public static final DirectOptions DEFAULT =
      new DirectOptions(Optional.empty(), Deadlines.DEFAULT, Limits.DEFAULT);

  /**
   * Timeouts for the other side.
   *
   * @param keyExchange for the connection, and then for the other side's key
   * @param frame for a frame, from its first byte to its last
   * @param silence after which a silent Parley counts as dead; it gets pings before
   */
  public record Deadlines(Duration keyExchange, Duration frame, Duration silence) {
    public static final Deadlines DEFAULT =
        new Deadlines(Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(90));
  }

  /**
   * Limits for the other side.
   *
   * @param damaged frames, then the session ends
   * @param unread queued bytes for a slow reader; then sending fails
   * @param unmarked frames without numbers; then the session ends
   * @param sessions the most sessions of a server; further ones are refused
   * @param keyExchanges the most key exchanges at a time; the oldest is dropped
   */
  public record Limits(int damaged, int unread, int unmarked, int sessions, int keyExchanges) {
    public static final Limits DEFAULT = new Limits(100, 1024 * 1024, 1 << 16, 64, 16);

    public Limits withSessions(int sessions) {
      return new Limits(damaged, unread, unmarked, sessions, keyExchanges);
    }
  }

  public DirectOptions withIdentity(SigningKey key) {
    return new DirectOptions(Optional.of(key), deadlines, limits);
  }

  public DirectOptions withLimits(Limits limits) {
    return new DirectOptions(identity, deadlines, limits);
  }
}
