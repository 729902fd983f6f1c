package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.client.GroupClient.History;
import dev.parley.client.GroupClient.OpStore;
import dev.parley.client.ParleyClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** A cache of {@link VerifiedGroup}s. After a minute, the node is asked for newer ops. */
final class VerifiedGroups {

  private static final int MAX = 256;
  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClient client;
  private final GroupCache disk;
  private final BiFunction<Hash, Address, Future<Void>> added;
  private final Map<Hash, Entry> memory = Collections.synchronizedMap(new BoundedMap<>(MAX));

  /**
   * @param readMs when the node was asked; 0 if the group has changed since
   */
  private record Entry(VerifiedGroup group, long readMs, boolean isComplete) {}

  /**
   * @param added see {@link OpStore#added}
   */
  VerifiedGroups(
      ParleyClient client, GroupCache disk, BiFunction<Hash, Address, Future<Void>> added) {
    this.added = added;
    this.client = client.keeping(new Kept());
    this.disk = disk;
  }

  private final class Kept implements OpStore {

    @Override
    public Future<Void> added(Hash chat, Address user) {
      forget(chat);
      return added.apply(chat, user).otherwiseEmpty();
    }

    @Override
    public Future<History> read(Hash chat) {
      return readComplete(chat).map(VerifiedGroup::history);
    }

    @Override
    public Future<Void> keep(MemberOp op) {
      return known(op.chat())
          .compose(old -> client.compute(() -> resolve(op.chat(), old, old.with(List.of(op)), 0)))
          .mapEmpty();
    }
  }

  /** The client whose changes of groups use this cache. */
  ParleyClient client() {
    return client;
  }

  Future<VerifiedGroup> find(Hash chat) {
    Entry entry = memory.get(chat);
    return entry != null && Math.abs(client.nowMs() - entry.readMs) < FRESH_MS
        ? Future.succeededFuture(entry.group)
        : read(chat);
  }

  /**
   * The group for a message whose conditions name its cursor, so that its age does not matter. It
   * fails if the node withholds ops.
   */
  Future<VerifiedGroup> forWriting(Hash chat) {
    Entry entry = memory.get(chat);
    return entry != null && entry.readMs != 0 && entry.isComplete
        ? Future.succeededFuture(entry.group)
        : readComplete(chat);
  }

  /** Asks the node for the ops that this device lacks. */
  Future<VerifiedGroup> read(Hash chat) {
    return readWith(chat, List.of());
  }

  /** Like {@link #read}, with verified ops that the node's list may lack. They are kept too. */
  Future<VerifiedGroup> readWith(Hash chat, List<MemberOp> more) {
    long nowMs = client.nowMs();
    return known(chat)
        .compose(
            old ->
                download(chat, old)
                    .compose(
                        now -> client.compute(() -> resolve(chat, old, now.with(more), nowMs))));
  }

  /** Null if the device has no ops of the group. It asks no node, and blocks on the disk. */
  GroupState knownState(Hash chat) {
    Entry entry = memory.get(chat);
    return entry == null ? disk.state(chat) : entry.group.state();
  }

  private Future<History> known(Hash chat) {
    Entry entry = memory.get(chat);
    return entry == null
        ? client.compute(() -> disk.read(chat))
        : Future.succeededFuture(entry.group.history());
  }

  /** Like {@link #read}, but fails if the node withholds ops. Use it to decide who gets a key. */
  Future<VerifiedGroup> readComplete(Hash chat) {
    return read(chat).compose(group -> client.compute(group.history()::requireComplete).map(group));
  }

  private Future<History> download(Hash chat, History known) {
    return client
        .groups()
        .history(chat, known)
        .compose(
            history ->
                client
                    .compute(history::isComplete)
                    .compose(
                        isComplete ->
                            isComplete
                                ? Future.succeededFuture(history)
                                : downloadAll(chat, history)));
  }

  /** Starts without a cursor, since that of a lying node may have skipped ops. */
  private Future<History> downloadAll(Hash chat, History known) {
    return client.groups().history(chat, new History(known.ops(), List.of(), ""));
  }

  private VerifiedGroup resolve(Hash chat, History known, History read, long readMs) {
    Entry before = memory.get(chat);
    // An op that was kept during the download stays, since a node can delay its answer.
    List<MemberOp> kept = before == null ? List.of() : before.group.history().ops();
    History history = new History(kept, read.heads(), read.cursor()).with(read.ops());
    VerifiedGroup group =
        before != null && before.group.history().equals(history)
            ? before.group
            : VerifiedGroup.of(history);
    memory.put(chat, new Entry(group, readMs, group.history().isComplete()));
    if (!history.cursor().equals(known.cursor()) || history.ops().size() != known.ops().size()) {
      disk.write(chat, group.history());
    }
    return group;
  }

  /** Makes the next {@link #find} ask the node. */
  void forget(Hash chat) {
    memory.computeIfPresent(chat, (key, entry) -> new Entry(entry.group, 0, entry.isComplete));
  }
}
