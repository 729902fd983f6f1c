package dev.parley.compat.direct;

import dev.parley.crypto.SigningKey;
import java.time.Duration;
import java.util.Optional;

/// The options of a direct session.
///
/// @param identity the key with which to authenticate to a peer that runs Parley
public record DirectOptions(Optional<SigningKey> identity, Deadlines deadlines, Limits limits) {

  /// The default options, for an anonymous session.
  public static final DirectOptions DEFAULT =
      new DirectOptions(Optional.empty(), Deadlines.DEFAULT, Limits.DEFAULT);

  /// The timeouts of a direct session.
  ///
  /// @param keyExchange for connecting, and then for receiving the peer's key
  /// @param frame for a frame, from its first byte to its last
  /// @param silence the idle timeout of a Parley peer, which is pinged first
  public record Deadlines(Duration keyExchange, Duration frame, Duration silence) {
    public static final Deadlines DEFAULT =
        new Deadlines(Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(90));
  }

  /// The resource limits of direct sessions.
  ///
  /// @param unmarked the frames without sequence numbers after which a session ends
  /// @param sessions the concurrent sessions of a server; further ones are rejected
  public record Limits(int unmarked, int sessions) {
    public static final Limits DEFAULT = new Limits(1 << 16, 64);

    public Limits withSessions(int sessions) {
      return new Limits(unmarked, sessions);
    }
  }

  public DirectOptions withIdentity(SigningKey key) {
    return new DirectOptions(Optional.of(key), deadlines, limits);
  }

  public DirectOptions withLimits(Limits limits) {
    return new DirectOptions(identity, deadlines, limits);
  }
}
