package dev.parley.client.store;

import static dev.parley.client.RefusedException.Reason.LIMIT_EXCEEDED;

import dev.parley.base.MalformedException;
import dev.parley.client.RefusedException;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/// Documents of one kind. A document is an encrypted value that is read and written as a whole.
final class Folder {

  private static final int MAX_DOCUMENT_BYTES = 64 * 1024 * 1024;

  private final DeviceDatabase database;
  private final Bytes name;
  private final long tag;
  private final long maxBytes;

  /// A cache entry: a document's last read ciphertext and its plaintext.
  private record Decrypted(byte[] sealed, Bytes content) {}

  /// A folder from which nothing is evicted.
  Folder(DeviceDatabase database, String name) {
    this(database, name, Long.MAX_VALUE);
  }

  /// @param maxBytes the size above which the largest documents are evicted, so that a stranger's
  ///   huge document displaces no others
  Folder(DeviceDatabase database, String name, long maxBytes) {
    this.database = database;
    this.name = utf8(name);
    this.tag = database.cipher.tag(this.name);
    this.maxBytes = maxBytes;
  }

  /// Returns a document's content, which is empty if it does not exist.
  Bytes get(Bytes key) {
    return get(key, new AtomicReference<>());
  }

  /// Reads the row each time, since another process may write, but decrypts it only if it is new.
  private Bytes get(Bytes key, AtomicReference<Decrypted> cache) {
    List<Bytes> found =
        database.query(
            "SELECT id, content FROM documents WHERE id = ?",
            row -> open(row, cache),
            database.cipher.tag(name, key));
    return found.isEmpty() ? Bytes.EMPTY : found.getFirst();
  }

  private Bytes open(ResultSet row, AtomicReference<Decrypted> cache) throws SQLException {
    byte[] sealed = row.getBytes(2);
    Decrypted last = cache.get();
    if (last == null || !Arrays.equals(last.sealed, sealed)) {
      last = new Decrypted(sealed, open(row.getLong(1), sealed));
      cache.set(last);
    }
    return last.content;
  }

  List<Bytes> all() {
    return database.query(
        "SELECT id, content FROM documents WHERE folder = ?",
        row -> open(row.getLong(1), row.getBytes(2)),
        tag);
  }

  private Bytes open(long id, byte[] sealed) {
    try {
      return Bytes.of(database.cipher.open(id, sealed));
    } catch (MalformedException e) {
      throw database.damaged(e);
    }
  }

  /// Changes a document atomically, and returns it. An empty one is deleted.
  Bytes update(Bytes key, UnaryOperator<Bytes> change) {
    return database.write(() -> {
      Bytes before = get(key);
      Bytes after = change.apply(before);
      if (!after.equals(before)) {
        put(database.cipher.tag(name, key), after);
      }
      return after;
    });
  }

  private void put(long id, Bytes content) {
    if (content.isEmpty()) {
      database.update("DELETE FROM documents WHERE id = ?", id);
      return;
    } else if (content.length() > MAX_DOCUMENT_BYTES) {
      throw new RefusedException(
          LIMIT_EXCEEDED, "a part of " + database + " would be too large, and was not changed");
    }
    database.update(
        "REPLACE INTO documents VALUES (?, ?, ?)",
        id,
        tag,
        database.cipher.seal(id, content.view()));
    // The sum reads the whole folder, so it is computed only once the database is large enough.
    while (maxBytes < Long.MAX_VALUE
        && database.size() > maxBytes
        && database.number("SELECT sum(length(content)) FROM documents WHERE folder = ?", tag)
            > maxBytes) {
      database.update(
          "DELETE FROM documents WHERE id = (SELECT id FROM documents WHERE folder = ? ORDER BY length(content) DESC)",
          tag);
    }
  }

  /// Returns a document as a [DeviceStore], whose children are stored in this folder too.
  DeviceStore document(String path) {
    return new DeviceStore() {
      private final AtomicReference<Decrypted> cache = new AtomicReference<>();

      @Override
      public Bytes read() {
        return get(utf8(path), cache);
      }

      @Override
      public Bytes update(UnaryOperator<Bytes> change) {
        return Folder.this.update(utf8(path), change);
      }

      @Override
      public DeviceStore child(String child) {
        return document(path + "/" + child);
      }
    };
  }

  private static Bytes utf8(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
