package dev.parley.client.store;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.crypto.SigningKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Makes storages for tests, and looks into them. */
public final class TestStorage {
  private TestStorage() {}

  /** An empty storage in memory that shares its keys with another one. */
  public static ChatStorageImpl withKeys(DeviceStore keys) {
    return withKeys(ChatStorageImpl.inMemory(), keys);
  }

  /** The same database with other keys. */
  public static ChatStorageImpl withKeys(ChatStorageImpl storage, DeviceStore keys) {
    return new ChatStorageImpl(storage.database, Long.MAX_VALUE, own -> keys);
  }

  public static ChatStorageImpl beside(Path keyFile, SigningKey key) {
    return ChatStorageImpl.beside(keyFile, key, keys -> keys);
  }

  /** The decrypted content of all messages and documents but the user's keys, in lower case. */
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

  /** Lets no row be added that needs another page, as on a full disk. */
  public static void fillDisk(ChatStorageImpl storage) {
    storage.database.number("PRAGMA max_page_count = 1");
  }

  public static void freeDisk(ChatStorageImpl storage) {
    storage.database.number("PRAGMA max_page_count = 1000000");
  }
}
