package dev.parley.node.store.retention;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// A message in the store, with its entry in the index by id.
public record IndexedMessage(Message message, IndexEntry seen) {

  /// Looks up a message by id. One in a corrupt table is treated as missing.
  public static @Nullable IndexedMessage find(Database database, Hash id) {
    byte[] entry = database.getReadable(Column.SEEN_MSG, List.of(id.view())).getFirst();
    if (entry == null) {
      return null;
    }
    IndexEntry seen = IndexEntry.of(entry);
    byte[] key = MessageKeys.of(id, seen);
    byte[] value = database.getReadable(Column.MESSAGES, List.of(key)).getFirst();
    return value == null ? null : new IndexedMessage(MessageValue.read(key, value), seen);
  }

  /// Deletes the message with all its rows. It may write the batch first.
  public void delete(Batch batch, InboxRows inbox) throws RocksDBException {
    byte[] key = MessageKeys.of(message.key(), seen);
    try {
      inbox.leaves(message, key);
    } catch (StoreException damaged) {
      // The corrupt table has raised a warning, and a repair rebuilds the inboxes.
    }
    batch.touch(message.key());
    batch.delete(Column.MESSAGES, key);
    batch.unindex(Domain.MESSAGES, message.key(), seen);
    DirectiveRows.remove(batch, message);
  }
}
