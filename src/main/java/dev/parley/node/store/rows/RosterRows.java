package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.Submission;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Reads the roster that the node obeys. A node that is not private has an empty one.
public final class RosterRows {

  private static final byte[] INVALIDATIONS = "voidings".getBytes(StandardCharsets.US_ASCII);

  /// The maximum number of nodes per author, since the holder of a node link can sign any number of
  /// adds.
  private static final int MAX_NODES_OF_AUTHOR = 256;

  /// The maximum number of nodes, which only a flood of node links reaches.
  public static final int MAX_NODES = 2_048;

  /// The memory limit for loaded purges: about 4 500 typical ones.
  private static final int MAX_PURGE_BYTES = 3_000_000;

  /// How many of the newest account deletions are obeyed. They have their own limit, so that they
  /// displace no purge.
  public static final int MAX_DELETIONS = 2_000;

  /// How many people may wait for approval. Joins at two nodes at once can make it more.
  public static final int MAX_WAITING = 20;

  private final Database database;
  private final GroupRows groups;
  private final RetiredKeys retired;
  private final @Nullable Hash id;

  public RosterRows(Database database) {
    this.database = database;
    this.groups = new GroupRows(database);
    this.retired = new RetiredKeys(database);
    this.id = database.options().network();
  }

  /// The network id, null if the node is not private.
  public @Nullable Hash id() {
    return id;
  }

  public RetiredKeys retired() {
    return retired;
  }

  public NetworkSettings settings() {
    NetworkSettings settings = NetworkSettings.DEFAULTS;
    Iterator<Terms> changes =
        all(GroupKeys.CONFIGURE, (_, value) -> new Terms(Bytes.of(value))).iterator();
    while (changes.hasNext()) {
      settings = settings.with(changes.next());
    }
    return settings;
  }

  /// Returns the listed groups that all members join automatically.
  public List<Hash> groupsForEveryone() {
    return all(GroupKeys.CONFIGURE, (_, value) -> new Terms(Bytes.of(value)))
        .filter(terms -> terms.mentions(Term.EVERYONE))
        .reduce((_, younger) -> younger)
        .map(terms -> terms.ids(Term.EVERYONE))
        .orElse(List.of());
  }

  /// Whether those who join by this add of a link wait for approval.
  public boolean needsApproval(Hash link) {
    return groups.needsApproval(rosterId(), link);
  }

  /// Whether a key has joined only by links that require approval, even if it has left since.
  public boolean lacksApproval(Address key) {
    Membership its = groups.member(rosterId(), key).membership();
    return its != null
        && !its.grants().isEmpty()
        && its.grants().stream().allMatch(this::isRequest);
  }

  /// Whether the add with this HLC timestamp was the first to admit a key that has asked to join.
  public boolean wasApprovedAt(Address key, long hlc) {
    Membership its = groups.member(rosterId(), key).membership();
    return its != null
        && its.grants().stream().anyMatch(this::isRequest)
        && its.grants().stream()
            .filter(grant -> !isRequest(grant))
            .mapToLong(Grant::from)
            .min()
            .equals(OptionalLong.of(hlc));
  }

  private boolean isRequest(Grant grant) {
    LimitedAdd link = groups.linkOf(rosterId(), grant);
    return link != null && needsApproval(link.id());
  }

  /// Whether no admin has decided on a key's request to join.
  public boolean hasOpenRequest(Address key) {
    return groups.role(rosterId(), key) != null && lacksApproval(key) && !retired.isLockedOut(key);
  }

  /// Lazily streams everybody who has ever joined by a link with approval, with duplicates.
  public Stream<Address> applicants() {
    return all(GroupKeys.APPROVAL, (key, _) -> GroupKeys.opOf(key)).toList().stream()
        .flatMap(link -> groups.addedBy(rosterId(), link))
        .map(Map.Entry::getValue);
  }

  /// The authorized purges that are not cancelled, oldest first. The oldest are left out if not all
  /// fit in memory.
  public List<MemberOp> purges() {
    Deque<MemberOp> newest = new ArrayDeque<>();
    Iterator<MemberOp> ops = ops(GroupKeys.PURGE).iterator();
    boolean hasCancellation = false;
    for (long bytes = 0; ops.hasNext(); ) {
      newest.add(ops.next());
      hasCancellation |= newest.getLast().terms().mentions(Term.CANCELS);
      bytes += Submission.bytesOf(newest.getLast());
      while (bytes > MAX_PURGE_BYTES) {
        bytes -= Submission.bytesOf(newest.remove());
      }
    }
    return hasCancellation ? withoutCancelled(newest) : List.copyOf(newest);
  }

  /// Returns the keys of deleted accounts, each with the last signed time that is covered.
  public Map<Address, Long> deletedAccounts() {
    List<MemberOp> leaves =
        ops(GroupKeys.DELETION)
            .limit(MAX_DELETIONS)
            .filter(leave -> !retired.contains(leave.author()))
            .toList();
    if (leaves.isEmpty()) {
      return Map.of();
    }
    Map<Address, List<Address>> earlier = retired.people().earlierKeys();
    Map<Address, Long> deleted = new HashMap<>();
    for (MemberOp leave : withoutCancelled(leaves)) {
      long until = leave.signed().originTs() + Limits.DELETION_MARGIN_MS;
      deleted.merge(leave.author(), until, Math::max);
      earlier
          .getOrDefault(leave.author(), List.of())
          .forEach(key -> deleted.merge(key, until, Math::max));
    }
    return deleted;
  }

  /// Applies all cancellations, including those in purges that are cancelled or too old to obey.
  private List<MemberOp> withoutCancelled(Collection<MemberOp> ops) {
    Map<Hash, MemberOp> byId = new LinkedHashMap<>();
    ops.forEach(op -> byId.put(op.key(), op));
    ops(GroupKeys.PURGE).forEach(purge -> purge.terms().ids(Term.CANCELS).forEach(byId::remove));
    return List.copyOf(byId.values());
  }

  private Stream<MemberOp> ops(byte form) {
    return all(form, (key, _) -> GroupKeys.opOf(key))
        .map(op -> requireNonNull(groups.op(rosterId(), op)));
  }

  /// A number that grows whenever a key may have lost its last authorized add.
  public long invalidations() {
    byte[] stored = database.metadata(INVALIDATIONS);
    return stored == null ? 0 : Keys.longAt(stored, 0);
  }

  /// Increments the counter of invalidated adds. Call it on the writer's thread, before the change
  /// is written.
  public void countInvalidation() throws RocksDBException {
    database.metadata(
        INVALIDATIONS, ByteBuffer.allocate(Long.BYTES).putLong(invalidations() + 1).array());
  }

  /// Returns the roster's nodes, without duplicates.
  public List<RosterSummary.Node> nodes() {
    Map<Address, RosterSummary.Node> nodes = new LinkedHashMap<>();
    Map<Address, Integer> byAuthor = new HashMap<>();
    all(
            GroupKeys.NODE,
            (key, _) -> groups.limited(rosterId(), GroupKeys.addressOf(key), GroupKeys.opOf(key)))
        .filter(add -> add != null && !nodes.containsKey(add.key()))
        .filter(add -> byAuthor.merge(add.author(), 1, Integer::sum) <= MAX_NODES_OF_AUTHOR)
        .limit(MAX_NODES)
        .forEach(add -> nodes.put(add.key(), new RosterSummary.Node(add.key(), add.id())));
    return List.copyOf(nodes.values());
  }

  /// The keys that are or were nodes.
  public Stream<Address> currentAndFormerNodes() {
    return all(GroupKeys.LIMITED, LimitedRow::decode)
        .filter(add -> add.role() == Role.NODE)
        .map(LimitedAdd::key)
        .distinct();
  }

  public boolean isOrWasNode(Address key) {
    return id != null && groups.limited(id, key).anyMatch(add -> add.role() == Role.NODE);
  }

  /// Lazily streams the distinct keys that have an authorized add in the roster.
  public Stream<Address> keys() {
    if (id == null) {
      return Stream.empty();
    }
    Stream<Address> people = groups.users(id);
    // A key's adds are adjacent, so comparing with the previous key removes duplicates.
    AtomicReference<Address> previous = new AtomicReference<>();
    Stream<Address> others =
        groups
            .allLimited(id, null)
            .map(LimitedAdd::key)
            .filter(key -> !key.equals(previous.getAndSet(key)))
            .filter(key -> groups.member(id, key) == MemberRow.STRANGER);
    return Stream.concat(people, others);
  }

  public RosterStatus statusOf(Address key) {
    if (id == null) {
      return RosterStatus.STRANGER;
    }
    Role role = groups.role(id, key);
    if (role != null && !retired.isLockedOut(key)) {
      if (role == Role.ADMIN) {
        return RosterStatus.ADMIN;
      }
      if (!lacksApproval(key)) {
        return RosterStatus.MEMBER;
      }
      // The key of a link with approval is public, so anybody can sign a join for a node's address.
      return isNode(key) ? RosterStatus.NODE : RosterStatus.WAITING;
    }
    if (!groups.hasAdd(id, key)) {
      return RosterStatus.STRANGER;
    }
    return isNode(key) ? RosterStatus.NODE : RosterStatus.FORMER;
  }

  /// Whether a key is a node now, even if a replicated op has also made it a person.
  public boolean isNode(Address key) {
    return id != null && groups.ids(GroupKeys.of(id, GroupKeys.NODE, key)).findAny().isPresent();
  }

  /// Whether an add would give a second role to the key of a person, a link or a node.
  public boolean isSecondRole(Address key, Role role) {
    boolean hadRole =
        role.isLimited()
            ? groups.limited(rosterId(), key).anyMatch(add -> add.role() == role)
            : !groups.member(rosterId(), key).equals(MemberRow.STRANGER);
    return !hadRole && groups.hasAdd(rosterId(), key);
  }

  /// Whether a key has the roster status of a former member, but has never been a person.
  public boolean isFormerLinkOrNode(Address key) {
    return statusOf(key) == RosterStatus.FORMER
        && groups.member(rosterId(), key).equals(MemberRow.STRANGER);
  }

  private <T> Stream<T> all(byte form, BiFunction<byte[], byte[], T> read) {
    return id == null ? Stream.empty() : groups.scan(GroupKeys.prefix(id, form), read);
  }

  private Hash rosterId() {
    return requireNonNull(id, "the node is not private");
  }
}
