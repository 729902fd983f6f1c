package dev.parley.node.store.read;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Compare;
import dev.parley.node.bus.Conditions;
import dev.parley.node.bus.GroupOpsPage;
import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.OptionalReply;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.QueryHandlers;
import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.group.Invitations;
import dev.parley.node.store.group.ListedGroups;
import dev.parley.node.store.group.RosterHistory;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.inbox.InboxReads;
import dev.parley.node.store.inbox.NotificationReads;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.purge.UnusedGroups;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.NodeIdCache;
import dev.parley.node.store.rows.ReadPositions;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.RecordCounts;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Handles queries to the store. Blocks on disk I/O.
public final class StoreReads {

  /// The limit on the terms in a page of ops, which group pictures can make large.
  private static final int MAX_TERMS_BYTES_PER_PAGE = 512 * 1024;

  /// The maximum number of former members to skip for a page, which limits the work of a read.
  static final int MAX_FORMER_MEMBERS = 2_000;

  /// The highest admin rank that is reported, since ranking all admins would make a page expensive.
  static final int MAX_RANK = 1_000;

  final QueryHandlers handlers = new QueryHandlers();

  private final Database database;
  private final RecordCounts counts;
  private final AtomicInteger queued;
  private final StoreHealth health;
  private final PurgeFilter purged;
  private final GroupRows groups;
  private final RosterTracker roster;
  private final RosterRows rosterRows;
  private final Invitations invitations;
  private final ListedGroups listedGroups;
  private final ReadPositions positions;
  private final MessageReads messages;
  private final FileReads files;
  private final InboxReads inbox;
  private final StorageReads storage;
  private final NotificationReads notifications;
  private final ConditionReads conditions;
  private final RecoveryReads recovery;
  private final OpCursors opCursors;
  private final LongSupplier confirmedMs;

  public StoreReads(
      Database database,
      RecordCounts counts,
      RecentMessagesCache recentMessages,
      AtomicInteger queued,
      StoreHealth health,
      RosterTracker roster,
      LongSupplier nowMs,
      LongSupplier confirmedMs,
      PurgeFilter purged) {
    this.confirmedMs = confirmedMs;
    this.purged = purged;
    this.database = database;
    this.counts = counts;
    this.queued = queued;
    this.health = health;
    groups = new GroupRows(database, purged::coversChat);
    this.roster = roster;
    rosterRows = new RosterRows(database);
    invitations = new Invitations(groups, roster, nowMs);
    listedGroups = new ListedGroups(database, purged::coversChat);
    storage = new StorageReads(database, listedGroups);
    positions = new ReadPositions(database);
    NodeIdCache origins = new NodeIdCache();
    messages = new MessageReads(database, groups, origins);
    opCursors = new OpCursors(database);
    conditions = new ConditionReads(database, roster, opCursors, purged, this::identity);
    recovery = new RecoveryReads(database, roster, this::identity);
    files = new FileReads(database, purged);
    inbox = new InboxReads(database, groups, origins, recentMessages);
    notifications = new NotificationReads(database, groups, origins, recentMessages);
    addChatHandlers();
    addNetworkHandlers();
    addStorageHandlers();
  }

  public <R> R answer(Query<R> query) {
    return handlers.answer(query);
  }

  private void addChatHandlers() {
    handlers.on(Query.Messages.class, query -> withoutPurged(messages.page(query)));
    handlers.on(Query.Conversations.class, inbox::page);
    handlers.on(
        Query.ShouldNotify.class,
        query -> notifications.noticesOf(query.user(), query.notifications()));
    handlers.on(Query.Members.class, this::members);
    handlers.on(Query.GroupOps.class, this::ops);
    handlers.on(Query.Ancestors.class, this::ancestors);
    handlers.on(Query.KindOf.class, this::kindOf);
    handlers.on(Query.IdentityOf.class, query -> new OptionalReply.Profile(identity(query.user())));
    handlers.on(Query.FileOf.class, query -> new OptionalReply.File(files.file(query)));
    handlers.on(Query.MissingRecords.class, this::missing);
    handlers.on(Query.MissingWrites.class, this::missingWrites);
    handlers.on(Conditions.Check.class, conditions::check);
    handlers.on(
        Compare.class, query -> new CompareReads(database, opCursors, purged).answer(query));
  }

  private void addNetworkHandlers() {
    handlers.on(Query.Invitations.class, invitations::page);
    handlers.on(Query.InvitationOf.class, invitations::offer);
    handlers.on(Query.ListedGroups.class, listedGroups::page);
    handlers.on(Query.ListedGroupOf.class, listedGroups::one);
    handlers.on(Query.MaintenanceOf.class, listedGroups::maintenance);
    handlers.on(Query.CurrentRoster.class, _ -> roster.current());
    handlers.on(
        Query.RosterStatusesOf.class,
        query -> new RosterStatus.Page(query.keys().stream().map(rosterRows::statusOf).toList()));
    handlers.on(Query.IsFormerPerson.class, query -> isFormerPerson(query.key()));
    handlers.on(Query.HasIdentitySuffix.class, this::hasIdentitySuffix);
    new RosterHistory(database).addTo(handlers);
  }

  private void addStorageHandlers() {
    handlers.on(
        Query.NewestMessage.class, _ -> Keys.newest(database, Domain.MESSAGES, Long.MAX_VALUE));
    handlers.on(Query.LiveFiles.class, files::page);
    handlers.on(Query.ConfirmedTime.class, _ -> confirmedMs.getAsLong());
    handlers.on(Query.StoredBy.class, query -> storage.storedBy(query.user()));
    handlers.on(Query.LargestAuthors.class, storage::largest);
    handlers.on(Query.UnusedGroups.class, query -> new UnusedGroups(database, purged).page(query));
    handlers.on(Query.Arrivals.class, query -> new ArrivalReads(database, purged).page(query));
    handlers.on(Query.Condition.class, _ -> health.condition(database.damage().check()));
    handlers.on(Query.Recovery.class, _ -> new RecoveryState(health.saved(), recovery.roster()));
    handlers.on(Query.Stats.class, _ -> stats());
  }

  private OptionalReply.Kind kindOf(Query.KindOf query) {
    Group group = groups.group(query.chat());
    return new OptionalReply.Kind(group == null ? null : group.kind());
  }

  private boolean isFormerPerson(Address key) {
    return rosterRows.statusOf(key) == RosterStatus.FORMER && !rosterRows.isFormerLinkOrNode(key);
  }

  private Query.MissingWrites missingWrites(Query.MissingWrites query) {
    Address user = query.user();
    return new Query.MissingWrites(
        user, query.writes().stream().filter(write -> !has(user, write)).toList());
  }

  /// Whether a user's write is visible. Another user's record is reported as missing, to prevent
  /// probing.
  private boolean has(Address user, Query.Write write) {
    RecordReader reader = new RecordReader(database, write.domain(), Integer.MAX_VALUE, purged);
    reader.add(write.key());
    return reader.toAnswer().records().stream()
        .map(encoded -> RecordCodec.decode(write.domain(), encoded))
        .anyMatch(stored ->
            stored instanceof MemberOp op
                ? groups.opPosition(op.chat(), op.key()) != null
                : stored.author().equals(user)
                    && Query.Write.of(stored).version() >= write.version());
  }

  private Query.MissingRecords missing(Query.MissingRecords asked) {
    Address user = asked.user();
    List<FileRef> refs = asked.files().stream().map(id -> new FileRef(user, id)).toList();
    return new Query.MissingRecords(
        user,
        asked.messages().stream().filter(id -> !isConfirmedTo(user, id)).toList(),
        asked.ops().stream()
            .filter(id -> database.get(Column.SEEN_MEMBER, id.view()) == null)
            .toList(),
        refs.stream().filter(files::lacksRecord).map(FileRef::id).toList(),
        refs.stream()
            .map(ref -> files.file(new Query.FileOf(ref, user)))
            .filter(Objects::nonNull)
            .toList());
  }

  /// Whether a message is stored, and the user is its author or an admin of its group.
  private boolean isConfirmedTo(Address user, Hash id) {
    byte[] seen = database.get(Column.SEEN_MSG, id.view());
    if (seen == null) {
      return false;
    }
    IndexEntry entry = IndexEntry.of(seen);
    return entry.author().equals(user)
        || groups.role(MessageKeys.chatOf(entry.keyPrefix()), user) == Role.ADMIN;
  }

  private MessagesPage withoutPurged(MessagesPage page) {
    if (!purged.isHiding()) {
      return page;
    }
    List<Message> shown = page.messages().stream().filter(one -> !purged.hides(one)).toList();
    return new MessagesPage(shown, page.next(), page.peerRead());
  }

  public @Nullable Identity identity(Address user) {
    byte[] encoded = database.get(Column.IDENTITY, user.view());
    if (encoded == null) {
      return null;
    }
    Identity identity = (Identity) RecordCodec.decode(Domain.IDENTITY, encoded);
    return purged.hides(identity) ? null : identity;
  }

  private boolean hasIdentitySuffix(Query.HasIdentitySuffix asked) {
    return rosterRows
        .keys()
        .limit(asked.maxKeys())
        .filter(key -> !key.equals(asked.except()))
        .anyMatch(key ->
            endsWith(identity(key), asked.suffix().view()) && rosterRows.statusOf(key).isPerson());
  }

  private static boolean endsWith(@Nullable Identity identity, byte[] suffix) {
    if (identity == null) {
      return false;
    }
    byte[] blob = identity.blob().view();
    int from = blob.length - suffix.length;
    return from >= 0 && Arrays.equals(blob, from, blob.length, suffix, 0, suffix.length);
  }

  public StoreStats stats() {
    List<Long> records = Stream.of(Domain.values()).map(domain -> counts.of(domain)).toList();
    long memory = database.cacheUsage() + database.property("rocksdb.estimate-table-readers-mem");
    return new StoreStats(
        records,
        database.diskBytes(),
        health.purgedBytes(),
        memory,
        queued.get(),
        health.isWritable(),
        health.warnings().with(database.damage()));
  }

  private MembersPage members(Query.Members asked) {
    Hash chat = asked.chat();
    GroupRow group = groups.requireMember(chat, asked.reader());
    Map<Address, MemberRow> page = new LinkedHashMap<>();
    byte[] prefix = GroupKeys.prefix(chat, GroupKeys.MEMBER);
    Address last = null;
    int former = 0;
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seek(asked.after() == null ? prefix : GroupKeys.member(chat, asked.after()));
      for (; rows.isValid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
        Address user = GroupKeys.userOf(rows.key());
        if (user.equals(asked.after())) {
          continue;
        }
        if (page.size() == asked.limit() || former == MAX_FORMER_MEMBERS) {
          return page(chat, group, page, last);
        }
        last = user;
        byte[] value = rows.value();
        if (MemberRow.isMember(value)
            && (!chat.equals(rosterRows.id()) || rosterRows.statusOf(user).isPerson())) {
          page.put(user, MemberRow.decode(value));
        } else {
          former++;
        }
      }
    }
    return page(chat, group, page, null);
  }

  private MembersPage page(
      Hash chat, GroupRow group, Map<Address, MemberRow> rows, @Nullable Address next) {
    Map<Address, Integer> ranks = ranks(chat, rows);
    Iterator<ReadPosition> reads =
        positions
            .at(rows.keySet().stream().map(user -> Keys.readMark(user, chat)).toList())
            .iterator();
    List<MembersPage.Member> members = new ArrayList<>(rows.size());
    rows.forEach((user, row) ->
        members.add(
            new MembersPage.Member(
                user,
                requireNonNull(row.role()),
                row.since(),
                row.by(),
                invitations.creatorOfLink(chat, row),
                ranks.getOrDefault(user, 0),
                reads.next())));
    return new MembersPage(
        group.group().kind(), group.group().title(), group.heads(), members, next);
  }

  /// The ranks of the admins among `members`: 1 for the most senior one of the group.
  private Map<Address, Integer> ranks(Hash chat, Map<Address, MemberRow> members) {
    long admins = members.values().stream().filter(MemberRow::isAdmin).count();
    Map<Address, Integer> ranks = new HashMap<>();
    byte[] prefix = GroupKeys.prefix(chat, GroupKeys.ADMIN);
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seek(prefix);
      for (int rank = 1; rank <= MAX_RANK && ranks.size() < admins; rank++, rows.next()) {
        if (!rows.isValid() || !Keys.startsWith(rows.key(), prefix)) {
          break;
        }
        Address admin = Address.of(rows.value());
        if (members.containsKey(admin)) {
          ranks.put(admin, rank);
        }
      }
    }
    return ranks;
  }

  private GroupOpsPage ops(Query.GroupOps asked) {
    Hash chat = asked.chat();
    GroupRow group = groups.requireMember(chat, asked.reader());
    List<MemberOp> page = new ArrayList<>();
    byte[] prefix = GroupKeys.prefix(chat, GroupKeys.LISTED);
    long last = opCursors.numberOf(asked.after());
    int termsBytes = 0;
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seek(GroupKeys.listed(chat, last + 1));
      for (; rows.isValid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
        if (page.size() == asked.limit() || termsBytes >= MAX_TERMS_BYTES_PER_PAGE) {
          return new GroupOpsPage(group.heads(), page, opCursors.after(last, asked.after()), true);
        }
        MemberOp op = groups.op(chat, Hash.of(rows.value()));
        if (op == null) {
          // A purge may have erased the group since the iterator was opened.
          groups.requireMember(chat, asked.reader());
          throw new MalformedException("listed", "leads to no op");
        }
        page.add(op);
        termsBytes += op.contentBytes();
        last = GroupKeys.numberOf(rows.key());
      }
    }
    return new GroupOpsPage(group.heads(), page, opCursors.atEnd(chat, last, asked.after()), false);
  }

  private GroupOpsPage ancestors(Query.Ancestors asked) {
    Hash chat = asked.chat();
    GroupRow group = groups.requireMember(chat, asked.reader());
    List<MemberOp> page = new ArrayList<>();
    Set<Hash> reached = new LinkedHashSet<>(asked.ids());
    Deque<Hash> queue = new ArrayDeque<>(reached);
    int termsBytes = 0;
    while (!queue.isEmpty()
        && page.size() < asked.limit()
        && termsBytes < MAX_TERMS_BYTES_PER_PAGE) {
      Hash id = queue.remove();
      MemberOp op = groups.opPosition(chat, id) == null ? null : groups.op(chat, id);
      if (op != null) {
        page.add(op);
        termsBytes += op.contentBytes();
        op.prev().stream().filter(reached::add).forEach(queue::add);
      }
    }
    return new GroupOpsPage(group.heads(), page, opCursors.after(0, null), false);
  }
}
