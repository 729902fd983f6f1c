package dev.parley.client.store;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The signed records of the user's recent messages and of the deletes in her groups, kept for
/// re-upload to a node that has lost them.
public final class SignedCopies {

  /// How long after signing a node accepts the re-upload of a message.
  public static final long KEPT_MS = Duration.ofDays(30).toMillis();

  private final DeviceDatabase database;

  SignedCopies(DeviceDatabase database) {
    this.database = database;
  }

  /// Stores a signed copy, or updates the HLC timestamp of an existing one.
  public void put(Message message) {
    long id = tag(message);
    database.update(
        "REPLACE INTO signed (id, chat, stamp, content) VALUES (?, ?, ?, ?)",
        id,
        database.cipher.tag(message.chat()),
        message.hlc(),
        database.cipher.seal(id, RecordCodec.encode(message)));
  }

  /// The next copies, the oldest first.
  ///
  /// @param chat null for all chats
  /// @param last the last one of the previous page; null for the first page
  public List<Message> after(@Nullable Hash chat, @Nullable Message last, int limit) {
    Long tag = chat == null ? null : database.cipher.tag(chat);
    return database.query(
        "SELECT id, content FROM signed WHERE (stamp, id) > (?, ?) AND chat = coalesce(?, chat) ORDER BY stamp, id LIMIT ?",
        this::open,
        last == null ? -1 : last.hlc(),
        last == null ? 0 : tag(last),
        tag,
        limit);
  }

  /// Decrypts a copy. A damaged one is skipped, since no node would accept it.
  private @Nullable Message open(ResultSet row) throws SQLException {
    try {
      byte[] content = database.cipher.open(row.getLong(1), row.getBytes(2));
      return (Message) RecordCodec.read(Domain.MESSAGES, new CborReader(content));
    } catch (MalformedException _) {
      return null;
    }
  }

  public boolean has(Message message) {
    return 1 == database.number("SELECT 1 FROM signed WHERE id = ?", tag(message));
  }

  /// Records whether the node has rejected a message's re-upload.
  public void setRefused(Message message, boolean isRefused) {
    database.update(
        "UPDATE signed SET refused = ?1 WHERE id = ?2 AND refused != ?1", isRefused, tag(message));
  }

  boolean isRefused(Message message) {
    return 1 == database.number("SELECT refused FROM signed WHERE id = ?", tag(message));
  }

  public void remove(Message message) {
    database.update("DELETE FROM signed WHERE id = ?", tag(message));
  }

  void removeExpired(long nowMs) {
    long oldest = Position.atTime(nowMs - KEPT_MS).hlc();
    if (database.number("SELECT 1 FROM signed WHERE stamp < ? LIMIT 1", oldest) == 1) {
      database.update("DELETE FROM signed WHERE stamp < ?", oldest);
    }
  }

  private long tag(Message message) {
    return database.cipher.tag(message.chat(), message.key());
  }
}
