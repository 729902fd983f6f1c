package dev.parley.node.store.rows;

import dev.parley.node.store.db.MigratingDatabase;
import dev.parley.node.store.db.Migration;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import org.rocksdb.RocksDBException;

/** The migrations of the database of records, oldest first. */
final class Migrations {

  static final List<Migration> ALL =
      List.of(new Migration(12, "index the replacements of keys", Migrations::indexReplacements));

  private static final byte[] EMPTY = {};

  private Migrations() {}

  /**
   * Migrates to format 13, in which nodes admit nobody, and only a join with consent makes a
   * succession. Leaves can be found by the successor that they name.
   */
  private static void indexReplacements(MigratingDatabase database) throws RocksDBException {
    byte successorForm = 19;
    byte namedSuccessorForm = 27;
    int author = Hash.LENGTH + 1;
    int successor = author + Address.LENGTH;
    scheduleReplays(database);
    database.forEach(
        "members",
        (key, value) -> {
          if (key[Hash.LENGTH] == successorForm) {
            byte[] reverse = key.clone();
            reverse[Hash.LENGTH] = namedSuccessorForm;
            System.arraycopy(key, successor, reverse, author, Address.LENGTH);
            System.arraycopy(key, author, reverse, successor, Address.LENGTH);
            database.put("members", reverse, EMPTY);
          }
        });
  }

  /** Makes the next start derive the rows of all groups from their ops. */
  private static void scheduleReplays(MigratingDatabase database) throws RocksDBException {
    database.forEach("chats_meta", (chat, row) -> database.put("replays", chat, EMPTY));
  }
}
