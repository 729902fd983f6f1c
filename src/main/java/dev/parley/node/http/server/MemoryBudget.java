package dev.parley.node.http.server;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Limits the memory that requests and responses of one event loop use together. Requests that get
/// none wait in a fair queue: round robin by IP address, and by user within an address. A user's
/// small requests overtake the large ones, and those without a long body overtake those with one.
///
/// Shares are dynamic thresholds: an IP address may take as much memory as remains free afterwards,
/// and each of its users as much as remains of the address's share. So one address alone gets half
/// of the memory, and some memory is always free for a small request.
public final class MemoryBudget {

  /// The smallest lease: a request's head, and the server's objects for it.
  static final int MIN_BYTES = 16 * 1024;

  private static final long MAX_WAIT_NANOS = 5_000_000_000L;

  /// A client without progress for this long is disconnected if others wait for memory.
  private static final long STALL_NANOS = 2_000_000_000L;

  /// A stalled client that holds less memory than this is not disconnected.
  private static final int MIN_STALLED_BYTES = 4 * MIN_BYTES;

  /// A request that needs more memory than this is large.
  private static final int SMALL_BYTES = 8 * MIN_BYTES;

  /// The maximum number of waiting requests that are tried in one pass.
  private static final int MAX_TRIED = 32;

  private final long total;
  private final int minBytes;
  private final int maxWaiting;
  private final LongSupplier nanoTime;
  private final Gauges gauges;
  private final Map<Object, Address> addresses = new HashMap<>();

  /// Addresses with waiting requests, in round-robin order.
  private final Deque<Address> turns = new ArrayDeque<>();

  /// Waiting leases in the order of arrival. Leases that no longer wait are removed lazily.
  private final Deque<Lease> arrivals = new ArrayDeque<>();

  /// Leases that depend on the speed of a client, oldest progress first.
  private final Set<Lease> transfers = new LinkedHashSet<>();

  private long used;

  /// Memory for long bodies that have not arrived yet.
  private long arriving;

  private int waiting;

  /// Whether memory that becomes free is kept for one waiting request.
  private boolean isDisplacing;

  /// Metrics of all event loops together.
  record Gauges(AtomicLong used, AtomicInteger waiting, AtomicLong refused) {

    Gauges() {
      this(new AtomicLong(), new AtomicInteger(), new AtomicLong());
    }
  }

  /// @param maxWaiting how many requests may wait; above it, one request of the address with the
  ///   most waiting requests is rejected
  MemoryBudget(long total, int maxWaiting, LongSupplier nanoTime, Gauges gauges) {
    this.total = total;
    this.minBytes = (int) Math.max(MIN_BYTES, total / 2_048);
    this.maxWaiting = maxWaiting;
    this.nanoTime = nanoTime;
    this.gauges = gauges;
  }

  /// Takes memory without waiting.
  ///
  /// @param ip the client's IP address
  /// @param user the claimed (unverified) user
  /// @param bytes a lower estimate
  /// @param body whether the request has a body. Long bodies get at most half of all memory, so
  ///   that slow senders cannot starve readers
  /// @return null if there is not enough, or it must wait behind other requests of this user
  @Nullable Lease take(Object ip, @Nullable Object user, long bytes, boolean body) {
    User owner = user(ip, user);
    Lease lease = new Lease(owner, bytes, body, null, null);
    if (owner.placeOf(lease) == 0 && fits(lease)) {
      lease.hold();
      return lease;
    }
    lease.leave();
    return null;
  }

  /// Waits for memory.
  ///
  /// @param granted run when there is enough
  /// @param refused run if there is not enough in time, or too many requests wait
  Lease queue(
      Object ip,
      @Nullable Object user,
      long bytes,
      boolean body,
      Runnable granted,
      Runnable refused) {
    User owner = user(ip, user);
    Lease lease = new Lease(owner, bytes, body, granted, refused);
    if (waiting < maxWaiting || makesRoom(owner)) {
      enqueue(lease);
    } else {
      lease.refuse();
    }
    return lease;
  }

  private User user(Object ip, @Nullable Object user) {
    Address address = addresses.computeIfAbsent(ip, Address::new);
    return address.users.computeIfAbsent(user, key -> new User(address, key));
  }

  /// Rejects requests that waited too long, and disconnects slow clients. Call it regularly.
  void tick() {
    long now = nanoTime.getAsLong();
    while (!arrivals.isEmpty()
        && (!arrivals.peek().waits || now - arrivals.peek().since > MAX_WAIT_NANOS)) {
      Lease oldest = arrivals.poll();
      if (oldest.waits) {
        dequeue(oldest);
        oldest.refuse();
      }
    }
    closeStalled(now);
    serve();
    for (Address address : turns.stream().limit(MAX_TRIED).toList()) {
      if (address.waiting > 0) {
        displaceFor(address.turns.peek().waiting.getFirst(), now);
      }
    }
  }

  int waiting() {
    return waiting;
  }

  long used() {
    return used;
  }

  /// Number of IP addresses that have or wait for memory.
  int addresses() {
    return addresses.size();
  }

  private boolean fits(Lease lease) {
    return used == 0 || !isOneBodyTooMany(lease) && isWithinShare(lease);
  }

  private boolean isOneBodyTooMany(Lease lease) {
    return lease.arriving && arriving + lease.bytes > total / 2;
  }

  private boolean isWithinShare(Lease lease) {
    long left = total - used - lease.bytes;
    long leftToAddress = left - lease.user.address.used - lease.bytes;
    return leftToAddress >= lease.user.used + lease.bytes;
  }

  private void enqueue(Lease lease) {
    lease.waits = true;
    lease.since = nanoTime.getAsLong();
    arrivals.add(lease);
    User user = lease.user;
    if (user.waiting.isEmpty()) {
      user.address.turns.add(user);
      if (user.address.waiting == 0) {
        turns.add(user.address);
      }
    }
    user.waiting.add(user.placeOf(lease), lease);
    user.address.waiting++;
    waiting++;
    gauges.waiting.incrementAndGet();
  }

  private void dequeue(Lease lease) {
    lease.waits = false;
    User user = lease.user;
    user.waiting.remove(lease);
    if (user.waiting.isEmpty()) {
      user.address.turns.remove(user);
    }
    if (--user.address.waiting == 0) {
      turns.remove(user.address);
    }
    waiting--;
    gauges.waiting.decrementAndGet();
  }

  /// Gives free memory to waiting requests: each address in turn, and within it each user.
  private void serve() {
    for (int tried = 0; waiting > 0 && !isDisplacing && tried < MAX_TRIED; tried++) {
      Address address = turns.poll();
      turns.add(address);
      User user = address.turns.poll();
      address.turns.add(user);
      Lease first = user.waiting.getFirst();
      if (fits(first)) {
        dequeue(first);
        first.grant();
      }
    }
  }

  /// Evicts the last request of the user with the longest queue, unless that is `asking`.
  private boolean makesRoom(User asking) {
    Address most = asking.address;
    for (Address address : turns) {
      most = address.waiting > most.waiting + 1 ? address : most;
    }
    User worst = most == asking.address ? asking : most.turns.peek();
    for (User user : most.turns) {
      worst = user.waiting.size() > worst.waiting.size() + 1 ? user : worst;
    }
    if (worst == asking) {
      return false;
    }
    Lease last = worst.waiting.getLast();
    dequeue(last);
    last.refuse();
    return true;
  }

  private void closeStalled(long now) {
    int closing = waiting;
    Iterator<Lease> oldestFirst = transfers.iterator();
    Deque<Lease> stalled = new ArrayDeque<>();
    while (closing-- > 0 && oldestFirst.hasNext()) {
      Lease oldest = oldestFirst.next();
      if (now - oldest.since < STALL_NANOS) {
        break;
      }
      stalled.add(oldest);
    }
    for (Lease lease : stalled) {
      if (lease.stalled != null) {
        lease.stalled.run();
      }
    }
  }

  /// Makes room for a long body by disconnecting slow senders of addresses that have more. A body
  /// is read before its signature is checked, so anybody can send many of them just fast enough not
  /// to stall.
  private void displaceFor(Lease lease, long now) {
    isDisplacing = true;
    try {
      while (lease.waits && isOneBodyTooMany(lease) && isWithinShare(lease)) {
        Lease slow = slowBodyAbove(lease.user.address.arriving + lease.bytes, now);
        if (slow == null) {
          break;
        }
        Runnable disconnect = requireNonNull(slow.stalled);
        slow.endTransfer();
        disconnect.run();
      }
    } finally {
      isDisplacing = false;
    }
    if (lease.waits && fits(lease)) {
      dequeue(lease);
      lease.grant();
    }
  }

  /// Picks a slow upload to evict from the IP address with the most, provided that it retains
  /// `kept` bytes of other uploads. This keeps two addresses from evicting each other in turn.
  private @Nullable Lease slowBodyAbove(long kept, long now) {
    Lease found = null;
    for (Lease lease : transfers) {
      long ofAddress = lease.user.address.arriving;
      if (lease.arriving
          && now - lease.began >= STALL_NANOS
          && ofAddress - lease.bytes >= kept
          && (found == null || ofAddress > found.user.address.arriving)) {
        found = lease;
      }
    }
    return found;
  }

  /// Memory and waiting requests of one IP address.
  private static final class Address {

    private final Object key;
    private final Map<Object, User> users = new HashMap<>(2);
    private final Deque<User> turns = new ArrayDeque<>(2);
    private long used;
    private long arriving;
    private int waiting;

    private Address(Object key) {
      this.key = key;
    }
  }

  /// Memory and waiting requests of one user of an address.
  private static final class User {

    private final Address address;
    private final Object key;
    private final List<Lease> waiting = new ArrayList<>(2);
    private long used;
    private int leases;

    private User(Address address, Object key) {
      this.address = address;
      this.key = key;
    }

    /// How many of the waiting requests come before this one.
    private int placeOf(Lease lease) {
      int place = waiting.size();
      while (place > 0 && waiting.get(place - 1).rank > lease.rank) {
        place--;
      }
      return place;
    }
  }

  /// Memory of one request, or its place in the queue.
  public final class Lease {

    private final User user;

    /// Among the requests of a user, the lowest rank is served first.
    private final int rank;

    private @Nullable Runnable granted;
    private @Nullable Runnable refused;
    private long bytes;
    private boolean waits;
    private boolean holds;
    private boolean arriving;
    private long since;
    private long began;
    private @Nullable Runnable stalled;

    private Lease(
        User user,
        long bytes,
        boolean body,
        @Nullable Runnable granted,
        @Nullable Runnable refused) {
      user.leases++;
      this.user = user;
      this.bytes = Math.max(minBytes, bytes);
      this.arriving = body && bytes >= MIN_STALLED_BYTES;
      this.rank = (bytes > SMALL_BYTES ? 1 : 0) + (arriving ? 1 : 0);
      this.granted = granted;
      this.refused = refused;
    }

    /// Replaces the estimate by the actual size. Never waits.
    public void resize(long needed) {
      if (holds) {
        arrived();
        long actual = Math.max(minBytes, needed);
        take(actual - bytes);
        bytes = actual;
        if (waiting > 0) {
          serve();
        }
      }
    }

    /// Starts to watch the client for stalls: from now on the lease depends on its speed.
    ///
    /// @param onStall run if the client is too slow while others wait
    public void startTransfer(Runnable onStall) {
      if (holds && bytes >= MIN_STALLED_BYTES) {
        stalled = onStall;
        began = nanoTime.getAsLong();
        progress();
      }
    }

    /// Notes that the client has sent or received another large piece.
    public void progress() {
      if (stalled != null) {
        since = nanoTime.getAsLong();
        transfers.remove(this);
        transfers.add(this);
      }
    }

    /// Notes that the client has sent everything.
    void endTransfer() {
      arrived();
      if (stalled != null) {
        stalled = null;
        transfers.remove(this);
      }
    }

    /// Returns the memory, or leaves the queue. A second call does nothing.
    public void release() {
      endTransfer();
      if (waits) {
        dequeue(this);
        leave();
        decide(() -> {});
      } else if (holds) {
        holds = false;
        take(-bytes);
        leave();
        if (waiting > 0) {
          serve();
        }
      }
    }

    /// Reserves memory for another response to the same client; returns null if the budget is
    /// exhausted.
    public @Nullable Lease again() {
      return MemoryBudget.this.take(user.address.key, user.key, 0, false);
    }

    private void hold() {
      take(bytes);
      holds = true;
      if (arriving) {
        MemoryBudget.this.arriving += bytes;
        user.address.arriving += bytes;
      }
    }

    private void arrived() {
      if (holds && arriving) {
        arriving = false;
        MemoryBudget.this.arriving -= bytes;
        user.address.arriving -= bytes;
      }
    }

    private void grant() {
      hold();
      decide(requireNonNull(granted));
    }

    private void refuse() {
      gauges.refused.incrementAndGet();
      leave();
      decide(requireNonNull(refused));
    }

    /// Runs a callback and clears both, because the lease stays in [#arrivals] for a while.
    private void decide(Runnable next) {
      granted = null;
      refused = null;
      next.run();
    }

    private void take(long more) {
      used += more;
      user.used += more;
      user.address.used += more;
      gauges.used.addAndGet(more);
    }

    private void leave() {
      if (--user.leases == 0) {
        user.address.users.remove(user.key);
        if (user.address.users.isEmpty()) {
          addresses.remove(user.address.key);
        }
      }
    }
  }
}
