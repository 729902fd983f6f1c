package dev.parley.client.store;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.base.async.EventLoops;
import dev.parley.client.StorageException;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.sqlite.JDBC;
import org.sqlite.SQLiteErrorCode;

/// One connection to SQLite, which is opened when it is first needed. Thread-safe, and several
/// processes may use the same file.
///
/// SQLite overwrites what is deleted. It uses a rollback journal, because a write-ahead log would
/// keep copies of erased rows. A crash or a full disk undoes the running transaction, and nothing
/// else.
final class DeviceDatabase {

  private static final int FORMAT = 1;
  private static final int BUSY_TIMEOUT_MS = 60_000;

  /// Frees the native memory of a database that nobody has closed.
  private static final Cleaner CLEANER = Cleaner.create();

  /// The id of the `documents` row that is used to verify the encryption key.
  private static final long KEY_CHECK = 0;

  /// The schema. Chats, ids and authors are stored as [keyed hashes][RowCipher#tag], and all
  /// content is encrypted.
  private static final String SCHEMA =
      """
      CREATE TABLE documents (
        id INTEGER PRIMARY KEY, folder INTEGER NOT NULL, content BLOB NOT NULL);
      CREATE INDEX documents_by_folder ON documents (folder);

      CREATE TABLE messages (
        arrival INTEGER PRIMARY KEY AUTOINCREMENT, id INTEGER NOT NULL UNIQUE,
        chat INTEGER NOT NULL, stamp INTEGER NOT NULL, prefix INTEGER NOT NULL,
        kind INTEGER NOT NULL, author INTEGER NOT NULL, first_attempt INTEGER,
        needs_keys INTEGER, unseen INTEGER, erase_at INTEGER, content BLOB NOT NULL);
      CREATE INDEX messages_by_chat ON messages (chat, stamp, prefix, kind, author);
      CREATE INDEX messages_by_time ON messages (stamp, prefix, kind);
      CREATE INDEX repeats ON messages (first_attempt, stamp) WHERE first_attempt IS NOT NULL;
      CREATE INDEX needing_keys ON messages (chat, stamp, prefix) WHERE needs_keys IS NOT NULL;
      CREATE INDEX unseen ON messages (chat) WHERE unseen IS NOT NULL;
      CREATE INDEX to_erase ON messages (erase_at) WHERE erase_at IS NOT NULL;

      CREATE TABLE changes (
        target INTEGER NOT NULL, slot INTEGER NOT NULL,
        id INTEGER NOT NULL REFERENCES messages (id) ON DELETE CASCADE,
        PRIMARY KEY (target, id)) WITHOUT ROWID;
      CREATE INDEX changes_by_id ON changes (id);

      CREATE TABLE inventory (
        chat INTEGER NOT NULL, stamp INTEGER NOT NULL, prefix INTEGER NOT NULL,
        PRIMARY KEY (chat, stamp, prefix)) WITHOUT ROWID;

      CREATE TABLE signed (
        id INTEGER PRIMARY KEY, chat INTEGER NOT NULL, stamp INTEGER NOT NULL,
        refused INTEGER NOT NULL DEFAULT 0, content BLOB NOT NULL);
      CREATE INDEX signed_by_time ON signed (stamp)
      """;

  interface RowReader<T> {
    @Nullable T read(ResultSet row) throws SQLException;
  }

  final RowCipher cipher;

  /// The database file, or null for an in-memory database.
  private final @Nullable Path file;

  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private @Nullable Connection connection;
  @LateInit private Cleaner.Cleanable closer;
  private boolean isInTransaction;

  DeviceDatabase(@Nullable Path file, RowCipher cipher) {
    this.file = file;
    this.cipher = cipher;
  }

  /// Runs work in a write transaction, or joins the enclosing one. To avoid deadlocks, the work
  /// must not take any other lock.
  <T> T write(Supplier<T> work) {
    return transaction("BEGIN IMMEDIATE", work);
  }

  void change(Runnable work) {
    write(() -> {
      work.run();
      return null;
    });
  }

  /// Runs work in a read transaction, which sees a consistent snapshot.
  <T extends @Nullable Object> T read(Supplier<T> work) {
    return transaction("BEGIN", work);
  }

  private synchronized <T> T transaction(String begin, Supplier<T> work) {
    if (isInTransaction) {
      return work.get();
    }
    update(begin);
    isInTransaction = true;
    try {
      T result = work.get();
      update("COMMIT");
      return result;
    } catch (RuntimeException | Error e) {
      rollBack(e);
      throw e;
    } finally {
      isInTransaction = false;
    }
  }

  private void rollBack(Throwable cause) {
    try {
      update("ROLLBACK");
    } catch (StorageException rolledBackAlready) {
      cause.addSuppressed(rolledBackAlready);
    }
  }

  /// Returns the number of changed rows.
  synchronized int update(String sql, @Nullable Object... values) {
    try {
      return prepare(sql, values).executeUpdate();
    } catch (SQLException e) {
      throw failed(sql, e);
    }
  }

  /// The rows of a result, without those for which the reader returns null.
  synchronized <T> List<T> query(String sql, RowReader<T> reader, @Nullable Object... values) {
    try (ResultSet rows = prepare(sql, values).executeQuery()) {
      List<T> all = new ArrayList<>();
      while (rows.next()) {
        Optional.ofNullable(reader.read(rows)).ifPresent(all::add);
      }
      return all;
    } catch (SQLException e) {
      throw failed(sql, e);
    }
  }

  /// The first column of the first row; 0 if there is none.
  long number(String sql, @Nullable Object... values) {
    return query(sql, row -> row.getLong(1), values).stream().findFirst().orElse(0L);
  }

  /// Returns the size of the database in bytes, excluding free pages.
  long size() {
    return (number("PRAGMA page_count") - number("PRAGMA freelist_count"))
        * number("PRAGMA page_size");
  }

  private PreparedStatement prepare(String sql, @Nullable Object[] values) throws SQLException {
    EventLoops.requireOtherThread("using the device's database");
    if (connection == null) {
      open();
    }
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = requireNonNull(connection).prepareStatement(sql);
      statements.put(sql, statement);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  private void open() throws SQLException {
    connection =
        JDBC.createConnection(
            JDBC.PREFIX + (file == null ? ":memory:" : created(file).toUri()), new Properties());
    closer = CLEANER.register(this, closing(connection));
    try {
      for (String setting :
          List.of(
              "busy_timeout = " + BUSY_TIMEOUT_MS,
              "secure_delete = ON",
              "foreign_keys = ON",
              "temp_store = MEMORY")) {
        execute("PRAGMA " + setting);
      }
      if (number("PRAGMA user_version") == 0) {
        change(this::create);
      }
      checkFormatAndKey();
    } catch (SQLException | RuntimeException e) {
      disconnect();
      throw e;
    }
  }

  /// Creates the database file with owner-only permissions, which SQLite also applies to its
  /// journal.
  private static Path created(Path file) {
    try {
      if (Files.notExists(file)) {
        SecretFile.create(file, new byte[0]);
      }
    } catch (FileAlreadyExistsException byAnotherProcess) {
      return file;
    } catch (IOException e) {
      throw new StorageException("cannot create " + file + ": " + e, e);
    }
    return file;
  }

  /// Creates the schema, unless another process has won the race.
  private void create() {
    if (number("PRAGMA user_version") == 0) {
      Stream.of(SCHEMA.split(";")).forEach(this::update);
      update(
          "INSERT INTO documents VALUES (?, 0, ?)", KEY_CHECK, cipher.seal(KEY_CHECK, new byte[0]));
      update("PRAGMA user_version = " + FORMAT);
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = requireNonNull(connection).createStatement()) {
      statement.execute(sql);
    }
  }

  private void checkFormatAndKey() {
    if (number("PRAGMA user_version") != FORMAT) {
      throw new StorageException(file + " was written by another version of Parley", null);
    }
    try {
      query(
          "SELECT content FROM documents WHERE id = ?",
          row -> cipher.open(KEY_CHECK, row.getBytes(1)),
          KEY_CHECK);
    } catch (MalformedException e) {
      throw new StorageException(file + " belongs to another key, or is damaged. Move it away", e);
    }
  }

  /// Wraps a failure, and evicts the statement from the cache, since the driver has closed it. A
  /// rejected row is no [StorageException], since the database still accepts others.
  private RuntimeException failed(String sql, SQLException cause) {
    statements.remove(sql);
    return switch (SQLiteErrorCode.getErrorCode(cause.getErrorCode())) {
      case SQLITE_CONSTRAINT, SQLITE_TOOBIG ->
          new IllegalArgumentException(this + " rejects a row: " + cause.getMessage(), cause);
      case SQLITE_CORRUPT, SQLITE_NOTADB -> damaged(cause);
      case SQLITE_FULL ->
          new StorageException(
              "the disk is full, so " + this + " was not changed. Free some space, and try again",
              cause,
              true);
      case SQLITE_BUSY ->
          new StorageException("another program keeps " + this + " locked", cause, true);
      case SQLITE_READONLY ->
          new StorageException(
              "cannot write to " + this + ": it is read-only, or was moved while in use", cause);
      default -> new StorageException("cannot use " + this + ": " + cause.getMessage(), cause);
    };
  }

  StorageException damaged(Exception cause) {
    return new StorageException(
        this
            + " is damaged. Move it away: the key file is enough to get back all that the node still has",
        cause);
  }

  boolean isPersistent() {
    return file != null;
  }

  /// Closes the file until it is needed again. An in-memory database stays open.
  synchronized void release() {
    if (file != null) {
      disconnect();
    }
  }

  private void disconnect() {
    if (connection != null) {
      connection = null;
      statements.clear();
      closer.clean();
    }
  }

  private static Runnable closing(Connection connection) {
    return () -> {
      try {
        connection.close();
      } catch (SQLException e) {
        LoggerFactory.getLogger(ChatStorage.class)
            .warn("The database was not closed: {}", e.toString());
      }
    };
  }

  @Override
  public String toString() {
    return file == null ? "the storage in memory" : file.toString();
  }
}
