package dev.parley.node.replication.verification;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Storage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Counts the bytes of the new records that each peer has brought in the last day, so that an admin
/// sees which node floods. Not thread-safe.
public final class PeerBytes {

  /// The maximum number of tracked peers; the least recently active is evicted.
  private static final int MAX_PEERS = 1_024;

  /// The maximum number of authors awaiting a roster lookup. The bytes of further ones are not
  /// attributed to strangers.
  private static final int MAX_AUTHORS = 65_536;

  private static final int AUTHORS_AT_ONCE = 1_000;
  private static final int HOURS = 24;
  private static final long HOUR_MILLIS = 3_600_000;

  /// @param strangerBytes the part whose authors were not in the roster when it arrived. Group
  ///   links sign joins and are not in the roster, so joins are included only from
  ///   [Storage#ORDINARY_JOIN_BYTES] on.
  public record Total(long bytes, long strangerBytes) {}

  private record Sender(String peer, Address author, boolean isJoin) {}

  /// The sums of one peer for each hour, in a ring.
  private static final class Day {
    private final long[] hours = new long[HOURS];
    private final long[] bytes = new long[HOURS];
    private final long[] strangerBytes = new long[HOURS];
    private final long[] joinBytes = new long[HOURS];

    private int slot(long hour) {
      int slot = Math.floorMod(hour, HOURS);
      if (hours[slot] != hour) {
        hours[slot] = hour;
        bytes[slot] = 0;
        strangerBytes[slot] = 0;
        joinBytes[slot] = 0;
      }
      return slot;
    }

    private Total total(long hour) {
      LongStream.range(0, HOURS).forEach(ago -> slot(hour - ago));
      long joins = LongStream.of(joinBytes).sum();
      return new Total(
          LongStream.of(bytes).sum(),
          LongStream.of(strangerBytes).sum() + (joins < Storage.ORDINARY_JOIN_BYTES ? 0 : joins));
    }
  }

  private final LongSupplier nowMs;
  private final Map<String, Day> days = new BoundedMap<>(MAX_PEERS);
  private final Map<Sender, Long> unchecked = new LinkedHashMap<>();
  private @Nullable Function<List<Address>, Future<List<RosterStatus>>> rosterStatuses;
  private boolean checking;

  PeerBytes(LongSupplier nowMs) {
    this.nowMs = nowMs;
  }

  /// From now on, keeps the authors of new records for [#checkAuthors].
  public void countStrangers(Function<List<Address>, Future<List<RosterStatus>>> rosterStatuses) {
    this.rosterStatuses = rosterStatuses;
  }

  void add(String peer, SignedRecord record, long bytes) {
    Day day = days.computeIfAbsent(peer, _ -> new Day());
    day.bytes[day.slot(hour())] += bytes;
    if (rosterStatuses != null && unchecked.size() < MAX_AUTHORS) {
      boolean isJoin =
          record instanceof MemberOp op && op.type() == OpType.ADD && op.role() == Role.MEMBER;
      unchecked.merge(new Sender(peer, record.author(), isJoin), bytes, Long::sum);
    }
  }

  /// Looks up the authors that have arrived since the last call, in batches.
  public void checkAuthors() {
    if (checking || unchecked.isEmpty()) {
      return;
    }
    checking = true;
    List<Sender> senders = unchecked.keySet().stream().limit(AUTHORS_AT_ONCE).toList();
    requireNonNull(rosterStatuses)
        .apply(senders.stream().map(Sender::author).toList())
        .onComplete(found -> checked(senders, found), _ -> checking = false);
  }

  private void checked(List<Sender> senders, List<RosterStatus> found) {
    for (int i = 0; i < senders.size(); i++) {
      long bytes = requireNonNull(unchecked.remove(senders.get(i)));
      Day day = days.get(senders.get(i).peer());
      if (day != null && found.get(i) == RosterStatus.STRANGER) {
        long[] sums = senders.get(i).isJoin() ? day.joinBytes : day.strangerBytes;
        sums[day.slot(hour())] += bytes;
      }
    }
    checking = false;
    if (senders.size() == AUTHORS_AT_ONCE) {
      checkAuthors();
    }
  }

  /// Whether a peer has brought any new record.
  public boolean contains(String peer) {
    return days.containsKey(peer);
  }

  /// The sums of the last 24 hours, by peer id.
  public Map<String, Total> lastDay() {
    long hour = hour();
    Map<String, Total> totals = new LinkedHashMap<>();
    days.forEach((peer, day) -> totals.put(peer, day.total(hour)));
    totals.values().removeIf(total -> total.bytes() == 0);
    return totals;
  }

  private long hour() {
    return nowMs.getAsLong() / HOUR_MILLIS;
  }
}
