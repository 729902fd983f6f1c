package dev.parley.protocol.records;

import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import java.nio.charset.StandardCharsets;

/// Builds the canonical seven-line text that a user signs to authenticate a record or a request.
/// The verifier rebuilds the same text from what it has received.
public final class SigningString {

  /// Scheme 1: the signature is over Keccak-256 of the text.
  public static final int PLAIN = 1;

  /// Scheme 2: EIP-191 `personal_sign` of the text, for browser wallets.
  public static final int PERSONAL_SIGN = 2;

  private static final String PROTOCOL = "p2p-mes-1\n";

  private SigningString() {}

  /// The text that the author of `record` signed.
  public static byte[] ofRecord(SignedRecord record) {
    Signed signed = record.signed();
    return ofRecord(
        record.domain(), signed.author(), signed.originTs(), signed.origin(), record.digest());
  }

  public static byte[] ofRecord(
      Domain domain, Address author, long originTs, NodeId node, Hash digest) {
    return ofKind(domain.kind(), author, originTs, node, digest);
  }

  /// The text for a record or a signal; `kind` is its third line.
  public static byte[] ofKind(
      String kind, Address author, long originTs, NodeId node, Hash digest) {
    return lines("RECORD", kind, author, originTs, node.toString(), digest.toHex());
  }

  /// The text that `user` signs for a read request.
  public static byte[] ofRequest(
      String method, String pathAndQuery, Address user, long ts, String node, byte[] body) {
    return ofHashedRequest(method, pathAndQuery, user, ts, node, Hash.of(Blake3.hash(body)));
  }

  /// Returns the signing string of a request whose body is already hashed.
  public static byte[] ofHashedRequest(
      String method, String pathAndQuery, Address user, long ts, String node, Hash body) {
    return lines(method, pathAndQuery, user, ts, node, body.toHex());
  }

  private static byte[] lines(
      String second, String third, Address user, long ts, String node, String digest) {
    return new StringBuilder(256)
        .append(PROTOCOL)
        .append(second)
        .append('\n')
        .append(third)
        .append('\n')
        .append(user)
        .append('\n')
        .append(ts)
        .append('\n')
        .append(node)
        .append('\n')
        .append(digest)
        .toString()
        .getBytes(StandardCharsets.UTF_8);
  }
}
