package dev.parley.node.store.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import dev.parley.base.MalformedException;
import dev.parley.node.store.db.MigratingDatabase;
import dev.parley.node.store.db.Migration;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** The migrations of the database of records, oldest first. */
final class Migrations {

  static final List<Migration> ALL =
      List.of(
          new Migration(10, "resolve all groups again", Migrations::resolveGroups),
          new Migration(11, "index the bans of the roster", Migrations::scheduleReplays),
          new Migration(12, "index the replacements of keys", Migrations::indexReplacements));

  private static final byte[] EMPTY = {};

  private Migrations() {}

  /**
   * Migrates to format 11, which has rows for bans and the roster's adds, and in which ops no
   * longer inherit timestamps.
   */
  private static void resolveGroups(MigratingDatabase database) throws RocksDBException {
    byte opForm = 0;
    byte rosterAddForm = 23;
    CBORMapper cbor = new CBORMapper();
    scheduleReplays(database);
    database.forEach(
        "members",
        (key, value) -> {
          byte[] target = key[Hash.LENGTH] == opForm ? userAddedToRoster(cbor, value) : null;
          if (target != null) {
            ByteBuffer index = ByteBuffer.allocate(key.length + Address.LENGTH);
            index
                .put(key, 0, Hash.LENGTH)
                .put(rosterAddForm)
                .put(target)
                .put(key, Hash.LENGTH + 1, Hash.LENGTH);
            database.put("members", index.array(), EMPTY);
          }
        });
  }

  /**
   * Returns the member or admin whom an op of format 10 adds to a roster; null for any other op.
   */
  private static byte @Nullable [] userAddedToRoster(CBORMapper cbor, byte[] value) {
    int network = 3;
    int add = 1;
    int admin = 1;
    try {
      JsonNode op = cbor.readTree(value);
      boolean isAdd =
          op.path("kind").asInt() == network
              && op.path("op_type").asInt() == add
              && op.path("role").asInt() <= admin;
      return isAdd ? op.path("target").binaryValue() : null;
    } catch (IOException e) {
      throw new MalformedException("a stored op is damaged");
    }
  }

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
