package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.replica.Replica;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The asking side of version 1: descends the hash trees to the buckets that differ, and compares
 * their items. It takes a few kilobytes for each difference, and an attacker can forge its leaves,
 * so it is used only with peers that do not support version 2.
 */
final class TreeSync {

  private static final int HASH = 32;
  private static final int CHILDREN = 256;

  /** Buckets of one request; with a million records, each has 16 items. */
  private static final int MAX_BUCKETS = 2_048;

  /** Keys of one request; their records are a few megabytes. */
  private static final int MAX_KEYS = 8_192;

  /** The most differences in one session; the next session finds the others. */
  private static final int MAX_DIFFERENCES = 1 << 20;

  private final Replica replica;
  private final SyncChannel channel;
  private final Domain domain;
  private final SessionStats stats;
  private final Set<Bytes> surplus = new LinkedHashSet<>();
  private final Set<Bytes> missing = new LinkedHashSet<>();
  private long cutoffMs;

  TreeSync(Replica replica, SyncChannel channel, Domain domain, SessionStats.Listener listener) {
    this.replica = replica;
    this.channel = channel;
    this.domain = domain;
    this.stats = new SessionStats(domain, channel, listener);
  }

  /** The result so far, also after a failure. */
  SyncReport report() {
    return stats.report();
  }

  Future<SyncReport> run() {
    return channel
        .ask(new SyncRequest.Roots())
        .compose(
            theirs -> replica.ask(new SyncQuery.Roots()).compose(own -> compareRoots(own, theirs)))
        .map(done -> stats.report());
  }

  private Future<Void> compareRoots(SyncAnswer.Roots own, SyncAnswer.Roots theirs) {
    cutoffMs = Math.max(own.cutoffMs(), theirs.cutoffMs());
    int index = domain.ordinal();
    if (own.roots().get(index).equals(theirs.roots().get(index))) {
      stats.equal();
      return Future.succeededFuture();
    }
    return compareLevel1()
        .compose(this::compareLeaves)
        .compose(buckets -> compareItems(buckets, 0, MAX_BUCKETS))
        .compose(done -> exchange());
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
      SyncAnswer.Hashes own, SyncAnswer.Hashes theirs, int count) {
    byte[] one = own.hashes();
    byte[] other = theirs.hashes();
    if (other.length != count * HASH) {
      throw new Malformed("hashes", "are not as many as were asked for");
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

  /** Compares the items of the buckets, {@code step} buckets at a time. */
  private Future<Void> compareItems(List<Integer> buckets, int from, int step) {
    if (from >= buckets.size() || missing.size() + surplus.size() > MAX_DIFFERENCES) {
      return Future.succeededFuture();
    }
    int to = Math.min(buckets.size(), from + step);
    List<Integer> some = buckets.subList(from, to);
    return channel
        .ask(new SyncRequest.Items(domain, some))
        .compose(
            theirs ->
                replica
                    .ask(new SyncQuery.Items(domain, some, cutoffMs))
                    .compose(
                        own -> {
                          if ((theirs.more() || own.more()) && step > 1) {
                            return compareItems(buckets, from, step / 2);
                          }
                          addDifferences(some, own.items(), theirs.items());
                          return compareItems(buckets, to, step);
                        }));
  }

  private void addDifferences(List<Integer> buckets, List<byte[]> own, List<byte[]> theirs) {
    Set<Integer> asked = new HashSet<>(buckets);
    Set<Bytes> here = new LinkedHashSet<>();
    own.forEach(item -> here.add(Bytes.of(item)));
    for (byte[] item : theirs) {
      if (!asked.contains((item[0] & 0xff) << 8 | item[1] & 0xff)) {
        throw new Malformed("items", "are of other buckets than were asked for");
      }
      Bytes there = Bytes.of(item);
      if (!here.remove(there)) {
        missing.add(there);
      }
    }
    surplus.addAll(here);
  }

  private Future<Void> exchange() {
    stats.differs(missing.size(), surplus.size());
    return fetch(keys(missing)).compose(done -> push(keys(surplus)));
  }

  private static List<Hash> keys(Set<Bytes> items) {
    return items.stream().map(item -> Hash.of(Arrays.copyOf(item.view(), Hash.LENGTH))).toList();
  }

  private Future<Void> fetch(List<Hash> keys) {
    if (keys.isEmpty()) {
      return Future.succeededFuture();
    }
    List<Hash> some = keys.subList(0, Math.min(keys.size(), MAX_KEYS));
    return channel
        .ask(new SyncRequest.Records(domain, some))
        .compose(
            answer -> {
              if (answer.records().size() > some.size()) {
                throw new Malformed("records", "are more than were asked for");
              }
              return replica
                  .store(domain, answer.records())
                  .compose(
                      stored -> {
                        stats.fetched(stored);
                        return fetch(rest(keys, some, answer));
                      });
            });
  }

  private Future<Void> push(List<Hash> keys) {
    if (keys.isEmpty()) {
      return Future.succeededFuture();
    }
    List<Hash> some = keys.subList(0, Math.min(keys.size(), MAX_KEYS));
    return replica
        .ask(new SyncQuery.ByKey(domain, some, SyncServer.MAX_RECORD_BYTES))
        .compose(
            found ->
                channel
                    .ask(new SyncRequest.Push(domain, found.records()))
                    .compose(
                        answer -> {
                          stats.pushed(answer.stored());
                          return push(rest(keys, some, found));
                        }));
  }

  /**
   * The keys that remain after an answer for some of them. Records are in the order of their keys;
   * of a cut answer, at least one key is done, even if its record does not exist any more.
   */
  private static List<Hash> rest(List<Hash> keys, List<Hash> some, SyncAnswer.Records answer) {
    int done = answer.more() ? Math.max(1, answer.records().size()) : some.size();
    return keys.subList(done, keys.size());
  }
}
