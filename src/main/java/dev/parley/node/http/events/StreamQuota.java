package dev.parley.node.http.events;

import dev.parley.base.BoundedMap;
import dev.parley.node.http.events.StreamMetrics.End;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Limits the open event streams of all event loops together: per user, per IP address and in
/// total. At the total limit, a new stream of an IP address with few streams evicts the oldest
/// stream of the IP address with the most.
public final class StreamQuota {

  /// How long a user counts as present after a long poll, while the next one is on its way.
  static final Duration POLL_GAP = Duration.ofSeconds(5);

  private final LongSupplier nanos;
  private final int perUser;
  private final int perIp;
  private final int max;
  private final Map<Address, Integer> users = new HashMap<>();
  private final Map<Object, Set<Slot>> ips = new HashMap<>();

  /// When each user's last poll ended. If it is full, the least recently used entry is dropped.
  private final Map<Address, Long> polled;

  private int size;

  /// The slot of one stream in the quota.
  static final class Slot {

    private final Object ip;
    private final Address user;
    private final Consumer<End> onLoss;

    private Slot(Object ip, Address user, Consumer<End> onLoss) {
      this.ip = ip;
      this.user = user;
      this.onLoss = onLoss;
    }
  }

  /// @param nanos a monotonic clock
  public StreamQuota(EventStreamLimits limits, int connections, LongSupplier nanos) {
    this.nanos = nanos;
    this.perUser = limits.perUser();
    this.perIp = limits.perIp();
    this.max = maxStreams(connections);
    this.polled = new BoundedMap<>(max);
  }

  /// Returns how many of the connections may be streams. The others stay free for requests.
  public static int maxStreams(int connections) {
    return Math.max(1, connections / 4 * 3);
  }

  /// Takes a slot. Throws if none is free.
  ///
  /// @param onLoss run on any thread if another stream evicts this one, or its user is removed
  Slot take(Object ip, Address user, Consumer<End> onLoss) {
    Slot slot = new Slot(ip, user, onLoss);
    Slot lost = null;
    synchronized (this) {
      int same = ips.getOrDefault(ip, Set.of()).size();
      if (users.getOrDefault(user, 0) >= perUser) {
        throw HttpError.tooManyStreams("of this address");
      }
      if (same >= perIp) {
        throw HttpError.tooManyStreams("of this IP address");
      }
      if (size >= max) {
        Set<Slot> most = most();
        if (most.size() <= same + 1) {
          throw HttpError.tooManyStreams("of this node");
        }
        lost = most.iterator().next();
        free(lost);
      }
      users.merge(user, 1, Integer::sum);
      ips.computeIfAbsent(ip, _ -> new LinkedHashSet<>(2)).add(slot);
      size++;
    }
    if (lost != null) {
      lost.onLoss.accept(End.LIMIT);
    }
    return slot;
  }

  /// Frees a slot. A second call does nothing.
  synchronized void free(Slot slot) {
    Set<Slot> same = ips.get(slot.ip);
    if (same == null || !same.remove(slot)) {
      return;
    }
    size--;
    if (same.isEmpty()) {
      ips.remove(slot.ip);
    }
    users.computeIfPresent(slot.user, (_, count) -> count == 1 ? null : count - 1);
  }

  /// Records that a user's poll ends regularly, so that another will follow.
  synchronized void expectPoll(Address user) {
    polled.put(user, nanos.getAsLong());
  }

  /// Whether a user has a stream open, or is between two polls.
  public synchronized boolean has(Address user) {
    Long ended = polled.get(user);
    return users.containsKey(user)
        || ended != null && nanos.getAsLong() - ended < POLL_GAP.toNanos();
  }

  /// The users who have a stream open.
  public synchronized List<Address> users() {
    return List.copyOf(users.keySet());
  }

  /// Ends the streams of users who may no longer use the node.
  public void endAll(Predicate<Address> isRemoved) {
    List<Slot> lost;
    synchronized (this) {
      lost =
          ips.values().stream()
              .flatMap(Set::stream)
              .filter(slot -> isRemoved.test(slot.user))
              .toList();
      lost.forEach(this::free);
    }
    lost.forEach(slot -> slot.onLoss.accept(End.REMOVED));
  }

  synchronized int size() {
    return size;
  }

  /// The streams of the IP address that has the most, oldest first.
  private Set<Slot> most() {
    Set<Slot> most = Set.of();
    for (Set<Slot> same : ips.values()) {
      most = same.size() > most.size() ? same : most;
    }
    return most;
  }
}
