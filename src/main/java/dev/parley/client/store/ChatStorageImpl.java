package dev.parley.client.store;

import dev.parley.client.SkippedMessages;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.crypto.SigningKey;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Implements [ChatStorage], and adds the methods that only Parley itself uses.
public final class ChatStorageImpl implements ChatStorage {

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
  private final SkippedMessages skipped = new SkippedMessages();

  ChatStorageImpl(DeviceDatabase database, long maxBytes, UnaryOperator<DeviceStore> watchKeys) {

    this.database = database;
    this.device = new Folder(database, "device");
    this.groups = new Folder(database, "groups", Math.min(maxBytes / 2, MAX_MEMORY_BYTES));
    this.shared = new DeviceMap(device.document("shared"));
    this.chats = new ChatTable(new Folder(database, "chats"));
    this.inventory = new Inventory(database);
    this.signed = new SignedCopies(database);
    this.history = new History(database, inventory, signed, skipped, maxBytes);
    this.keys = watchKeys.apply(device.document("keys"));
  }

  public static ChatStorageImpl inMemory() {
    DeviceDatabase database =
        new DeviceDatabase(null, new RowCipher(SigningKey.random().privateKey()));
    return new ChatStorageImpl(database, MAX_MEMORY_BYTES, keys -> keys);
  }

  /// Returns the implementation of a storage that a stable factory has created.
  public static ChatStorageImpl of(ChatStorage storage) {
    return (ChatStorageImpl) storage;
  }

  /// The storage in `FILE.db` beside a key file.
  ///
  /// @param watchKeys wraps the store that has the user's secret
  public static ChatStorageImpl beside(
      Path keyFile, SigningKey key, UnaryOperator<DeviceStore> watchKeys) {
    return at(fileBeside(keyFile), key, watchKeys);
  }

  static ChatStorageImpl at(Path file, SigningKey key, UnaryOperator<DeviceStore> watchKeys) {
    DeviceDatabase database =
        new DeviceDatabase(file.toAbsolutePath(), new RowCipher(key.privateKey()));
    return new ChatStorageImpl(database, MAX_FILE_BYTES, watchKeys);
  }

  private static Path fileBeside(Path keyFile) {
    return keyFile.toAbsolutePath().resolveSibling(keyFile.getFileName() + ".db");
  }

  /// The files that a storage may have beside a key file.
  public static List<Path> filesBeside(Path keyFile) {
    Path file = fileBeside(keyFile);
    return List.of(file.resolveSibling(file.getFileName() + "-journal"), file);
  }

  /// Whether the storage is a file, which outlives the process.
  public boolean isPersistent() {
    return database.isPersistent();
  }

  /// The user's secret, the identities of others, and the keys of chats.
  public DeviceStore keys() {
    return keys;
  }

  public GroupCache groups() {
    return new GroupCache(groups.document(""));
  }

  /// Returns the settings synced between the user's devices, such as contacts and blocks.
  public DeviceMap shared() {
    return shared;
  }

  /// Returns a named document that is private to one component, such as the failover list.
  public DeviceStore document(String name) {
    return device.document(name);
  }

  public ChatTable chats() {
    return chats;
  }

  public History history() {
    return history;
  }

  public SkippedMessages skipped() {
    return skipped;
  }

  public Inventory inventory() {
    return inventory;
  }

  public SignedCopies signed() {
    return signed;
  }

  public Coverage coverage() {
    return new Coverage(device.document("coverage"));
  }

  /// Runs work in one transaction. To avoid deadlocks, the work must not take any other lock.
  public <T> T write(Supplier<T> work) {
    return database.write(work);
  }

  /// Closes the file until it is needed again, so that it can be moved.
  public void release() {
    database.release();
  }
}
