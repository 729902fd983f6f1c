package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.base.async.AsyncLoop;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.node.sync.wire.UnknownDomain;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The initiator's side of version 1: descends the hash trees to the buckets that differ, and
 * compares their items. It takes a few kilobytes for each difference, and an attacker can forge its
 * leaves, so it is used only with peers that do not support version 2.
 */
final class TreeSync implements DomainSync {

  private static final int HASH = 32;
  private static final int CHILDREN = 256;

  /**
   * The maximum number of Merkle buckets per request. With a million records, each has about 16
   * items.
   */
  private static final int MAX_BUCKETS = 2_048;

  /** The maximum number of keys per request, whose records amount to a few megabytes. */
  private static final int MAX_KEYS = 8_192;

  private final Replica replica;
  private final SyncChannel channel;
  private final Domain domain;
  private final SessionStats stats;
  private long cutoffMs;

  /** The buckets that differ and were not compared yet, and how many of them to ask for at once. */
  private List<Integer> buckets = List.of();

  private int step = MAX_BUCKETS;

  TreeSync(Replica replica, SyncChannel channel, Domain domain, SessionStats.Listener listener) {
    this.replica = replica;
    this.channel = channel;
    this.domain = domain;
    this.stats = new SessionStats(domain, channel, listener);
  }

  @Override
  public SyncReport report() {
    return stats.report();
  }

  @Override
  public Future<SyncReport> run() {
    return channel
        .ask(new SyncRequest.Roots())
        .compose(
            theirs -> replica.ask(new SyncQuery.Roots()).compose(own -> compareRoots(own, theirs)))
        .compose(done -> stats.result());
  }

  private Future<Void> compareRoots(SyncResponse.Roots own, SyncResponse.Roots theirs) {
    cutoffMs =
        domain == Domain.MESSAGES
            ? Math.max(own.cutoffMs(), theirs.cutoffMs())
            : replica.cutoffMs(domain);
    int index = domain.ordinal();
    if (index >= theirs.roots().size()) {
      return Future.failedFuture(new UnknownDomain());
    }
    if (own.roots().get(index).equals(theirs.roots().get(index))) {
      stats.equal(true);
      return Future.succeededFuture();
    }
    return compareLevel1()
        .compose(this::compareLeaves)
        .compose(
            differing -> {
              buckets = differing;
              return AsyncLoop.whileTrue(
                  () -> !buckets.isEmpty() && !stats.isOverdue(), this::compareBuckets);
            })
        .onSuccess(
            done -> {
              if (!buckets.isEmpty()) {
                stats.unfinished();
              }
            });
  }

  private Future<List<Integer>> compareLevel1() {
    return channel
        .ask(new SyncRequest.Level1(domain))
        .compose(
            theirs ->
                replica
                    .ask(new SyncQuery.Level1(domain))
                    .map(own -> differing(own, theirs, CHILDREN)));
  }

  /** Returns the numbers of the buckets that differ below some inner nodes. */
  private Future<List<Integer>> compareLeaves(List<Integer> parents) {
    byte[] numbers = new byte[parents.size()];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = (byte) (int) parents.get(i);
    }
    Bytes asked = Bytes.of(numbers);
    return channel
        .ask(new SyncRequest.Leaves(domain, asked))
        .compose(
            theirs ->
                replica
                    .ask(new SyncQuery.Leaves(domain, asked))
                    .map(own -> differing(own, theirs, numbers.length * CHILDREN)))
        .map(
            leaves ->
                leaves.stream()
                    .map(i -> parents.get(i / CHILDREN) * CHILDREN + i % CHILDREN)
                    .toList());
  }

  /** Returns the indices of the hashes that differ. */
  private static List<Integer> differing(
      SyncResponse.Hashes own, SyncResponse.Hashes theirs, int count) {
    byte[] one = own.hashes();
    byte[] other = theirs.hashes();
    if (other.length != count * HASH) {
      throw new MalformedException("hashes", "are not as many as were asked for");
    }
    List<Integer> differing = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int from = HASH * i;
      if (!Arrays.equals(one, from, from + HASH, other, from, from + HASH)) {
        differing.add(i);
      }
    }
    return differing;
  }

  /** Compares some buckets and exchanges their records, so that memory does not grow with them. */
  private Future<Void> compareBuckets() {
    List<Integer> some = buckets.subList(0, Math.min(buckets.size(), step));
    return channel
        .ask(new SyncRequest.Items(domain, some))
        .compose(
            theirs ->
                replica
                    .ask(new SyncQuery.Items(domain, some, cutoffMs))
                    .compose(own -> compareItems(some, own, theirs)));
  }

  private Future<Void> compareItems(
      List<Integer> some, SyncResponse.Items own, SyncResponse.Items theirs) {
    if (theirs.more() || own.more()) {
      if (some.size() > 1) {
        step = some.size() / 2;
        return Future.succeededFuture();
      }
      stats.failed(
          new Libp2pException(Reason.LIMIT, "a bucket has more items than sync 1.0.0 can list"));
    }
    buckets = buckets.subList(some.size(), buckets.size());
    Set<Integer> asked = new HashSet<>(some);
    Set<Bytes> surplus = new LinkedHashSet<>();
    Set<Bytes> missing = new LinkedHashSet<>();
    own.items().forEach(item -> surplus.add(Bytes.of(item)));
    for (byte[] item : theirs.items()) {
      if (!asked.contains((item[0] & 0xff) << 8 | item[1] & 0xff)) {
        throw new MalformedException("items", "are of other buckets than were asked for");
      }
      Bytes there = Bytes.of(item);
      if (!surplus.remove(there)) {
        missing.add(there);
      }
    }
    stats.differs(missing.size(), surplus.size());
    Deque<Hash> toFetch = keys(missing);
    Deque<Hash> toPush = keys(surplus);
    return AsyncLoop.whileTrue(() -> !toFetch.isEmpty(), () -> fetch(toFetch))
        .compose(done -> AsyncLoop.whileTrue(() -> !toPush.isEmpty(), () -> push(toPush)));
  }

  private static Deque<Hash> keys(Set<Bytes> items) {
    Deque<Hash> keys = new ArrayDeque<>();
    items.forEach(item -> keys.add(Hash.of(Arrays.copyOf(item.view(), Hash.LENGTH))));
    return keys;
  }

  /** Fetches the records of the first keys, and removes these keys. */
  private Future<Void> fetch(Deque<Hash> keys) {
    List<Hash> some = keys.stream().limit(MAX_KEYS).toList();
    return channel
        .ask(new SyncRequest.Records(domain, some))
        .compose(
            answer -> {
              if (answer.records().size() > some.size()) {
                throw new MalformedException("records", "are more than were asked for");
              }
              SyncContext.requireSize(answer.records());
              removeAnswered(keys, some, answer);
              return ChunkedStore.store(replica, domain, answer.records(), stats::fetched);
            })
        .mapEmpty();
  }

  /** Pushes the records of the first keys, and removes these keys. */
  private Future<Void> push(Deque<Hash> keys) {
    List<Hash> some = keys.stream().limit(MAX_KEYS).toList();
    return replica
        .ask(new SyncQuery.ByKey(domain, some, PushPhase.MAX_BYTES))
        .compose(
            found -> {
              removeAnswered(keys, some, found);
              return channel.ask(new SyncRequest.Push(domain, found.records()));
            })
        .onSuccess(answer -> stats.pushed(answer.stored()))
        .mapEmpty();
  }

  /**
   * Dequeues the keys that a response covers. Records arrive in key order, and an empty response
   * covers all requested keys.
   */
  private static void removeAnswered(
      Deque<Hash> keys, List<Hash> some, SyncResponse.Records answer) {
    boolean cut = answer.more() && !answer.records().isEmpty();
    for (int done = cut ? answer.records().size() : some.size(); done > 0; done--) {
      keys.remove();
    }
  }
}
