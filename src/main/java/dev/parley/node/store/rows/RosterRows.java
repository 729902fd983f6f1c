package dev.parley.node.store.rows;

import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.Standing;
import dev.parley.node.bus.Submission;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.LimitedAdd;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.NetworkSettings;
import dev.parley.protocol.Role;
import dev.parley.protocol.Terms;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/** Reads the roster that the node obeys. A node that is not private has an empty one. */
public final class RosterRows {

  private static final byte[] VOIDINGS = "voidings".getBytes(StandardCharsets.US_ASCII);

  /** Whoever has a link for nodes can sign any number of adds with its key. */
  private static final int MAX_NODES_OF_AUTHOR = 256;

  /** Only a flood of links for nodes reaches this. */
  private static final int MAX_NODES = 2_048;

  /** About 4 500 usual purges. */
  private static final int MAX_PURGE_BYTES = 3_000_000;

  private final Database database;
  private final GroupRows groups;
  private final RetiredKeys retired;
  private final Hash id;

  public RosterRows(Database database) {
    this.database = database;
    this.groups = new GroupRows(database);
    this.retired = new RetiredKeys(database);
    this.id = database.options().network();
  }

  /** The network id, null if the node is not private. */
  public Hash id() {
    return id;
  }

  public RetiredKeys retired() {
    return retired;
  }

  public NetworkSettings settings() {
    NetworkSettings settings = NetworkSettings.DEFAULTS;
    Iterator<Terms> changes =
        all(GroupKeys.CONFIGURE, (key, value) -> new Terms(Bytes.of(value))).iterator();
    while (changes.hasNext()) {
      settings = settings.with(changes.next());
    }
    return settings;
  }

  /** The purges that count, oldest first. The oldest are left out if not all fit in memory. */
  public List<MemberOp> purges() {
    Deque<MemberOp> newest = new ArrayDeque<>();
    Iterator<Hash> ids = all(GroupKeys.PURGE, (key, none) -> GroupKeys.opOf(key)).iterator();
    for (long bytes = 0; ids.hasNext(); ) {
      newest.add(groups.op(id, ids.next()));
      bytes += Submission.bytesOf(newest.getLast());
      while (bytes > MAX_PURGE_BYTES) {
        bytes -= Submission.bytesOf(newest.remove());
      }
    }
    return List.copyOf(newest);
  }

  /** A number that grows whenever a key may have lost its last add that counts. */
  public long voidings() {
    byte[] stored = database.metadata(VOIDINGS);
    return stored == null ? 0 : Keys.longAt(stored, 0);
  }

  /** Call it on the writer's thread, before such a change is written. */
  public void countVoiding() throws RocksDBException {
    database.metadata(VOIDINGS, ByteBuffer.allocate(Long.BYTES).putLong(voidings() + 1).array());
  }

  /** The nodes, each once. */
  public List<RosterSummary.Node> nodes() {
    Map<Address, RosterSummary.Node> nodes = new LinkedHashMap<>();
    Map<Address, Integer> byAuthor = new HashMap<>();
    all(
            GroupKeys.NODE,
            (key, none) -> groups.limited(id, GroupKeys.addressOf(key), GroupKeys.opOf(key)))
        .filter(add -> add != null && !nodes.containsKey(add.key()))
        .filter(add -> byAuthor.merge(add.author(), 1, Integer::sum) <= MAX_NODES_OF_AUTHOR)
        .limit(MAX_NODES)
        .forEach(add -> nodes.put(add.key(), new RosterSummary.Node(add.key(), add.id())));
    return List.copyOf(nodes.values());
  }

  /** All keys that are no strangers, each once. They are read lazily. */
  public Stream<Address> keys() {
    if (id == null) {
      return Stream.empty();
    }
    Stream<Address> people = groups.users(id);
    // The adds of a key follow each other.
    AtomicReference<Address> previous = new AtomicReference<>();
    Stream<Address> others =
        groups
            .allLimited(id, null)
            .map(LimitedAdd::key)
            .filter(key -> !key.equals(previous.getAndSet(key)))
            .filter(key -> groups.member(id, key) == MemberRow.STRANGER);
    return Stream.concat(people, others);
  }

  public Standing standing(Address key) {
    if (id == null) {
      return Standing.STRANGER;
    }
    Role role = groups.role(id, key);
    if (role != null && !retired.isLockedOut(key)) {
      return role == Role.ADMIN ? Standing.ADMIN : Standing.MEMBER;
    }
    if (!groups.hasAdd(id, key)) {
      return Standing.STRANGER;
    }
    return groups.ids(GroupKeys.of(id, GroupKeys.NODE, key)).findAny().isPresent()
        ? Standing.NODE
        : Standing.FORMER;
  }

  /** Whether a key has the standing of a former member, but has never been a person. */
  public boolean isFormerLinkOrNode(Address key) {
    return standing(key) == Standing.FORMER && groups.member(id, key).equals(MemberRow.STRANGER);
  }

  private <T> Stream<T> all(byte form, BiFunction<byte[], byte[], T> read) {
    return id == null ? Stream.empty() : groups.scan(GroupKeys.prefix(id, form), read);
  }
}
