package dev.parley.store.group;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Grant;
import dev.parley.protocol.GroupGraph;
import dev.parley.protocol.GroupOp;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Seniority;
import dev.parley.store.db.Database;
import dev.parley.store.rows.Batch;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.GroupKeys;
import dev.parley.store.rows.GroupRow;
import dev.parley.store.rows.GroupRows;
import dev.parley.store.rows.Keys;
import dev.parley.store.rows.OpPlace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Recomputes a group from all its ops, and finds the stored rows that differ from the result. It
 * only reads, so it can run on any thread as long as nobody changes these rows.
 */
public final class GroupReplay {

  /** A row that is to be written, or deleted if the value is null. */
  public record Change(Column column, byte[] key, byte[] value) {

    void addTo(Batch batch) throws RocksDBException {
      if (value == null) {
        batch.delete(column, key);
      } else {
        batch.put(column, key, value);
      }
    }
  }

  private final Database database;
  private final Hash chat;
  private final TreeMap<Bytes, byte[]> wanted = new TreeMap<>();
  private final List<Change> changes = new ArrayList<>();
  private final Set<Hash> listed = new HashSet<>();
  private GroupGraph graph;
  private GroupState state;
  private long lastNumber;

  private GroupReplay(Database database, Hash chat) {
    this.database = database;
    this.chat = chat;
  }

  /**
   * The rows to change, unordered; null if the group has too many ops to fit in memory. Only an
   * attacker creates that many.
   */
  public static List<Change> of(Database database, Hash chat) {
    GroupReplay replay = new GroupReplay(database, chat);
    List<GroupOp> ops = replay.readOps();
    if (ops == null) {
      return null;
    }
    replay.graph = new GroupGraph(ops);
    replay.state = GroupState.of(replay.graph);
    replay.derive();
    replay.compare();
    return replay.changes;
  }

  private List<GroupOp> readOps() {
    List<GroupOp> ops = new ArrayList<>();
    Map<Bytes, Bytes> known = new HashMap<>();
    byte[] prefix = GroupKeys.prefix(chat, GroupKeys.OP);
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      for (rows.seek(prefix); rows.isValid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
        if (ops.size() == database.options().maxReplayOps()) {
          return null;
        }
        ops.add(compact(GroupOp.of(GroupRows.decode(rows.value())), known));
      }
    }
    return ops;
  }

  /** A copy of the op with interned addresses and op ids, to save memory. */
  private static GroupOp compact(GroupOp op, Map<Bytes, Bytes> known) {
    return new GroupOp(
        intern(op.id(), known),
        intern(op.author(), known),
        intern(op.target(), known),
        op.type(),
        op.role(),
        op.kind(),
        op.title(),
        op.prev().stream().map(id -> intern(id, known)).toList(),
        op.hlc());
  }

  @SuppressWarnings("unchecked")
  private static <B extends Bytes> B intern(B value, Map<Bytes, Bytes> known) {
    Bytes first = known.putIfAbsent(value, value);
    return first == null ? value : (B) first;
  }

  private void derive() {
    state.users().forEach((user, its) -> wanted.putAll(GroupRows.rowsOf(chat, user, its)));
    Set<Hash> placed = new HashSet<>();
    for (int i = 0; i < graph.size(); i++) {
      Hash id = graph.op(i).id();
      placed.add(id);
      wanted.put(Bytes.of(GroupKeys.place(chat, id)), place(i).encode());
    }
    for (GroupOp op : graph.waiting()) {
      Hash missing =
          op.prev().stream().filter(id -> !placed.contains(id)).findFirst().orElseThrow();
      wanted.put(Bytes.of(GroupKeys.waiting(chat, missing, op.id())), new byte[0]);
    }
  }

  private OpPlace place(int index) {
    GroupOp op = graph.op(index);
    return new OpPlace(graph.place(index).depth(), graph.time(index), false, op.prev());
  }

  private void compare() {
    byte[] group = state.group() == null ? null : row().encode();
    if (!Arrays.equals(group, database.get(Column.CHATS_META, chat.view()))) {
      changes.add(new Change(Column.CHATS_META, chat.view(), group));
    }
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seek(GroupKeys.prefix(chat, GroupKeys.PLACE));
      for (; rows.isValid() && Keys.startsWith(rows.key(), chat.view()); rows.next()) {
        compare(rows.key(), rows.value());
      }
    }
    list();
    wanted.forEach((key, value) -> changes.add(new Change(Column.MEMBERS, key.view(), value)));
  }

  private void compare(byte[] key, byte[] value) {
    byte form = key[GroupKeys.FORM];
    if (form == GroupKeys.LISTED) {
      lastNumber = GroupKeys.numberOf(key);
      return;
    }
    Bytes row = Bytes.of(key);
    byte[] next = wanted.get(row);
    if (next != null && form == GroupKeys.PLACE && OpPlace.of(value).listed()) {
      // A listed op stays listed even if it no longer counts, because clients rely on its number.
      listed.add(GroupKeys.opOf(key));
      next = OpPlace.of(next).asListed().encode();
      wanted.put(row, next);
    }
    if (next == null) {
      changes.add(new Change(Column.MEMBERS, key, null));
    } else if (Arrays.equals(next, value)) {
      wanted.remove(row);
    }
  }

  /**
   * Lists ops for clients: the ops that count, the leaves that now affect a member, and all their
   * ancestors.
   */
  private void list() {
    Set<Hash> relevant = new HashSet<>(state.counting());
    List<Integer> unlisted = new ArrayList<>();
    for (int i = graph.size() - 1; i >= 0; i--) {
      GroupOp op = graph.op(i);
      boolean leaves =
          state.leaves().contains(op.id())
              && wanted.containsKey(Bytes.of(GroupKeys.member(chat, op.author())));
      if (leaves || relevant.contains(op.id())) {
        relevant.addAll(op.prev());
        if (!listed.contains(op.id())) {
          unlisted.add(i);
        }
      }
    }
    Collections.reverse(unlisted);
    for (int i : unlisted) {
      Hash id = graph.op(i).id();
      wanted.put(Bytes.of(GroupKeys.place(chat, id)), place(i).asListed().encode());
      wanted.put(Bytes.of(GroupKeys.listed(chat, ++lastNumber)), id.view());
    }
  }

  private GroupRow row() {
    List<Hash> heads = state.heads();
    Hash created = graph.op(0).id();
    if (heads.size() <= Limits.PREV_OPS) {
      return new GroupRow(state.group(), created, state.titled(), heads, false);
    }
    return new GroupRow(
        state.group(), created, state.titled(), offered(new HashSet<>(heads)), true);
  }

  /** If there are too many heads, chooses those of the most senior authors, deepest first. */
  private List<Hash> offered(Set<Hash> heads) {
    record Head(Seniority author, Seniority place) {}
    List<Head> all = new ArrayList<>();
    for (int i = 0; i < graph.size(); i++) {
      if (heads.contains(graph.op(i).id())) {
        all.add(new Head(power(graph.op(i).author()), graph.place(i)));
      }
    }
    return all.stream()
        .sorted(
            Comparator.comparing(Head::author)
                .thenComparing(Head::place, Comparator.reverseOrder()))
        .limit(Limits.PREV_OPS)
        .map(head -> head.place().op())
        .sorted()
        .toList();
  }

  private Seniority power(Address author) {
    return state.membership(author).grants().stream()
        .filter(Grant::isAdmin)
        .map(Grant::place)
        .findFirst()
        .orElseThrow();
  }
}
