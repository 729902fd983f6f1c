package dev.parley.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Derives ids: BLAKE3 over a domain string, a zero byte and the parts.
public final class Ids {

  private static final byte[] DM = prefix("p2p-mes/dm/1");
  private static final byte[] GROUP = prefix("p2p-mes/group/1");
  private static final byte[] MESSAGE = prefix("p2p-mes/msg/1");
  private static final byte[] OP = prefix("p2p-mes/op/1");
  private static final byte[] IDENTITY = prefix("p2p-mes/identity/1");
  private static final byte[] READ = prefix("p2p-mes/read/1");
  private static final byte[] FILE_REF = prefix("p2p-mes/file-ref/1");
  private static final byte[] FILE = prefix("p2p-mes/file/1");

  private Ids() {}

  /// The chat id of two users, in any order.
  public static Hash dmChat(Address one, Address other) {
    return one.compareTo(other) <= 0 ? hash(DM, one, other) : hash(DM, other, one);
  }

  /// The group or channel that only `creator` can make with `nonce`.
  public static Hash groupChat(Address creator, ChatKind kind, Bytes nonce) {
    byte[] unique = new byte[1 + nonce.length()];
    unique[0] = (byte) kind.ordinal();
    nonce.copyTo(unique, 1);
    return hash(GROUP, creator, Bytes.of(unique));
  }

  public static Hash message(Address author, long originTs, Hash digest) {
    return authored(MESSAGE, author, originTs, digest);
  }

  public static Hash op(Address author, long originTs, Hash digest) {
    return authored(OP, author, originTs, digest);
  }

  public static Hash file(Address author, long originTs, Hash digest) {
    return authored(FILE, author, originTs, digest);
  }

  public static Hash fileRef(Address author, Hash fileId) {
    return hash(FILE_REF, author, fileId);
  }

  /// The key of a user's identity record.
  public static Hash identity(Address author) {
    return hash(IDENTITY, author, Bytes.EMPTY);
  }

  /// The key of a user's read position in a chat.
  public static Hash read(Hash chat, Address author) {
    return hash(READ, chat, author);
  }

  private static Hash authored(byte[] prefix, Address author, long originTs, Hash digest) {
    ByteBuffer input = ByteBuffer.allocate(prefix.length + Address.LENGTH + 8 + Hash.LENGTH);
    input.put(prefix).put(author.view()).putLong(originTs).put(digest.view());
    return Hash.of(Blake3.hash(input.array()));
  }

  private static Hash hash(byte[] prefix, Bytes first, Bytes second) {
    byte[] input = new byte[prefix.length + first.length() + second.length()];
    System.arraycopy(prefix, 0, input, 0, prefix.length);
    first.copyTo(input, prefix.length);
    second.copyTo(input, prefix.length + first.length());
    return Hash.of(Blake3.hash(input));
  }

  private static byte[] prefix(String domain) {
    return (domain + '\0').getBytes(StandardCharsets.US_ASCII);
  }
}
