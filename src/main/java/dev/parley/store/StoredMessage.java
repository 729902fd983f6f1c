package dev.parley.store;

import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import dev.parley.store.db.Database;
import dev.parley.store.db.StoreException;
import dev.parley.store.inbox.InboxRows;
import dev.parley.store.rows.Batch;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.DirectiveRows;
import dev.parley.store.rows.IndexEntry;
import dev.parley.store.rows.MessageKeys;
import dev.parley.store.rows.MessageValue;
import java.util.List;
import org.rocksdb.RocksDBException;

/** A message in the store, with its entry in the index by id. */
record StoredMessage(Message message, IndexEntry seen) {

  /** The message with this id; null if there is none, or if its table is damaged. */
  static StoredMessage find(Database database, Hash id) {
    byte[] entry = database.getReadable(Column.SEEN_MSG, List.of(id.view())).get(0);
    if (entry == null) {
      return null;
    }
    IndexEntry seen = IndexEntry.of(entry);
    byte[] key = MessageKeys.of(id, seen);
    byte[] value = database.getReadable(Column.MESSAGES, List.of(key)).get(0);
    return value == null ? null : new StoredMessage(MessageValue.read(key, value), seen);
  }

  /** Deletes the message with all its rows. It may write the batch first. */
  void delete(Batch batch, InboxRows inbox) throws RocksDBException {
    byte[] key = MessageKeys.of(message.key(), seen);
    try {
      inbox.leaves(message, key);
    } catch (StoreException damaged) {
      // The node warns of the table, and its repair rebuilds the inboxes.
    }
    batch.touch(message.key());
    batch.delete(Column.MESSAGES, key);
    batch.unindex(Domain.MESSAGES, message.key(), seen);
    DirectiveRows.remove(batch, message);
  }
}
