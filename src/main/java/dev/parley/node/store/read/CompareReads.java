package dev.parley.node.store.read;

import dev.parley.node.bus.Compare;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Group;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Handles one [Compare]. It walks as [MessageReads] does, and decodes no message.
final class CompareReads {

  /// The fixed cost of comparing a chat, in rows: a seek, and the rows of its group.
  private static final int ROWS_PER_CHAT = 20;

  /// The message bytes that count as one more row of work, since they are read from disk too.
  private static final int BYTES_PER_ROW = 4_096;

  private static final int HASH_BYTES = 16;

  private final Database database;
  private final GroupRows groups;
  private final OpCursors cursors;
  private final PurgeFilter purged;
  private final byte[] head = new byte[MessageValue.HEAD];
  private int work;

  CompareReads(Database database, OpCursors cursors, PurgeFilter purged) {
    this.database = database;
    this.groups = new GroupRows(database, purged::coversChat);
    this.cursors = cursors;
    this.purged = purged;
  }

  Compare.Answer answer(Compare asked) {
    List<Compare.Result> results = new ArrayList<>();
    for (int i = 0; i < asked.chats().size() && hasRoomForPart(); i++) {
      work += ROWS_PER_CHAT;
      try {
        results.add(compare(asked.chats().get(i)));
      } catch (StoreException damaged) {
        // The corrupt table has raised a warning. The other chats may still be readable.
        results.add(refused(Refusal.UNAVAILABLE));
      }
    }
    return new Compare.Answer(results, work);
  }

  private boolean hasRoomForPart() {
    return work + ROWS_PER_CHAT + MessageReads.MAX_SCANNED <= Compare.MAX_ROWS;
  }

  private Compare.Result compare(Compare.Chat chat) {
    Query.Messages asked = chat.messages();
    Hash id = asked.chat();
    if (asked.peer() != null) {
      return new Compare.Result(parts(asked, null, MessageKeys.dialog(id)), false, null);
    }
    Group group = groups.group(id);
    if (group == null || groups.role(id, asked.reader()) == null) {
      return refused(groups.notMember(id, asked.reader()));
    }
    Bytes ops = chat.ops();
    boolean hasNewOps = ops != null && (ops.isEmpty() || cursors.isBehind(id, ops));
    return new Compare.Result(parts(asked, group, MessageKeys.group(id)), hasNewOps, null);
  }

  private static Compare.Result refused(Refusal refusal) {
    return new Compare.Result(List.of(), false, refusal);
  }

  private List<Compare.Part> parts(Query.Messages asked, @Nullable Group group, byte[] keyPrefix) {
    List<Compare.Part> parts = new ArrayList<>();
    try (RocksIterator rows = database.within(Column.MESSAGES);
        Visibility visibility = Visibility.of(database, group, asked.chat())) {
      MessageReads.Walk walk = new MessageReads.Walk(rows, keyPrefix, asked.range());
      Bytes next;
      do {
        Summary summary = new Summary(rows, visibility, asked.range().limit());
        next = walk.fill(summary);
        parts.add(
            new Compare.Part(
                summary.count, Bytes.of(Arrays.copyOf(summary.hash.digest(), HASH_BYTES)), next));
      } while (next != null && hasRoomForPart());
    }
    return parts;
  }

  private final class Summary implements MessageReads.Page {
    private final RocksIterator rows;
    private final Visibility visibility;
    private int free;
    private int count;
    private final Blake3.Hasher hash = new Blake3.Hasher();

    Summary(RocksIterator rows, Visibility visibility, int limit) {
      this.rows = rows;
      this.visibility = visibility;
      this.free = limit;
    }

    @Override
    public boolean isFull() {
      return free <= 0;
    }

    @Override
    public void add(byte[] key) {
      work += 1 + rows.value(head) / BYTES_PER_ROW;
      if (!visibility.allows(key, head)) {
        return;
      }
      // As in a message list, a purged message occupies a slot in its page until it is deleted.
      free--;
      if (!purged.isHiding() || !purged.hides(MessageValue.read(key, rows.value()))) {
        count++;
        // The HLC timestamp, and the first eight bytes of the id.
        hash.update(key, MessageKeys.LENGTH - Hash.LENGTH - Long.BYTES, 2 * Long.BYTES);
      }
    }
  }
}
