package dev.parley.client.store;

import dev.parley.crypto.SigningKey;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteConnection;

/// The storage of a program that can be killed, although its threads go on for a moment. The
/// program works on a file of its own. At its death, the next program gets a copy of what was
/// committed.
public final class MortalStorage {

  private final Path file;
  private final Path inheritance;
  private final ChatStorageImpl storage;
  private final SQLiteConnection connection;
  private final AtomicInteger writesToLive = new AtomicInteger();
  private volatile boolean isDead;

  /// @param onDeath runs when the program dies by [#killAtWrite]
  public MortalStorage(Path folder, SigningKey key, Runnable onDeath) throws IOException {
    Path keyFile = Files.createTempDirectory(folder, "program").resolve("key");
    this.file = keyFile.resolveSibling("key.db");
    this.inheritance = folder.resolve("committed.db");
    if (Files.exists(inheritance)) {
      Files.move(inheritance, file);
    }
    this.storage = ChatStorageImpl.beside(keyFile, key, keys -> keys);
    // The process never really ends, so nothing has to wait for the disk.
    storage.database.update("PRAGMA synchronous = OFF");
    this.connection =
        storage
            .database
            .query(
                "PRAGMA journal_mode = MEMORY",
                row -> (SQLiteConnection) row.getStatement().getConnection())
            .getFirst();
    connection.addCommitListener(
        new SQLiteCommitListener() {
          @Override
          public void onCommit() {
            if (writesToLive.decrementAndGet() == 0) {
              die();
              onDeath.run();
            }
          }

          @Override
          public void onRollback() {}
        });
  }

  public ChatStorageImpl storage() {
    return storage;
  }

  /// Returns the text of each stored message and the id of each signed copy, as lines of JSON.
  public String readableMessages() {
    DeviceDatabase database = storage.database;
    List<JsonObject> lines = new ArrayList<>();
    lines.addAll(
        database.query(
            "SELECT id, chat, content FROM messages",
            row -> {
              byte[] content =
                  database.cipher.open(row.getLong(1) ^ row.getLong(2), row.getBytes(3));
              return JsonObject.of("text", StoredMessage.decode(content).read().message().text());
            }));
    lines.addAll(
        database.query(
            "SELECT id, content FROM signed",
            row -> {
              byte[] content = database.cipher.open(row.getLong(1), row.getBytes(2));
              Message copy = (Message) RecordCodec.read(Domain.MESSAGES, new CborReader(content));
              return JsonObject.of("msg_id", copy.key().toHex());
            }));
    return lines.stream().map(JsonObject::encode).collect(Collectors.joining("\n"));
  }

  /// Lets the program die just before it commits so many more writes; 0 for never.
  public void killAtWrite(int count) {
    writesToLive.set(count);
  }

  /// Lets the program die between two transactions. All later ones fail.
  public void kill() throws SQLException {
    synchronized (storage.database) {
      die();
      connection.close();
    }
  }

  private void die() {
    if (isDead) {
      return;
    }
    isDead = true;
    try {
      Files.copy(file, inheritance);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
