package dev.parley.node.turn;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.base.Hmac;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;

/// Temporary credentials in the format of the TURN REST API, which coturn verifies with the shared
/// secret.
public record TurnCredentials(String username, String password) {

  private static final Duration LIFETIME = Duration.ofHours(12);
  private static final byte[] PSEUDONYM_LABEL = "parley/turn/1 pseudonym".getBytes(UTF_8);
  private static final int PSEUDONYM_BYTES = 12;

  /// Issues credentials. TURN sends the username in plain text, so it has a keyed hash in place of
  /// the subject. The hash never changes, because coturn's quotas are per name.
  static TurnCredentials issue(String secret, byte[] subject, Instant now) {
    byte[] key = secret.getBytes(UTF_8);
    byte[] hash = Hmac.sha256(key, PSEUDONYM_LABEL, subject);
    String username =
        now.plus(LIFETIME).getEpochSecond()
            + ":"
            + HexFormat.of().formatHex(hash, 0, PSEUDONYM_BYTES);
    return new TurnCredentials(
        username, Base64.getEncoder().encodeToString(Hmac.sha1(key, username.getBytes(UTF_8))));
  }

  @Override
  public String toString() {
    return "TurnCredentials[" + username + "]";
  }
}
