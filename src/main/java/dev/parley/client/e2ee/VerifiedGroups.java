package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.BoundedMap;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.SkippedMessages;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.groups.History;
import dev.parley.client.groups.OpStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// A cache of [VerifiedGroup]s. After a minute, the node is asked for newer ops.
final class VerifiedGroups {

  private static final int MAX = 256;
  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClientImpl client;
  private final GroupCache disk;
  private final ReaderLog readers;
  private final BiConsumer<Hash, Address> added;
  private final ToLongBiFunction<Hash, Address> newestText;
  private final Map<Hash, Entry> memory = Collections.synchronizedMap(new BoundedMap<>(MAX));

  /// The groups with an op that could not be applied when they were last fetched.
  private final Map<Hash, UntrustedResponseException> suspended =
      Collections.synchronizedMap(new BoundedMap<>(MAX));

  /// @param readMs when the ops were last fetched; 0 if the entry has been invalidated
  private record Entry(KnownOps ops, long readMs, boolean isComplete) {}

  /// @param added see [OpStore#added]
  /// @param newestText see [OpStore#newestText]
  VerifiedGroups(
      ParleyClientImpl client,
      GroupCache disk,
      BiConsumer<Hash, Address> added,
      ToLongBiFunction<Hash, Address> newestText) {
    this.added = added;
    this.newestText = newestText;
    this.client = client.keeping(new CachedOps());
    this.disk = disk;
    this.readers = new ReaderLog(disk, client::nowMs);
  }

  /// Exposes the cache to the group client. It avoids the bounded pool, since a procedure may be
  /// blocked on its results.
  private final class CachedOps implements OpStore {

    @Override
    public Future<Void> added(Hash chat, Address user) {
      forget(chat);
      return client.procedures().start(() -> added.accept(chat, user)).otherwiseEmpty();
    }

    @Override
    public Future<Long> newestText(Hash chat, Address user) {
      return client.procedures().spawn(() -> newestText.applyAsLong(chat, user));
    }

    @Override
    public Future<History> read(Hash chat) {
      return client.procedures().spawn(() -> readComplete(chat).history());
    }

    @Override
    public Future<List<MemberOp>> known(Hash chat) {
      return client.procedures().spawn(() -> VerifiedGroups.this.known(chat).ops());
    }

    @Override
    public Future<Void> keep(List<MemberOp> ops) {
      return client.procedures().start(() -> add(ops));
    }
  }

  /// Stores verified ops of one group without resolving it, provided that its create op is known.
  synchronized void add(List<MemberOp> ops) {
    Hash chat = ops.getFirst().chat();
    Entry entry = memory.get(chat);
    if (entry == null) {
      History stored = disk.read(chat);
      if (stored.ops().isEmpty()) {
        if (ops.getFirst().type() != OpType.CREATE) {
          return;
        }
        stored = stored.with(ops);
        disk.write(chat, stored);
      }
      entry = new Entry(new KnownOps(stored), 0, false);
      memory.put(chat, entry);
    }
    for (MemberOp op : ops) {
      if (entry.ops.add(op)) {
        forget(chat);
        disk.append(op);
      }
    }
  }

  /// Whether all these ops are in memory. Does not read the disk.
  boolean hasAll(Hash chat, List<Hash> ops) {
    Entry entry = memory.get(chat);
    return entry != null && entry.ops.hasAll(ops);
  }

  ReaderLog readers() {
    return readers;
  }

  /// Returns a client whose group operations use this cache.
  ParleyClientImpl client() {
    return client;
  }

  VerifiedGroup find(Hash chat) {
    Entry entry = memory.get(chat);
    return entry != null && Math.abs(client.nowMs() - entry.readMs) < FRESH_MS
        ? entry.ops.group()
        : read(chat);
  }

  /// Returns a group for sending. A stale entry is fine, since its cursor becomes a precondition of
  /// the send. Fails if the node withholds ops.
  VerifiedGroup forWriting(Hash chat) {
    Entry entry = memory.get(chat);
    return entry != null && entry.readMs != 0 && entry.isComplete
        ? entry.ops.group()
        : readComplete(chat);
  }

  /// Fetches a group's new ops from the node, and resolves its state.
  VerifiedGroup read(Hash chat) {
    return readWith(chat, List.of());
  }

  /// Like [#read], but also stores verified ops that the node's list may omit.
  VerifiedGroup readWith(Hash chat, List<MemberOp> more) {
    long nowMs = client.nowMs();
    History old = known(chat);
    History read = await(client.groups().history(chat, old));
    if (!read.isComplete()) {
      // Restarts without a cursor, since a malicious node's cursor may have skipped ops.
      read = await(client.groups().history(chat, new History(read.ops(), List.of(), "")));
    }
    History all = read.with(more);
    VerifiedGroup group = applying(chat, () -> resolve(chat, old, all, nowMs));
    suspended.remove(chat);
    return group;
  }

  /// Returns why a group's ops could not be applied; null if they could.
  @Nullable UntrustedResponseException failureOf(Hash chat) {
    return suspended.get(chat);
  }

  /// Runs work on a group's ops. An op is never skipped, since it may be a removal: after a
  /// failure, each send fetches the ops again, and fails until they can be applied.
  <T extends @Nullable Object> T applying(Hash chat, Supplier<T> work) {
    try {
      return work.get();
    } catch (RuntimeException e) {
      throw SkippedMessages.isCausedByRecord(e) ? suspend(chat, e) : e;
    }
  }

  private UntrustedResponseException suspend(Hash chat, RuntimeException cause) {
    forget(chat);
    UntrustedResponseException failure = new UntrustedResponseException(chat, cause);
    if (suspended.put(chat, failure) == null) {
      LoggerFactory.getLogger(VerifiedGroups.class)
          .warn("An op of the group {} cannot be applied", chat, cause);
    }
    return failure;
  }

  /// Returns the locally known state of a group, without a request. It is for display only: if an
  /// op cannot be applied, it is the state of the last snapshot.
  @Nullable GroupState knownState(Hash chat) {
    Entry entry = memory.get(chat);
    try {
      return applying(chat, () -> entry == null ? disk.state(chat) : entry.ops.group().state());
    } catch (UntrustedResponseException _) {
      return applying(chat, () -> disk.snapshotState(chat));
    }
  }

  /// Resolves the locally stored ops, incrementally if they are in memory. Makes no request.
  VerifiedGroup knownGroup(Hash chat) {
    Entry entry = memory.get(chat);
    return entry == null ? VerifiedGroup.of(disk.read(chat), ResolvedOps.NONE) : entry.ops.group();
  }

  boolean isInMemory(Hash chat) {
    return memory.get(chat) != null;
  }

  /// Returns the locally stored ops of a group, without a request.
  History known(Hash chat) {
    Entry entry = memory.get(chat);
    return entry == null ? disk.read(chat) : entry.ops.history();
  }

  /// Like [#read], but fails if the node withholds ops. Use it to decide who gets a key.
  VerifiedGroup readComplete(Hash chat) {
    VerifiedGroup group = read(chat);
    group.history().requireComplete();
    return group;
  }

  private synchronized VerifiedGroup resolve(Hash chat, History known, History read, long readMs) {
    Entry before = memory.get(chat);
    // Preserves ops stored during the download, so that a delayed response cannot roll them back.
    List<MemberOp> kept = before == null ? List.of() : before.ops.history().ops();
    History history = new History(kept, read.heads(), read.cursor()).with(read.ops());
    VerifiedGroup group =
        before != null && before.ops.history().equals(history)
            ? before.ops.group()
            : VerifiedGroup.of(
                history, before == null ? ResolvedOps.NONE : before.ops.lastResolved());
    readers.noteMembers(chat, group.state());
    if (!history.cursor().equals(known.cursor()) || history.ops().size() != known.ops().size()) {
      disk.write(chat, group.history());
    }
    memory.put(chat, new Entry(new KnownOps(group), readMs, group.history().isComplete()));
    return group;
  }

  /// Invalidates a cached group, so that the next [#find] queries the node.
  void forget(Hash chat) {
    memory.computeIfPresent(chat, (_, entry) -> new Entry(entry.ops, 0, entry.isComplete));
  }
}
