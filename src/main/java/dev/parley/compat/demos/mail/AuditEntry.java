package dev.parley.compat.demos.mail;

import dev.parley.base.Digests;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;

/// An entry of the mail's audit log: a message was posted. The log is a hash chain: each hash
/// covers the hash of the entry before.
///
/// @param sequence the number of the entry, from 1
/// @param timeMs when the message was posted
/// @param content SHA-256 of the message's content
/// @param hash of this entry
public record AuditEntry(
    long sequence, long timeMs, String realm, String from, String to, Bytes content, Bytes hash) {

  static final int HASH = 32;

  private static final byte[] DOMAIN = "parley/demos-log/1\0".getBytes(StandardCharsets.US_ASCII);

  /// Creates an entry after the one with the hash `previous`.
  static AuditEntry after(
      byte[] previous,
      long sequence,
      long timeMs,
      String realm,
      String from,
      String to,
      byte[] of) {
    AuditEntry unhashed =
        new AuditEntry(sequence, timeMs, realm, from, to, Bytes.of(of), Bytes.EMPTY);
    return unhashed.hashed(Bytes.of(chain(previous, sequence, unhashed.body())));
  }

  private AuditEntry hashed(Bytes newHash) {
    return new AuditEntry(sequence, timeMs, realm, from, to, content, newHash);
  }

  /// Computes this entry's hash, chained to the previous entry's.
  byte[] hashAfter(byte[] previous) {
    return chain(previous, sequence, body());
  }

  byte[] encode() {
    return MailKeys.join(hash.view(), body());
  }

  static AuditEntry decode(byte[] key, byte[] value) {
    ByteBuffer row = ByteBuffer.wrap(value);
    byte[] hash = take(row, HASH);
    long timeMs = row.getLong();
    byte[] content = take(row, HASH);
    AuditEntry entry =
        new AuditEntry(
            Keys.longAt(key, 0),
            timeMs,
            text(row),
            text(row),
            text(row),
            Bytes.of(content),
            Bytes.of(hash));
    if (row.hasRemaining() || !Arrays.equals(entry.encode(), value)) {
      throw new StoreException("not an entry of the log");
    }
    return entry;
  }

  private byte[] body() {
    byte[][] names = {utf8(realm), utf8(from), utf8(to)};
    int length = 8 + HASH;
    for (byte[] name : names) {
      length += 2 + name.length;
    }
    ByteBuffer body = ByteBuffer.allocate(length).putLong(timeMs).put(content.view());
    for (byte[] name : names) {
      body.putShort((short) name.length).put(name);
    }
    return body.array();
  }

  private static byte[] chain(byte[] previous, long sequence, byte[] body) {
    MessageDigest digest = Digests.newSha256();
    digest.update(DOMAIN);
    digest.update(previous);
    digest.update(MailKeys.sequence(sequence));
    return digest.digest(body);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(ByteBuffer row) {
    return new String(take(row, Short.toUnsignedInt(row.getShort())), StandardCharsets.UTF_8);
  }

  private static byte[] take(ByteBuffer row, int length) {
    byte[] taken = new byte[length];
    row.get(taken);
    return taken;
  }
}
