package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Announces a file in a chat, or withdraws it. The file's bytes are not part of the record.
///
/// @param peer the other user of a dialog
/// @param fileId the hash of the file's list of pieces
/// @param size the sum of the lengths of all pieces; 0 withdraws the file
public record FileRecord(
    Hash chat,
    ChatKind kind,
    @Nullable Address peer,
    Hash fileId,
    long size,
    Signed signed,
    Hash digest,
    Hash key)
    implements SignedRecord {
  private static final byte[] NO_PEER = new byte[Address.LENGTH];

  /// Creates the record of a file sent in a dialog.
  public static FileRecord dialog(Address peer, Hash fileId, long size, Signed signed) {
    return of(Ids.dmChat(signed.author(), peer), ChatKind.DM, peer, fileId, size, signed);
  }

  /// Creates the record of a file sent to a group or channel.
  public static FileRecord group(Hash chat, ChatKind kind, Hash fileId, long size, Signed signed) {
    return of(chat, kind, null, fileId, size, signed);
  }

  /// Checks the fields, and derives digest and key.
  public static FileRecord of(
      Hash chat, ChatKind kind, @Nullable Address peer, Hash fileId, long size, Signed signed) {
    if (size < 0 || size > Pieces.MAX_SIZE) {
      throw new MalformedException("size", "must be 0 to " + Pieces.MAX_SIZE);
    }
    Message.checkChat(chat, kind, peer, signed.author());
    Hash digest = Hash.of(Blake3.hash(content(chat, kind, peer, fileId, size)));
    Hash key = Ids.file(signed.author(), signed.originTs(), digest);
    return new FileRecord(chat, kind, peer, fileId, size, signed, digest, key);
  }

  private static byte[] content(
      Hash chat, ChatKind kind, @Nullable Address peer, Hash fileId, long size) {
    ByteBuffer content = ByteBuffer.allocate(2 * Hash.LENGTH + 1 + Address.LENGTH + Long.BYTES);
    content.put(chat.view()).put((byte) kind.ordinal()).put(peer == null ? NO_PEER : peer.view());
    content.put(fileId.view()).putLong(size);
    return content.array();
  }

  @Override
  public byte[] content() {
    return content(chat, kind, peer, fileId, size);
  }

  public FileRef ref() {
    return new FileRef(author(), fileId);
  }

  public boolean isWithdrawal() {
    return size == 0;
  }

  @Override
  public boolean isAtLeastAsNewAs(SignedRecord other) {
    return true; // The key is a hash of the content.
  }

  @Override
  public int contentBytes() {
    return 0;
  }

  @Override
  public Domain domain() {
    return Domain.FILES;
  }

  @Override
  public FileRecord withHlc(long hlc) {
    return new FileRecord(chat, kind, peer, fileId, size, signed.withHlc(hlc), digest, key);
  }
}
