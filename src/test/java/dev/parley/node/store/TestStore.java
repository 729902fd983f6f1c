package dev.parley.node.store;

import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.read.StoreReads;
import dev.parley.node.store.read.SyncReads;
import dev.parley.node.store.retention.ExpiryClock;
import dev.parley.node.store.retention.Retention;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.RecordCounts;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.node.store.write.RecordWrites;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// A RocksDB store without verticles. It writes each record at once, unless a test says otherwise.
public final class TestStore implements AutoCloseable {

  public final StoreOptions options;
  public final Database database;
  public final RecordCounts counts;
  public final SyncIndex index;
  public final HybridClock clock;
  public final RecentMessagesCache recentMessages = new RecentMessagesCache();
  public final RecordWrites writes;
  public final RosterTracker roster;
  final PurgeFilter purged;
  public final StoreReads reads;
  public final SyncReads sync;
  public final ExpiryClock expiryClock;
  public final Retention retention;
  final StoreHealth health = new StoreHealth();

  /// How often a group had to be replayed.
  public int replays;

  /// The newest op of each group in the batch.
  private final Map<Hash, Hash> lastOps = new HashMap<>();

  /// What the wall clock says.
  public long nowMs;

  /// By how much the wall clock was set: so much less time has passed.
  long jumpedMs;

  public TestStore(Path directory) {
    this(directory, RecordFactory.NOW);
  }

  public TestStore(Path directory, long startMs) {
    this(StoreOptions.at(directory), startMs);
  }

  public TestStore(StoreOptions options, long startMs) {
    this(Database.open(options, Column.LAYOUT), startMs);
  }

  TestStore(Database database, long startMs) {
    nowMs = startMs;
    this.database = database;
    options = database.options();
    InstantSource time = () -> Instant.ofEpochMilli(nowMs);
    ArrivalLog.begin(database);
    index = SyncIndex.open(database);
    counts = index.counts();
    clock = new HybridClock(time);
    expiryClock =
        new ExpiryClock(
            database,
            time,
            () -> (nowMs - jumpedMs) * 1_000_000,
            Hlc.physicalMs(Keys.newest(database, Domain.MESSAGES, Long.MAX_VALUE)),
            health.warnings());
    roster = new RosterTracker(database, startMs);
    retention = Retention.of(database, roster, expiryClock);
    purged = new PurgeFilter(database);
    writes = new RecordWrites(database, index, recentMessages, clock, retention, roster, purged);
    sync = new SyncReads(database, index, retention::cutoffMs, purged);
    reads = readsWith(recentMessages);
  }

  StoreReads readsWith(RecentMessagesCache cache) {
    return new StoreReads(
        database,
        counts,
        cache,
        new AtomicInteger(),
        health,
        roster,
        () -> nowMs,
        expiryClock::nowMs,
        purged);
  }

  /// Sets the wall clock ahead, or back if negative.
  public void jump(long millis) {
    nowMs += millis;
    jumpedMs += millis;
  }

  public Outcome local(SignedRecord record) {
    return apply(List.of(record), Source.LOCAL).getFirst();
  }

  public Outcome replica(SignedRecord record) {
    return apply(List.of(record), Source.REPLICA).getFirst();
  }

  /// Applies all in one batch.
  public List<Outcome> apply(List<? extends SignedRecord> records, Source source) {
    try {
      List<Outcome> outcomes = new ArrayList<>();
      List<SignedRecord> applied = new ArrayList<>();
      lastOps.clear();
      for (SignedRecord record : records) {
        SignedRecord next = record instanceof MemberOp op ? withHeads(op) : record;
        Outcome outcome = writes.apply(next, source);
        if (next instanceof MemberOp op && isStored(outcome)) {
          lastOps.put(op.chat(), op.key());
        }
        applied.add(next);
        outcomes.add(outcome);
      }
      writes.write();
      replays += writes.groups().replayAll();
      for (int i = 0; i < outcomes.size(); i++) {
        outcomes.set(i, writes.groups().afterReplays(applied.get(i), outcomes.get(i)));
      }
      return outcomes;
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean isStored(Outcome outcome) {
    return outcome.status() == Outcome.Status.STORED || outcome.refusal() == Refusal.GROUP_BUSY;
  }

  /// Puts in what [RecordFactory#HEADS] stands for.
  MemberOp withHeads(MemberOp op) {
    if (!op.prev().equals(List.of(RecordFactory.HEADS))) {
      return op;
    }
    GroupRow group = new GroupRows(database).row(op.chat());
    List<Hash> heads = group == null ? op.prev() : group.heads();
    return MemberOp.of(
        op.chat(),
        op.target(),
        op.type(),
        op.role(),
        op.kind(),
        op.nonce(),
        op.title(),
        lastOps.containsKey(op.chat()) ? List.of(lastOps.get(op.chat())) : heads,
        op.terms(),
        op.signed());
  }

  /// The newest messages of a dialog, newest first.
  public List<Message> dialog(Address one, Address other) {
    return messages(one, Ids.dmChat(one, other), other);
  }

  /// The newest messages of a group that `reader` sees, newest first.
  public List<Message> group(Address reader, Hash chat) {
    return messages(reader, chat, null);
  }

  private List<Message> messages(Address reader, Hash chat, Address peer) {
    MessageRange all = MessageRange.latest(500);
    return reads.answer(new Query.Messages(reader, chat, peer, all)).messages();
  }

  /// A live file as a reader finds it, or null.
  public LiveFile file(FileRef ref, Address reader) {
    return reads.answer(new Query.FileOf(ref, reader)).file();
  }

  public long bytesOf(Address author) {
    return reads.answer(new Query.StoredBy(author));
  }

  /// The first page of an inbox.
  public List<Conversation> inbox(Address user) {
    return reads.answer(new Query.Conversations(user, InboxFilter.ALL, 500, null)).conversations();
  }

  /// Addresses and roles of a group, as a member sees them.
  public Map<Address, Role> members(Address reader, Hash chat) {
    MembersPage page = reads.answer(new Query.Members(reader, chat, 500, null));
    Map<Address, Role> roles = new LinkedHashMap<>();
    page.members().forEach(member -> roles.put(member.address(), member.role()));
    return roles;
  }

  /// Changes a row behind the store's back.
  public void damage(Column column, byte[] key, byte[] value) {
    try {
      if (value == null) {
        database.rocks().delete(database.handle(column), key);
      } else {
        database.rocks().put(database.handle(column), key, value);
      }
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }

  /// Every row that says something of the records, in order: not when they came.
  public Map<String, String> dump() {
    Map<String, String> rows = new LinkedHashMap<>();
    for (Column column : EnumSet.complementOf(EnumSet.of(Column.ARRIVALS, Column.DIGESTS))) {
      try (RocksIterator iterator = database.scan(column)) {
        for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
          rows.put(column + " " + Bytes.of(iterator.key()), Bytes.of(iterator.value()).toHex());
        }
      }
    }
    return rows;
  }

  /// The roots of the Merkle trees.
  public List<Bytes> roots() {
    return Stream.of(Domain.values()).map(domain -> index.tree(domain).root().hash()).toList();
  }

  public List<String> verify() {
    List<String> problems = new ArrayList<>();
    Verifier.verify(database, _ -> true, (place, problem) -> problems.add(place + " " + problem));
    return problems;
  }

  @Override
  public void close() {
    // A test that fails during a restart closes twice, and RocksDB would crash the JVM.
    if (database.rocks().isOwningHandle()) {
      writes.close();
      database.close();
    }
  }
}
