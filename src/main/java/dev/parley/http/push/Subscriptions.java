package dev.parley.http.push;

import dev.parley.base.BoundedMap;
import dev.parley.base.Malformed;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** All subscriptions of a node, within limits. Thread-safe, and never on the disk. */
public final class Subscriptions {

  static final int PER_USER = 5;
  static final int MAX = 10_000;

  /** New ones of an IP address in a day. Addresses of users cost nothing, so they are no limit. */
  static final int PER_IP = 100;

  /** A user who was not there for so long has no subscriptions any more. */
  static final long KEPT_MS = TimeUnit.DAYS.toMillis(30);

  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
  private static final int MAX_IPS = 10_000;

  /** There is no room for another one. */
  public static final class TooMany extends RuntimeException {

    private static final long serialVersionUID = 1;

    TooMany(String message) {
      super(message, null, false, false);
    }
  }

  private static final class Owner {
    final Map<String, Subscription> browsers = new HashMap<>();
    long seenMs;
    long visits;
  }

  private final PushServices services;
  private final Map<Address, Owner> owners = new HashMap<>();
  private final Map<Object, Integer> newOfIps = new BoundedMap<>(MAX_IPS);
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
   */
  public synchronized Subscription add(Address user, String endpoint, Object ip, long nowMs) {
    Subscription added = new Subscription(user, services.check(endpoint));
    Owner owner = owners.get(user);
    if (owner == null || !owner.browsers.containsKey(added.id())) {
      requireRoom(owner, ip, nowMs);
      newOfIps.merge(ip, 1, Integer::sum);
    }
    put(added, nowMs);
    return added;
  }

  private void requireRoom(Owner owner, Object ip, long nowMs) {
    if (owner != null && owner.browsers.size() >= PER_USER) {
      throw new TooMany("you have " + PER_USER + " browsers with notifications: remove one first");
    }
    if (day != nowMs / DAY_MS) {
      day = nowMs / DAY_MS;
      newOfIps.clear();
    }
    if (newOfIps.getOrDefault(ip, 0) >= PER_IP) {
      throw new TooMany("too many browsers of this IP address asked for notifications today");
    }
    if (size >= MAX) {
      throw new TooMany("this node sends notifications to no more browsers");
    }
  }

  private void put(Subscription added, long seenMs) {
    Owner owner = owners.computeIfAbsent(added.user(), first -> new Owner());
    if (owner.browsers.put(added.id(), added) == null) {
      size++;
      changed = true;
    }
    see(owner, seenMs);
  }

  /** The file tells days only, so it is not written whenever somebody comes. */
  private void see(Owner owner, long nowMs) {
    changed |= nowMs / DAY_MS != owner.seenMs / DAY_MS;
    owner.seenMs = Math.max(owner.seenMs, nowMs);
    owner.visits++;
  }

  public synchronized List<Subscription> of(Address user) {
    Owner owner = owners.get(user);
    return owner == null ? List.of() : List.copyOf(owner.browsers.values());
  }

  /** Removes a subscription of a user; false if there is none with this id. */
  public synchronized boolean remove(Address user, String id) {
    Owner owner = owners.get(user);
    if (owner == null || owner.browsers.remove(id) == null) {
      return false;
    }
    size--;
    changed = true;
    if (owner.browsers.isEmpty()) {
      owners.remove(user);
    }
    return true;
  }

  /** The user has come. */
  public synchronized void seen(Address user, long nowMs) {
    Owner owner = owners.get(user);
    if (owner != null) {
      see(owner, nowMs);
    }
  }

  /** How often the user has come since the node was started. */
  synchronized long visits(Address user) {
    Owner owner = owners.get(user);
    return owner == null ? 0 : owner.visits;
  }

  synchronized void removeOld(long nowMs) {
    if (owners.values().removeIf(owner -> nowMs - owner.seenMs > KEPT_MS)) {
      size = owners.values().stream().mapToInt(owner -> owner.browsers.size()).sum();
      changed = true;
    }
  }

  synchronized Set<Address> users() {
    return Set.copyOf(owners.keySet());
  }

  synchronized int size() {
    return size;
  }

  /** The lines for the file, null if it has them already. */
  synchronized List<String> changes() {
    if (!changed) {
      return null;
    }
    changed = false;
    List<String> lines = new ArrayList<>(size);
    owners.forEach(
        (user, owner) ->
            owner
                .browsers
                .values()
                .forEach(one -> lines.add(user + " " + owner.seenMs + " " + one.endpoint())));
    return lines;
  }

  /** The file could not be written. */
  synchronized void keepChanges() {
    changed = true;
  }

  /** Takes a line of the file, unless the settings do not allow its host any more. */
  synchronized void read(String line) {
    String[] parts = line.split(" ", 3);
    try {
      if (parts.length == 3 && size < MAX) {
        long seenMs = Long.parseLong(parts[1]);
        put(new Subscription(Address.parse(parts[0]), services.check(parts[2])), seenMs);
      }
    } catch (Malformed | NumberFormatException e) {
      // Whoever it was subscribes again with his next visit.
      changed = true;
    }
  }
}
