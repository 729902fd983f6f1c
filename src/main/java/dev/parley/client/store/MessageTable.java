package dev.parley.client.store;

import dev.parley.base.MalformedException;
import dev.parley.client.StorageException;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.store.StoredMessage.Kind;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The SQL queries on the messages table. The logic on top of them is in [History].
final class MessageTable {

  /// How many changes of one kind by one author are read for a message, the newest ones.
  private static final int CHANGES_PER_SLOT = 8;

  private static final int MAX_REPEATS = 16;
  private static final int EVICTION_BATCH_SIZE = 200;

  private static final String SELECT = "SELECT chat, id, stamp, prefix, content FROM messages ";
  private static final String IN_RANGE = "(stamp, prefix) >= (?, ?) AND (stamp, prefix) < (?, ?) ";
  private static final String NEWEST_FIRST = "ORDER BY stamp DESC, prefix DESC LIMIT ?";

  private final DeviceDatabase database;
  private final RowCipher cipher;
  private final Inventory inventory;

  MessageTable(DeviceDatabase database, Inventory inventory) {
    this.database = database;
    this.cipher = database.cipher;
    this.inventory = inventory;
  }

  @Nullable StoredMessage get(Hash chat, Hash id) {
    return select("WHERE id = ?", cipher.tag(chat, id)).stream().findFirst().orElse(null);
  }

  /// Whether a message with this id, or a repeat of it, was stored up to a [#lastArrival].
  boolean had(Hash chat, Hash id, long arrival) {
    return 1
        == database.number(
            "SELECT 1 FROM messages WHERE (id = ?1 OR first_attempt = ?1) AND +arrival <= ?2 LIMIT 1",
            cipher.tag(chat, id),
            arrival);
  }

  /// Returns the repeats that reference a first attempt.
  List<StoredMessage> repeatsOf(Hash chat, Hash first) {
    return select(
        "WHERE first_attempt = ? ORDER BY stamp LIMIT ?", cipher.tag(chat, first), MAX_REPEATS);
  }

  /// Returns a message's newest changes for each author and kind. The limit is applied in SQL, so a
  /// flood of changes is never decrypted.
  List<StoredMessage> latestChanges(Hash chat, Hash target) {
    return select(
        """
        WHERE id IN (SELECT id FROM (
          SELECT id, row_number() OVER (PARTITION BY slot ORDER BY stamp DESC) AS rank
          FROM changes JOIN messages USING (id) WHERE target = ?) WHERE rank <= ?)\
        """,
        cipher.tag(chat, target),
        CHANGES_PER_SLOT);
  }

  /// The changes of a message by one author, or by all if that is null.
  List<StoredMessage> changes(Hash chat, Hash target, @Nullable Address author) {
    return select(
        "WHERE id IN (SELECT id FROM changes WHERE target = ?) AND author = coalesce(?, author)",
        cipher.tag(chat, target),
        author == null ? null : cipher.tag(chat, author));
  }

  boolean hasChanges(Hash chat, Hash target) {
    return 1
        == database.number(
            "SELECT 1 FROM changes WHERE target = ? LIMIT 1", cipher.tag(chat, target));
  }

  /// Returns all responses with the same author, target and encryption as a given one if they
  /// exceed a limit, and otherwise none.
  List<StoredMessage> responsesIfMoreThan(int limit, StoredMessage response) {
    Posted posted = response.posted();
    String from = "FROM changes WHERE target = ? AND slot IN (?, ?)";
    Object[] values = {
      cipher.tag(response.chat(), posted.content().targets().getFirst()),
      typeSlot(posted),
      otherResponsesSlot(posted)
    };
    return database.number("SELECT count(*) " + from, values) > limit
        ? select("WHERE id IN (SELECT id " + from + ")", values)
        : List.of();
  }

  /// Lists a chat's messages in `[from, before)` whose kind is at most `last`.
  List<StoredMessage> list(
      Hash chat, Kind last, Position from, Position before, boolean oldestFirst, int limit) {
    return select(
        "WHERE chat = ? AND kind <= ? AND "
            + IN_RANGE
            + (oldestFirst ? "ORDER BY stamp, prefix LIMIT ?" : NEWEST_FIRST),
        cipher.tag(chat),
        last.ordinal(),
        from.hlc(),
        from.column(),
        before.hlc(),
        before.column(),
        limit);
  }

  /// Lists the messages of all chats in `[from, before)` whose kind is at most `last`.
  List<StoredMessage> list(
      Kind last, Position from, Position before, boolean oldestFirst, int limit) {
    return select(
        "WHERE kind <= ? AND "
            + IN_RANGE
            + (oldestFirst ? "ORDER BY stamp, prefix LIMIT ?" : NEWEST_FIRST),
        last.ordinal(),
        from.hlc(),
        from.column(),
        before.hlc(),
        before.column(),
        limit);
  }

  /// The newest messages of one kind, by one author or by all if that is null.
  List<StoredMessage> newest(Hash chat, Kind kind, @Nullable Address author, int limit) {
    return select(
        "WHERE chat = ? AND kind = ? AND author = coalesce(?, author) " + NEWEST_FIRST,
        cipher.tag(chat),
        kind.ordinal(),
        author == null ? null : cipher.tag(chat, author),
        limit);
  }

  List<StoredMessage> findByHlc(Hash chat, long hlc) {
    return select("WHERE chat = ? AND stamp = ?", cipher.tag(chat), hlc);
  }

  /// The messages that need keys and lie in `[from, before)`, the newest first.
  List<StoredMessage> needingKeys(Hash chat, Position from, Position before, int limit) {
    return select(
        "INDEXED BY needing_keys WHERE chat = ? AND needs_keys IS NOT NULL AND "
            + IN_RANGE
            + NEWEST_FIRST,
        cipher.tag(chat),
        from.hlc(),
        from.column(),
        before.hlc(),
        before.column(),
        limit);
  }

  /// The late texts that the user has not seen.
  List<StoredMessage> unseen(Hash chat, int limit) {
    return select(
        "INDEXED BY unseen WHERE chat = ? AND unseen IS NOT NULL LIMIT ?", cipher.tag(chat), limit);
  }

  void markUnseen(StoredMessage text) {
    put(text.asLate());
    database.update("UPDATE messages SET unseen = 1 WHERE id = ?", tag(text));
  }

  /// Marks the late texts as seen, except those that still wait for their keys.
  void markSeen(Hash chat) {
    if (!unseen(chat, 1).isEmpty()) {
      database.update(
          "UPDATE messages INDEXED BY unseen SET unseen = NULL"
              + " WHERE chat = ? AND unseen IS NOT NULL AND needs_keys IS NULL",
          cipher.tag(chat));
    }
  }

  /// Returns the messages whose erasure check is due.
  List<StoredMessage> due(long nowMs) {
    return select("WHERE erase_at <= ?", nowMs);
  }

  /// Schedules the next erasure check of a message.
  ///
  /// @param timeMs 0 for never
  void setDue(StoredMessage message, long timeMs) {
    database.update(
        "UPDATE messages SET erase_at = ?1 WHERE id = ?2 AND erase_at IS NOT ?1",
        timeMs == 0 ? null : timeMs,
        tag(message));
  }

  /// Schedules an erasure check of the visible messages of one author, or of all if that is null.
  void setDueByAuthor(Hash chat, @Nullable Address author, long timeMs) {
    database.update(
        "UPDATE messages SET erase_at = ? WHERE chat = ? AND kind = ? AND author = coalesce(?, author)",
        timeMs,
        cipher.tag(chat),
        Kind.SHOWN.ordinal(),
        author == null ? null : cipher.tag(chat, author));
  }

  /// Returns the candidates who have a message in a chat, by one scan of its index.
  List<Address> authorsAmong(Hash chat, Set<Address> candidates) {
    Map<Long, Address> byTag = new HashMap<>();
    candidates.forEach(author -> byTag.put(cipher.tag(chat, author), author));
    return byTag.isEmpty()
        ? List.of()
        : database.query(
            "SELECT DISTINCT author FROM messages WHERE chat = ?",
            row -> byTag.get(row.getLong(1)),
            cipher.tag(chat));
  }

  /// Returns the local sequence number of the most recently stored message.
  long lastArrival() {
    return database.number("SELECT max(arrival) FROM messages");
  }

  long newestHlc() {
    return database.number("SELECT max(stamp) FROM messages");
  }

  /// The messages from a position on that were stored after an arrival, or have at least an HLC
  /// timestamp. The oldest come first.
  List<StoredMessage> arrivedOrWrittenAfter(long arrival, long hlc, Position from, int limit) {
    return select(
        "WHERE (+arrival > ? OR +stamp >= ?) AND (stamp, prefix) >= (?, ?)"
            + " ORDER BY stamp, prefix LIMIT ?",
        arrival,
        hlc,
        from.hlc(),
        from.column(),
        limit);
  }

  /// Removes a message's position from the inventory, so that the next sync fetches it again.
  void removeFromInventory(StoredMessage message) {
    inventory.remove(cipher.tag(message.chat()), message.position());
  }

  void put(StoredMessage message) {
    Hash chat = message.chat();
    Position position = message.position();
    long id = tag(message);
    database.update(
        """
        INSERT INTO messages (id, chat, stamp, prefix, kind, author, first_attempt, needs_keys, unseen, content)
        VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)
        ON CONFLICT (id) DO UPDATE SET stamp = ?3, kind = ?5, first_attempt = ?7, needs_keys = ?8, content = ?10\
        """,
        id,
        cipher.tag(chat),
        position.hlc(),
        position.column(),
        message.kind().ordinal(),
        cipher.tag(chat, message.posted().author()),
        message.firstAttempt() == null ? null : cipher.tag(chat, message.firstAttempt()),
        message.needsKeys() ? 1 : null,
        message.isLate() ? 1 : null,
        cipher.seal(id ^ cipher.tag(chat), message.encode()));
    for (Hash target : message.posted().content().targets()) {
      database.update(
          "INSERT OR IGNORE INTO changes VALUES (?, ?, ?)",
          cipher.tag(chat, target),
          slotOf(message.posted()),
          id);
    }
  }

  /// Groups the changes of one message for [#latestChanges].
  private long slotOf(Posted change) {
    boolean isBesideVote =
        change.content() instanceof Content.Response response
            && (response.kind() != 0 || !response.subKey().isEmpty());
    return isBesideVote ? otherResponsesSlot(change) : typeSlot(change);
  }

  /// Returns the slot shared by an author's responses that cannot replace a vote, which keeps them
  /// from hiding the vote.
  private long otherResponsesSlot(Posted response) {
    byte[] form = {(byte) Content.Type.RESPONSE.number(), (byte) (response.isEncrypted() ? 3 : 2)};
    return cipher.tag(response.author(), Bytes.of(form));
  }

  private long typeSlot(Posted change) {
    byte[] form = {(byte) change.content().type().number(), (byte) (change.isEncrypted() ? 1 : 0)};
    return cipher.tag(change.author(), Bytes.of(form));
  }

  void remove(StoredMessage message) {
    database.update("DELETE FROM messages WHERE id = ?", tag(message));
  }

  /// Evicts the oldest messages of the largest chat. Returns false if there are none.
  boolean evict() {
    return 0
        < database.update(
            """
            DELETE FROM messages WHERE arrival IN (SELECT arrival FROM messages WHERE chat =
              (SELECT chat FROM messages GROUP BY chat ORDER BY sum(length(content)) DESC)
              ORDER BY stamp LIMIT ?)\
            """,
            EVICTION_BATCH_SIZE);
  }

  private long tag(StoredMessage message) {
    return cipher.tag(message.chat(), message.id());
  }

  private List<StoredMessage> select(String condition, @Nullable Object... values) {
    List<Runnable> repairs = new ArrayList<>();
    List<StoredMessage> found =
        database.query(SELECT + condition, row -> open(row, repairs), values);
    try {
      repairs.forEach(database::change);
    } catch (StorageException _) {
      // Removing damaged rows is best-effort, and the next query tries again.
    }
    return found;
  }

  /// Decrypts a row. A damaged one is skipped and queued for removal, so that the others stay
  /// readable.
  private @Nullable StoredMessage open(ResultSet row, List<Runnable> repairs) throws SQLException {
    long chat = row.getLong(1);
    long id = row.getLong(2);
    try {
      return StoredMessage.decode(cipher.open(id ^ chat, row.getBytes(5)));
    } catch (MalformedException _) {
      Position position = Position.ofColumns(row.getLong(3), row.getLong(4));
      repairs.add(() -> removeDamaged(chat, id, position));
      return null;
    }
  }

  /// Deletes a damaged row and its inventory entry, so that the next sync fetches it again.
  private void removeDamaged(long chat, long id, Position position) {
    database.update("DELETE FROM messages WHERE id = ?", id);
    inventory.remove(chat, position);
    LoggerFactory.getLogger(ChatStorage.class)
        .warn(
            "A message in {} was damaged. `parley chat fetch` gets it again if the node has it.",
            database);
  }
}
