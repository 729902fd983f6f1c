package dev.parley.client.store;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.crypto.SigningKey;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * All that a device stores for a user, in one SQLite database: keys, settings, chats and messages.
 * Texts, names and secrets are encrypted with the user's key, and what is erased is overwritten.
 * Several clients and several processes may use it at the same time. It needs {@code
 * org.xerial:sqlite-jdbc}.
 *
 * <p>A file takes up to a gigabyte, and a storage in memory 64 MB. Above that, the largest chat
 * loses its oldest messages.
 */
@Stable
@NullMarked
public final class ChatStorage {

  private static final long MAX_FILE_BYTES = 1_024L * 1_024 * 1_024;
  private static final long MAX_MEMORY_BYTES = 64L * 1_024 * 1_024;

  final DeviceDatabase database;
  private final Folder device;
  private final Folder groups;
  private final DeviceStore keys;
  private final DeviceMap shared;
  private final ChatTable chats;
  private final Inventory inventory;
  private final SignedCopies signed;
  private final History history;

  ChatStorage(DeviceDatabase database, long maxBytes, UnaryOperator<DeviceStore> watchKeys) {

    this.database = database;
    this.device = new Folder(database, "device");
    this.groups = new Folder(database, "groups", Math.min(maxBytes / 2, MAX_MEMORY_BYTES));
    this.shared = new DeviceMap(device.document("shared"));
    this.chats = new ChatTable(new Folder(database, "chats"));
    this.inventory = new Inventory(database);
    this.signed = new SignedCopies(database);
    this.history = new History(database, inventory, signed, maxBytes);
    this.keys = watchKeys.apply(device.document("keys"));
  }

  /** A storage that is lost when the program ends. An {@code Account} has one that lasts. */
  public static ChatStorage inMemory() {
    requireSqlite();
    DeviceDatabase database =
        new DeviceDatabase(null, new RowCipher(SigningKey.random().privateKey()));
    return new ChatStorage(database, MAX_MEMORY_BYTES, keys -> keys);
  }

  /**
   * The storage in {@code FILE.db} beside a key file.
   *
   * @param watchKeys wraps the store that has the user's secret
   */
  @Internal
  public static ChatStorage beside(
      Path keyFile, SigningKey key, UnaryOperator<DeviceStore> watchKeys) {
    requireSqlite();
    DeviceDatabase database =
        new DeviceDatabase(fileBeside(keyFile), new RowCipher(key.privateKey()));
    return new ChatStorage(database, MAX_FILE_BYTES, watchKeys);
  }

  private static Path fileBeside(Path keyFile) {
    return keyFile.toAbsolutePath().resolveSibling(keyFile.getFileName() + ".db");
  }

  /** The files that a storage may have beside a key file. */
  @Internal
  public static List<Path> filesBeside(Path keyFile) {
    Path file = fileBeside(keyFile);
    return List.of(file.resolveSibling(file.getFileName() + "-journal"), file);
  }

  private static void requireSqlite() {
    try {
      Class.forName("org.sqlite.JDBC", false, ChatStorage.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          "a ChatClient needs SQLite: add the dependency org.xerial:sqlite-jdbc", e);
    }
  }

  /** The user's secret, the identities of others, and the keys of chats. */
  @Internal
  public DeviceStore keys() {
    return keys;
  }

  @Internal
  public GroupCache groups() {
    return new GroupCache(groups.document(""));
  }

  /** What the user's devices agree on, such as contacts and blocks. */
  @Internal
  public DeviceMap shared() {
    return shared;
  }

  /** A document that one part of the client has for itself, such as the list of nodes. */
  @Internal
  public DeviceStore document(String name) {
    return device.document(name);
  }

  @Internal
  public ChatTable chats() {
    return chats;
  }

  @Internal
  public History history() {
    return history;
  }

  @Internal
  public Inventory inventory() {
    return inventory;
  }

  @Internal
  public SignedCopies signed() {
    return signed;
  }

  @Internal
  public Coverage coverage() {
    return new Coverage(device.document("coverage"));
  }

  /** Runs work on several parts that changes all or nothing. It must take no other lock. */
  @Internal
  public <T> T write(Supplier<T> work) {
    return database.write(work);
  }

  /** Closes the file until it is needed again, so that it can be moved. */
  @Internal
  public void release() {
    database.release();
  }
}
