package dev.parley.node.store.inbox;

import dev.parley.base.BoundedMap;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// The chats that users have accepted, including those of the batch that is not written yet.
public final class AcceptedChats {

  private static final int CACHED = 10_000;

  private final Database database;
  private final Batch batch;

  /// Recently used accepted chats, so that most messages need no read of the database.
  private final Map<Bytes, Boolean> known = new BoundedMap<>(CACHED);

  AcceptedChats(Database database, Batch batch) {
    this.database = database;
    this.batch = batch;
  }

  boolean contains(Address user, Hash chat) {
    byte[] key = InboxKeys.accepted(user, chat);
    Bytes subject = Bytes.of(key);
    if (known.get(subject) != null || batch.touches(subject)) {
      return true;
    }
    if (database.get(Column.USER_INBOX, key) == null) {
      return false;
    }
    known.put(subject, true);
    return true;
  }

  void add(Address user, Hash chat) throws RocksDBException {
    byte[] key = InboxKeys.accepted(user, chat);
    batch.put(Column.USER_INBOX, key, InboxKeys.checksum(key));
    batch.touch(Bytes.of(key));
  }

  /// Clears a chat's accepted flag. The batch must be written before the chat is looked up again.
  void remove(Address user, Hash chat) throws RocksDBException {
    byte[] key = InboxKeys.accepted(user, chat);
    batch.delete(Column.USER_INBOX, key);
    known.remove(Bytes.of(key));
  }

  /// The chat that the author of `record` accepts with it. Leaving a group doesn't accept it, so it
  /// is a request again when a stranger adds the user again.
  public static @Nullable Hash acceptedBy(SignedRecord record) {
    return switch (record) {
      case Message message -> message.directive().isAddressed() ? null : message.chat();
      case ReadMark mark -> mark.chat();
      case MemberOp op -> op.isLeave() ? null : op.chat();
      case Identity _, FileRecord _ -> null;
    };
  }
}
