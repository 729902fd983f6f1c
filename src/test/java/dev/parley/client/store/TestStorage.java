package dev.parley.client.store;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Makes storages for tests, and looks into them.
public final class TestStorage {
  private TestStorage() {}

  /// An empty storage in memory that shares its keys with another one.
  public static ChatStorageImpl withKeys(DeviceStore keys) {
    return withKeys(ChatStorageImpl.inMemory(), keys);
  }

  /// The same database with other keys.
  public static ChatStorageImpl withKeys(ChatStorageImpl storage, DeviceStore keys) {
    return new ChatStorageImpl(storage.database, Long.MAX_VALUE, _ -> keys);
  }

  public static ChatStorageImpl beside(Path keyFile, SigningKey key) {
    return ChatStorageImpl.beside(keyFile, key, keys -> keys);
  }

  /// The decrypted content of all messages and documents but the user's keys, in lower case.
  public static String dump(ChatStorageImpl storage) {
    DeviceDatabase database = storage.database;
    List<String> rows = new ArrayList<>();
    rows.addAll(
        database.query(
            "SELECT id, chat, content FROM messages UNION ALL SELECT id, 0, content FROM documents",
            row ->
                new String(
                    database.cipher.open(row.getLong(1) ^ row.getLong(2), row.getBytes(3)),
                    StandardCharsets.UTF_8)));
    rows.removeIf(row -> row.startsWith("{\"secret\""));
    return String.join("\n", rows).toLowerCase(Locale.ROOT);
  }

  /// Lets no row be added that needs another page, as on a full disk.
  public static void fillDisk(ChatStorageImpl storage) {
    storage.database.number("PRAGMA max_page_count = 1");
  }

  public static void freeDisk(ChatStorageImpl storage) {
    storage.database.number("PRAGMA max_page_count = 1000000");
  }

  /// Makes every write of one message violate a constraint, until [#repair].
  public static void failToStore(ChatStorageImpl storage, Hash chat, Hash message) {
    failToInsert(storage, "messages", storage.database.cipher.tag(chat, message));
  }

  /// Makes every write of a group's ops violate a constraint, until [#repair].
  public static void failToStoreOps(ChatStorageImpl storage, Hash group) {
    long id = storage.database.cipher.tag(utf8("groups"), utf8("/" + group.toHex()));
    failToInsert(storage, "documents", id);
  }

  private static void failToInsert(ChatStorageImpl storage, String table, long id) {
    storage.database.update(
        "CREATE TRIGGER \"fail "
            + id
            + "\" BEFORE INSERT ON "
            + table
            + " WHEN NEW.id = "
            + id
            + " BEGIN SELECT RAISE(ABORT, 'injected'); END");
  }

  public static void repair(ChatStorageImpl storage) {
    storage
        .database
        .query("SELECT name FROM sqlite_master WHERE type = 'trigger'", row -> row.getString(1))
        .forEach(name -> storage.database.update("DROP TRIGGER \"" + name + '"'));
  }

  private static Bytes utf8(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
