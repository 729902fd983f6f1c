package dev.parley.node.pool;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Hmac;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Options of a node that serves the same users as others, with or without a load balancer.
///
/// @param drain how long a stopping node still serves after it has told the balancer; zero without
///   one
/// @param secret what all nodes of the pool know, and no other node
public record PoolOptions(Duration drain, @Nullable String secret) {

  public static final PoolOptions NONE = new PoolOptions(Duration.ZERO, null);

  /// The minimum length of the pool secret. A peer can brute-force it offline from the proof that
  /// it receives.
  public static final int MIN_SECRET_CHARS = 32;

  public PoolOptions {
    if (drain.isNegative()) {
      throw new IllegalArgumentException("drain must not be negative");
    }
    if (secret != null && secret.length() < MIN_SECRET_CHARS) {
      throw new IllegalArgumentException("secret must have " + MIN_SECRET_CHARS + " characters");
    }
  }

  /// Whether the node may be behind a load balancer.
  public boolean isOn() {
    return !drain.isZero() || secret != null;
  }

  /// Derives 32 bytes from the secret, which must not be null.
  public byte[] derive(String purpose) {
    return Hmac.sha256(
        requireNonNull(secret).getBytes(StandardCharsets.UTF_8),
        ("parley/pool/1 " + purpose).getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return "PoolOptions[drain=" + drain + (secret == null ? "]" : ", with a secret]");
  }
}
