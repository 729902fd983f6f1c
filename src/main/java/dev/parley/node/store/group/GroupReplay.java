package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.node.store.rows.OpPosition.Part;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupGraph;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Recomputes a group from its ops, and finds the stored rows that differ from the result. It only
/// reads, so it can run on any thread as long as nobody changes these rows.
public final class GroupReplay {

  /// A row that is to be written, or deleted if the value is null.
  public record Change(Column column, byte[] key, byte @Nullable [] value) {

    /// Whether the row only records an op's missing ancestor, which depends on the order of
    /// arrival.
    public boolean isAboutWaiting() {
      return column == Column.MEMBERS
          && (key[GroupKeys.FORM] == GroupKeys.WAITING || key[GroupKeys.FORM] == GroupKeys.BLOCKED);
    }

    void addTo(Batch batch) throws RocksDBException {
      if (value == null) {
        batch.delete(column, key);
      } else {
        batch.put(column, key, value);
      }
    }
  }

  /// The memory of a change, without the bytes of its key.
  private static final int CHANGE_BYTES = 56;

  private final Database database;
  private final GroupRows rows;
  private final Hash chat;
  private final GroupGraph graph;
  private final GroupState state;
  private final TreeMap<Bytes, byte[]> wanted = new TreeMap<>();
  private final List<Change> changes = new ArrayList<>();

  /// The ops that clients get and that have no number yet: the trunk, oldest first, then leaves.
  private final Set<Hash> unlisted = new LinkedHashSet<>();

  /// The leaves that have an effect and are outside the trunk.
  private final Set<Hash> outside = new HashSet<>();

  /// The memory that is left for deletions. An undo can make any number of rows obsolete.
  private long deletionBytes;

  private GroupReplay(Database database, Hash chat, long maxBytes) {
    ReplayLoader loaded = new ReplayLoader(new GroupRows(database), chat, maxBytes);
    loaded.load();
    this.deletionBytes = maxBytes / 4;
    this.database = database;
    this.rows = new GroupRows(database);
    this.chat = chat;
    this.graph = loaded.graph();
    this.state = loaded.state();
  }

  /// The rows to change. If not all deletions fit in memory, the last change is a row of
  /// [Column#REPLAYS]: the group needs another replay.
  ///
  /// @throws GroupTooLarge if the authorized ops do not fit. Only an admin, or the holder of a link
  ///   that is not revoked, can create that many
  public static List<Change> of(Database database, Hash chat) {
    return of(database, chat, database.options().maxReplayBytes());
  }

  static List<Change> of(Database database, Hash chat, long maxBytes) {
    GroupReplay replay = new GroupReplay(database, chat, maxBytes);
    replay.derive();
    replay.compare();
    return replay.changes;
  }

  private void derive() {
    state.users().forEach((user, its) -> wanted.putAll(GroupRows.rowsOf(chat, user, its)));
    state.limited().values().forEach(add -> wanted.putAll(GroupRows.rowsOf(chat, add)));
    state
        .bans()
        .forEach(id -> wanted.putAll(GroupRows.rowsOfBan(chat, graph.op(graph.indexOf(id)))));
    BitSet authorized = new BitSet();
    BitSet byAdmins = new BitSet();
    for (Hash id : state.authorized()) {
      int index = graph.indexOf(id);
      boolean isLimited = state.limitedOps().contains(id);
      authorized.set(index);
      byAdmins.set(index, !isLimited);
      wanted.putAll(
          GroupRows.rowsOf(
              chat,
              state.requireGroup().kind(),
              graph.op(index),
              graph.seniority(index),
              isLimited));
      if (isLimited && state.requireGroup().kind() == ChatKind.NETWORK) {
        GroupOp join = graph.op(index);
        wanted.putAll(GroupRows.rowsOfSuccession(chat, op(join.prev().getFirst()), join));
      }
    }
    BitSet covered = graph.withAncestors(byAdmins);
    Map<Hash, OpPosition> trunk = new LinkedHashMap<>();
    for (int i : graph.withAncestors(authorized).stream().toArray()) {
      Part part = covered.get(i) ? Part.COVERED : Part.LOOSE;
      trunk.put(
          graph.op(i).id(),
          new OpPosition(graph.seniority(i).depth(), graph.time(i), part, graph.op(i).prev()));
    }
    trunk.forEach(this::putPosition);
    for (Hash id : new TreeSet<>(state.leaves())) {
      if (!trunk.containsKey(id)) {
        outside.add(id);
        GroupOp leave = GroupOp.of(requireNonNull(rows.op(chat, id)));
        List<OpPosition> named =
            leave.prev().stream().map(trunk::get).filter(Objects::nonNull).toList();
        putPosition(id, OpPosition.after(named, leave, Part.LEAVE));
      }
    }
    deriveWaiting();
    if (state.group() != null && state.group().kind() == ChatKind.NETWORK) {
      state
          .deletionRequests(this::op)
          .forEach(leave -> wanted.putAll(GroupRows.rowsOfDeletion(chat, leave)));
    }
  }

  private GroupOp op(Hash id) {
    int index = graph.indexOf(id);
    return index < 0 ? GroupOp.of(requireNonNull(rows.op(chat, id))) : graph.op(index);
  }

  private void putPosition(Hash op, OpPosition opPosition) {
    wanted.put(Bytes.of(GroupKeys.opPosition(chat, op)), opPosition.encode());
    unlisted.add(op);
  }

  /// Marks each potentially authorized op with a missing ancestor as waiting for that ancestor.
  private void deriveWaiting() {
    Map<Hash, GroupOp> waiting = new HashMap<>();
    graph.waiting().forEach(op -> waiting.put(op.id(), op));
    Map<Hash, Hash> awaited = new HashMap<>();
    for (GroupOp op : graph.waiting()) {
      if (state.membership(op.author()).grants().stream().noneMatch(Grant::hasAuthority)) {
        continue;
      }
      List<Hash> path = new ArrayList<>();
      Hash id = op.id();
      while (waiting.containsKey(id) && !awaited.containsKey(id)) {
        path.add(id);
        id =
            waiting.get(id).prev().stream()
                .filter(named -> graph.indexOf(named) < 0)
                .findFirst()
                .orElseThrow();
      }
      Hash missing = awaited.getOrDefault(id, id);
      path.forEach(step -> awaited.put(step, missing));
      wanted.putAll(GroupRows.rowsOfWaiting(chat, op.id(), missing));
    }
  }

  private void compare() {
    byte[] group = state.group() == null ? null : row().encode();
    if (!Arrays.equals(group, database.get(Column.CHATS_META, chat.view()))) {
      changes.add(new Change(Column.CHATS_META, chat.view(), group));
    }
    byte[] end = GroupKeys.prefix(chat, GroupKeys.LAST_LISTED);
    deleteObsolete(GroupKeys.OP_POSITION, end);
    deleteObsolete(GroupKeys.REPLACED, GroupKeys.prefix(chat, (byte) (GroupKeys.BAN + 1)));
    deleteObsolete(
        GroupKeys.SUCCESSION, GroupKeys.prefix(chat, (byte) (GroupKeys.PREDECESSOR + 1)));
    if (deletionBytes < 0) {
      changes.add(new Change(Column.REPLAYS, chat.view(), new byte[0]));
      return;
    }
    long number = rows.lastListed(chat);
    if (!unlisted.isEmpty()) {
      // Write the counter before the rows that use its numbers, in case of a crash in between.
      changes.add(
          new Change(
              Column.MEMBERS,
              end,
              ByteBuffer.allocate(Long.BYTES).putLong(number + unlisted.size()).array()));
    }
    for (Hash id : unlisted) {
      wanted.put(Bytes.of(GroupKeys.listed(chat, ++number)), id.view());
    }
    wanted.forEach((key, value) -> changes.add(new Change(Column.MEMBERS, key.view(), value)));
  }

  private void deleteObsolete(byte firstForm, byte[] end) {
    try (RocksIterator stored = database.within(Column.MEMBERS)) {
      stored.seek(GroupKeys.prefix(chat, firstForm));
      for (; stored.isValid() && Arrays.compareUnsigned(stored.key(), end) < 0; stored.next()) {
        if (deletionBytes < 0) {
          return;
        }
        if (isObsolete(stored.key(), stored.value())) {
          deletionBytes -= CHANGE_BYTES + stored.key().length;
          changes.add(new Change(Column.MEMBERS, stored.key(), null));
        }
      }
    }
  }

  /// Whether a stored row must be deleted. A row that is already correct is dropped from the
  /// pending writes.
  private boolean isObsolete(byte[] key, byte[] value) {
    if (key[GroupKeys.FORM] == GroupKeys.LISTED) {
      return !unlisted.remove(Hash.of(value));
    }
    byte[] next = wanted.get(Bytes.of(key));
    if (Arrays.equals(next, value)) {
      wanted.remove(Bytes.of(key));
    }
    return next == null;
  }

  private GroupRow row() {
    boolean hasMoreHeads = state.heads().size() > Limits.PREV_OPS;
    List<Hash> heads = hasMoreHeads ? chooseHeads(new HashSet<>(state.heads())) : state.heads();
    int members = (int) state.users().values().stream().filter(Membership::isMember).count();
    return new GroupRow(
        state.requireGroup(),
        graph.op(0).id(),
        requireNonNull(state.titled()),
        heads,
        members,
        hasMoreHeads || hasAdminLeftOutsideTrunk());
  }

  /// Whether an admin has left by an op outside the trunk. That admin keeps authority, since no
  /// head descends from the leave.
  private boolean hasAdminLeftOutsideTrunk() {
    return state.users().values().stream()
        .flatMap(membership -> membership.grants().stream())
        .filter(grant -> grant.hasAuthority() && !grant.isOpen())
        .anyMatch(grant -> outside.contains(state.revokers().get(grant.seniority().op())));
  }

  /// If there are too many heads, chooses those of the most senior authors, deepest first.
  private List<Hash> chooseHeads(Set<Hash> heads) {
    record Head(Seniority author, Seniority seniority) {}
    List<Head> all = new ArrayList<>();
    for (int i = 0; i < graph.size(); i++) {
      if (heads.contains(graph.op(i).id())) {
        all.add(new Head(authority(graph.op(i).author()), graph.seniority(i)));
      }
    }
    return all.stream()
        .sorted(
            Comparator.comparing(Head::author)
                .thenComparing(Head::seniority, Comparator.reverseOrder()))
        .limit(Limits.PREV_OPS)
        .map(head -> head.seniority().op())
        .sorted()
        .toList();
  }

  private Seniority authority(Address author) {
    return state.membership(author).grants().stream()
        .filter(Grant::isAdmin)
        .map(Grant::seniority)
        .findFirst()
        .orElseThrow();
  }
}
