package dev.parley.compat.demos.mail;

import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/// A signed checkpoint of the audit log: the node's signature over an entry's hash, which covers
/// all earlier entries.
///
/// @param sequence the number of the last covered entry
/// @param timeMs the time of that entry
/// @param hash the hash of that entry
/// @param signer the node's public key, in libp2p's encoding
public record SignedCheckpoint(
    long sequence, long timeMs, Bytes hash, Bytes signer, Bytes signature) {

  public record Signer(Bytes key, UnaryOperator<byte[]> sign) {}

  enum Kind {
    /// The checkpoint attests that the log contains all entries up to it.
    END("parley/demos-log/end/1\0"),
    /// The checkpoint attests that the node has pruned all entries up to it.
    START("parley/demos-log/start/1\0");

    private final byte[] domain;

    Kind(String domain) {
      this.domain = domain.getBytes(StandardCharsets.US_ASCII);
    }
  }

  /// The checkpoint before the first entry.
  static final SignedCheckpoint ORIGIN =
      new SignedCheckpoint(0, 0, Bytes.of(new byte[AuditEntry.HASH]), Bytes.EMPTY, Bytes.EMPTY);

  static SignedCheckpoint sign(Kind kind, long sequence, long timeMs, Bytes hash, Signer signer) {
    SignedCheckpoint unsigned =
        new SignedCheckpoint(sequence, timeMs, hash, signer.key(), Bytes.EMPTY);
    byte[] signature = signer.sign().apply(unsigned.message(kind));
    return new SignedCheckpoint(sequence, timeMs, hash, signer.key(), Bytes.of(signature));
  }

  /// Returns the bytes that a checkpoint's signature covers.
  byte[] message(Kind kind) {
    return ByteBuffer.allocate(kind.domain.length + 8 + 8 + AuditEntry.HASH)
        .put(kind.domain)
        .putLong(sequence)
        .putLong(timeMs)
        .put(hash.view())
        .array();
  }

  byte[] encode() {
    return ByteBuffer.allocate(8 + 8 + AuditEntry.HASH + 2 + signer.length() + signature.length())
        .putLong(sequence)
        .putLong(timeMs)
        .put(hash.view())
        .putShort((short) signer.length())
        .put(signer.view())
        .put(signature.view())
        .array();
  }

  static SignedCheckpoint decode(byte[] encoded) {
    ByteBuffer row = ByteBuffer.wrap(encoded);
    return new SignedCheckpoint(
        row.getLong(),
        row.getLong(),
        take(row, AuditEntry.HASH),
        take(row, Short.toUnsignedInt(row.getShort())),
        take(row, row.remaining()));
  }

  private static Bytes take(ByteBuffer row, int length) {
    byte[] taken = new byte[length];
    row.get(taken);
    return Bytes.of(taken);
  }
}
