package dev.parley.http.push;

import dev.parley.base.BoundedMap;
import dev.parley.base.Malformed;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hlc;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * All subscriptions of a node, within limits. When the node is full, the network with the most
 * loses one, so that a flood does not keep others out. Thread-safe; does no disk I/O.
 */
public final class Subscriptions {

  static final int PER_USER = 5;
  static final int MAX = 10_000;

  /** New subscriptions per IP address and day. The user limit is not enough: new users are free. */
  static final int PER_IP = 100;

  /** The subscriptions of a user expire after this time without a visit. */
  static final long KEPT_MS = TimeUnit.DAYS.toMillis(30);

  private static final int MAX_IPS = 10_000;

  /** Thrown when a limit of subscriptions is reached. */
  public static final class TooMany extends RuntimeException {

    private static final long serialVersionUID = 1;

    TooMany(String message) {
      super(message, null, false, false);
    }
  }

  private record Browser(Subscription subscription, NetworkShares.Place place) {}

  private static final class Owner {
    final Map<String, Browser> browsers = new HashMap<>();
    long seenMs;
    long visits;
  }

  private final PushServices services;
  private final Map<Address, Owner> owners = new HashMap<>();
  private final Map<Object, Integer> newOfIps = new BoundedMap<>(MAX_IPS);
  private final NetworkShares shares = new NetworkShares();
  private long day;
  private int size;
  private boolean changed;

  Subscriptions(PushServices services) {
    this.services = services;
  }

  /**
   * Adds a browser, or renews it. Throws {@link Malformed} or {@link TooMany}.
   *
   * @param ip the key of the client's IP address
   * @param network the networks of that address
   */
  public synchronized Subscription add(
      Address user, String endpoint, Object ip, ClientNetwork network, long nowMs) {
    Subscription added = new Subscription(user, services.check(endpoint));
    Owner owner = owners.get(user);
    if (owner == null || !owner.browsers.containsKey(added.id())) {
      requireAllowed(owner, ip, nowMs);
      makeRoom(network);
      newOfIps.merge(ip, 1, Integer::sum);
    }
    put(added, network, nowMs);
    return added;
  }

  private void requireAllowed(Owner owner, Object ip, long nowMs) {
    if (owner != null && owner.browsers.size() >= PER_USER) {
      throw new TooMany("you have " + PER_USER + " browsers with notifications: remove one first");
    }
    if (day != nowMs / Hlc.DAY_MS) {
      day = nowMs / Hlc.DAY_MS;
      newOfIps.clear();
    }
    if (newOfIps.getOrDefault(ip, 0) >= PER_IP) {
      throw new TooMany("too many browsers of this IP address asked for notifications today");
    }
  }

  private void makeRoom(ClientNetwork network) {
    if (size < MAX) {
      return;
    }
    Subscription evicted = shares.toEvictFor(network);
    if (evicted == null) {
      throw new TooMany("this node has reached its limit of push subscriptions");
    }
    remove(evicted.user(), evicted.id());
  }

  /** A renewed subscription keeps its place. */
  private void put(Subscription added, ClientNetwork network, long seenMs) {
    Owner owner = owners.computeIfAbsent(added.user(), first -> new Owner());
    if (!owner.browsers.containsKey(added.id())) {
      owner.browsers.put(added.id(), new Browser(added, shares.add(network, added)));
      size++;
      changed = true;
    }
    see(owner, seenMs);
  }

  /** Records a visit. The file is rewritten only if the day has changed, not at each visit. */
  private void see(Owner owner, long nowMs) {
    changed |= nowMs / Hlc.DAY_MS != owner.seenMs / Hlc.DAY_MS;
    owner.seenMs = Math.max(owner.seenMs, nowMs);
    owner.visits++;
  }

  public synchronized List<Subscription> of(Address user) {
    Owner owner = owners.get(user);
    return owner == null
        ? List.of()
        : owner.browsers.values().stream().map(Browser::subscription).toList();
  }

  /** Removes a subscription of a user; false if there is none with this id. */
  public synchronized boolean remove(Address user, String id) {
    Owner owner = owners.get(user);
    Browser removed = owner == null ? null : owner.browsers.remove(id);
    if (removed == null) {
      return false;
    }
    shares.remove(removed.place());
    size--;
    changed = true;
    if (owner.browsers.isEmpty()) {
      owners.remove(user);
    }
    return true;
  }

  public synchronized void removeAll(Address user) {
    of(user).forEach(subscription -> remove(user, subscription.id()));
  }

  /** Records a visit of the user. */
  public synchronized void seen(Address user, long nowMs) {
    Owner owner = owners.get(user);
    if (owner != null) {
      see(owner, nowMs);
    }
  }

  /** The number of the user's visits since the node started. */
  synchronized long visits(Address user) {
    Owner owner = owners.get(user);
    return owner == null ? 0 : owner.visits;
  }

  synchronized void removeOld(long nowMs) {
    owners.values().stream()
        .filter(owner -> nowMs - owner.seenMs > KEPT_MS)
        .flatMap(owner -> owner.browsers.values().stream().map(Browser::subscription))
        .toList()
        .forEach(old -> remove(old.user(), old.id()));
  }

  public synchronized Set<Address> users() {
    return Set.copyOf(owners.keySet());
  }

  synchronized int size() {
    return size;
  }

  /** The lines to save, the oldest subscription first; null if nothing has changed. */
  synchronized List<String> changes() {
    if (!changed) {
      return null;
    }
    changed = false;
    return owners.values().stream()
        .flatMap(owner -> owner.browsers.values().stream())
        .sorted(Comparator.comparingLong(browser -> browser.place().number()))
        .map(this::line)
        .toList();
  }

  private String line(Browser browser) {
    Address user = browser.subscription().user();
    ClientNetwork network = browser.place().network();
    return String.join(
        " ",
        user.toString(),
        Long.toString(owners.get(user).seenMs),
        network.provider(),
        network.site(),
        browser.subscription().endpoint().toString());
  }

  /** Marks the state as unsaved again, after a failed write. */
  synchronized void keepChanges() {
    changed = true;
  }

  /** Loads a line of the file, unless the settings no longer allow its host. */
  synchronized void read(String line) {
    String[] parts = line.split(" ", 5);
    try {
      if (parts.length == 5 && size < MAX) {
        long seenMs = Long.parseLong(parts[1]);
        Subscription saved = new Subscription(Address.parse(parts[0]), services.check(parts[4]));
        put(saved, new ClientNetwork(parts[2], parts[3]), seenMs);
      }
    } catch (Malformed | NumberFormatException e) {
      // Drop the line. The user subscribes again at the next visit.
      changed = true;
    }
  }
}
