package dev.parley.node.store.read;

import dev.parley.base.Contract;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Query;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.retention.IndexedMessage;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.NodeIdCache;
import dev.parley.node.store.rows.ReadPositions;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Reads pages of a chat's visible messages: those whose authors were allowed to write.
final class MessageReads {

  /// The maximum number of rows to read for a page, since messages of non-members are skipped.
  static final int MAX_SCANNED = 5_000;

  /// A page ends at this size, so that hundreds of large messages don't fill the memory.
  private static final int MAX_BYTES = 512 << 10;

  /// Reads the message of a row; null if the list leaves it out.
  private interface RowReader {
    @Nullable Message read(byte[] key, byte[] value);
  }

  /// Collects the rows of one message page.
  interface Page {
    boolean isFull();

    /// Adds the row at the iterator to the page, unless it is filtered out.
    void add(byte[] key);
  }

  private final Database database;
  private final GroupRows groups;
  private final NodeIdCache origins;
  private final ReadPositions positions;

  MessageReads(Database database, GroupRows groups, NodeIdCache origins) {
    this.database = database;
    this.groups = groups;
    this.origins = origins;
    this.positions = new ReadPositions(database);
  }

  MessagesPage page(Query.Messages query) {
    Hash chat = query.chat();
    Address peer = query.peer();
    Group group = peer == null ? groups.requireMember(chat, query.reader()).group() : null;
    ReadPosition read = peer == null ? null : positions.of(peer, chat);
    if (query.addressee() != null) {
      byte[] prefix =
          DirectiveRows.addressedTo(MessageKeys.addressed(chat, peer != null), query.addressee());
      try (RocksIterator rows = database.within(Column.DIRECTIVES)) {
        return page(rows, prefix, query.range(), (key, _) -> addressed(key, group), read);
      }
    }
    try (RocksIterator rows = database.within(Column.MESSAGES);
        Visibility visibility = Visibility.of(database, group, chat)) {
      byte[] keyPrefix = peer == null ? MessageKeys.group(chat) : MessageKeys.dialog(chat);
      RowReader visible =
          (key, value) ->
              visibility.allows(key, value) ? MessageValue.read(key, value, origins::of) : null;
      return page(rows, keyPrefix, query.range(), visible, read);
    }
  }

  /// Reads an addressed message. Its author need not be a member, so key grants stay readable if
  /// the author's join becomes unauthorized.
  private @Nullable Message addressed(byte[] row, @Nullable Group group) {
    IndexedMessage held = IndexedMessage.find(database, DirectiveRows.idOf(row));
    return held == null || group != null && held.message().kind() != group.kind()
        ? null
        : held.message();
  }

  /// @param keyPrefix the common prefix of the keys, which an HLC timestamp and an id follow
  private MessagesPage page(
      RocksIterator rows,
      byte[] keyPrefix,
      MessageRange range,
      RowReader reader,
      @Nullable ReadPosition read) {
    List<Message> messages = new ArrayList<>();
    Page page =
        new Page() {
          private int bytes;

          @Override
          public boolean isFull() {
            return messages.size() >= range.limit() || bytes >= MAX_BYTES;
          }

          @Override
          public void add(byte[] key) {
            Message message = reader.read(key, rows.value());
            if (message != null) {
              messages.add(message);
              bytes += message.contentBytes();
            }
          }
        };
    Bytes next = new Walk(rows, keyPrefix, range).fill(page);
    return new MessagesPage(messages, next, read);
  }

  /// Walks through a range of a chat, page by page. The caller owns the iterator.
  static final class Walk {
    private final RocksIterator rows;
    private final boolean ascending;
    private final byte[] low;
    private final byte[] high;

    Walk(RocksIterator rows, byte[] keyPrefix, MessageRange range) {
      this.rows = rows;
      this.ascending = range.ascending();
      this.low = low(keyPrefix, range);
      this.high = high(keyPrefix, range);
      if (ascending) {
        rows.seek(low);
      } else {
        rows.seekForPrev(high);
      }
    }

    /// Fills the next page, and returns its cursor; null if the range ends with it.
    @Nullable Bytes fill(Page page) {
      byte[] last = null;
      int scanned = 0;
      for (byte[] key = key(); key != null; key = key()) {
        if ((page.isFull() || scanned >= MAX_SCANNED) && !hasCursorOf(key, last)) {
          return cursor(last);
        }
        page.add(key);
        last = key;
        scanned++;
        if (ascending) {
          rows.next();
        } else {
          rows.prev();
        }
      }
      return null;
    }

    /// The key of the current row, null after the end of the range.
    private byte @Nullable [] key() {
      if (!rows.isValid()) {
        return null;
      }
      byte[] key = rows.key();
      boolean within =
          Arrays.compareUnsigned(key, low) >= 0 && Arrays.compareUnsigned(key, high) < 0;
      return within ? key : null;
    }
  }

  /// Whether a key has the same cursor as the previous one. Crafted ids can cause that, and a page
  /// must not end between them.
  private static boolean hasCursorOf(byte[] key, byte @Nullable [] last) {
    return last != null && cursor(key).equals(cursor(last));
  }

  /// The first key of the range.
  private static byte[] low(byte[] keyPrefix, MessageRange range) {
    byte[] from = MessageKeys.at(keyPrefix, Hlc.of(range.fromMs(), 0));
    if (range.after() == null) {
      return from;
    }
    // Start after all messages that share this cursor.
    byte[] highest = new byte[Hash.LENGTH];
    Arrays.fill(highest, (byte) -1);
    byte[] after = Keys.join(keyPrefix, range.after().view(), highest);
    return Arrays.compareUnsigned(from, after) > 0 ? from : after;
  }

  /// The first key after the range.
  private static byte[] high(byte[] keyPrefix, MessageRange range) {
    byte[] to = MessageKeys.at(keyPrefix, Hlc.of(range.toMs(), Hlc.MAX_LOGICAL) + 1);
    if (range.before() == null) {
      return to;
    }
    byte[] before = Keys.join(keyPrefix, range.before().view());
    return Arrays.compareUnsigned(to, before) < 0 ? to : before;
  }

  @Contract("!null -> !null")
  private static @Nullable Bytes cursor(byte @Nullable [] key) {
    return key == null ? null : MessageKeys.cursorOf(key);
  }
}
