package dev.parley.node.push;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.MalformedException;
import dev.parley.node.bus.Notification;
import dev.parley.node.http.roster.Subscribers;
import dev.parley.protocol.Address;
import dev.parley.protocol.clock.Hlc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// All subscriptions of a node, within limits. When the node is full, the network with the most
/// loses one, so that a flood does not keep others out. Thread-safe; does no disk I/O.
public final class Subscriptions implements Subscribers {

  static final int PER_USER = 5;
  public static final int MAX = 10_000;

  /// New subscriptions per IP address and day. The user limit is not enough: new users are free.
  static final int PER_IP = 100;

  /// Unless the node is private, a user's subscriptions expire after so long without a visit.
  static final long KEPT_MS = TimeUnit.DAYS.toMillis(30);

  /// When all users together have this many mutes, only short lists can still grow.
  static final int MAX_MUTES = 250_000;

  static final int SHORT_LIST = 50;

  private static final int MAX_IPS = 10_000;

  private static final Comparator<Browser> BY_RENEWAL =
      Comparator.<Browser>comparingLong(browser -> browser.renewedMs)
          .thenComparingLong(browser -> browser.place.number());

  /// Thrown when a limit of subscriptions is reached.
  public static final class TooMany extends RuntimeException {

    private static final long serialVersionUID = 1;

    TooMany(String message) {
      super(message, null, false, false);
    }
  }

  /// A serialized subscription, and the key to which the browser has bound it.
  record Entry(String line, VapidKey key) {

    /// Whether this is an entry of a subscription, which must be of the same user.
    boolean isOf(Subscription subscription) {
      return (line + " ").contains(" " + subscription.endpoint() + " ");
    }
  }

  /// A user's subscription state, as replicated within a pool.
  ///
  /// @param isEdited whether this node has modified it, rather than only recorded a visit or been
  ///   asked for it
  record Copy(List<Entry> entries, long seenMs, boolean isEdited) {}

  private static final class Browser {
    final Subscription subscription;
    final NetworkShares.Place place;
    VapidKey key;

    /// When this browser was last renewed. A visit of the user renews the most recently renewed
    /// browser.
    long renewedMs;

    Browser(Subscription subscription, NetworkShares.Place place, VapidKey key) {
      this.key = key;
      this.subscription = subscription;
      this.place = place;
    }
  }

  private static final class Owner {
    final Map<String, Browser> browsers = new HashMap<>();
    final RecentNotifications recentNotifications = new RecentNotifications();
    Mutes mutes = Mutes.NONE;

    Browser newest() {
      return Collections.max(browsers.values(), BY_RENEWAL);
    }
  }

  private final PushServices services;
  private final @Nullable VapidKey key;
  private final Map<Address, Owner> owners = new HashMap<>();
  private final Map<Object, Integer> newOfIps = new BoundedMap<>(MAX_IPS);
  private final NetworkShares shares = new NetworkShares();

  /// The users that [SharedSubscriptions] has yet to send, and whether each was edited.
  private final Map<Address, Boolean> unshared = new BoundedMap<>(2 * MAX);

  private Consumer<Address> newUserHandler = _ -> {};
  private long day;
  private int size;
  private int allMutes;
  private boolean changed;

  /// @param key the key for new subscriptions; null if this node sends no notifications
  Subscriptions(PushServices services, @Nullable VapidKey key) {
    this.services = services;
    this.key = key;
  }

  boolean hasKey() {
    return key != null;
  }

  /// Returns the key for new subscriptions.
  VapidKey key() {
    return requireNonNull(key);
  }

  /// Returns the key with which a subscription's pushes must be signed.
  synchronized VapidKey keyOf(Subscription subscription) {
    Owner owner = owners.get(subscription.user());
    Browser browser = owner == null ? null : owner.browsers.get(subscription.id());
    return browser == null ? key() : browser.key;
  }

  /// The handler is called for a user's first subscription, under the lock. It must not block.
  synchronized void onNewUser(Consumer<Address> handler) {
    newUserHandler = handler;
  }

  /// Adds a browser, or renews it. Above [#PER_USER], it replaces the user's least recently renewed
  /// one. Throws [MalformedException] or [TooMany].
  ///
  /// @param ip the key of the client's IP address
  /// @param network the networks of that address
  public synchronized Subscription add(
      Address user, String endpoint, Object ip, ClientNetwork network, long nowMs) {
    Subscription added = new Subscription(user, services.check(endpoint));
    Owner owner = owners.get(user);
    if (owner == null || !owner.browsers.containsKey(added.id())) {
      requireAllowed(ip, nowMs);
      if (owner != null && owner.browsers.size() >= PER_USER) {
        removeHere(user, Collections.min(owner.browsers.values(), BY_RENEWAL).subscription.id());
      }
      makeRoom(network);
      newOfIps.merge(ip, 1, Integer::sum);
      unshared.put(user, true);
    }
    // A client subscribes with the key that it has just read, so a renewal corrects a wrong one.
    if (owner != null && owner.newest().subscription.equals(added) && keyOf(added).equals(key)) {
      seen(user, nowMs);
    } else {
      // Renewals stay ordered even if the clock goes back.
      put(added, key(), network, Math.max(nowMs, seenMs(user) + 1));
      markUnshared(user);
    }
    return added;
  }

  private void requireAllowed(Object ip, long nowMs) {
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

  /// Stores a subscription. A renewed one keeps its rank in the eviction order.
  private void put(Subscription added, VapidKey boundTo, ClientNetwork network, long renewedMs) {
    if (!owners.containsKey(added.user())) {
      newUserHandler.accept(added.user());
    }
    Owner owner = owners.computeIfAbsent(added.user(), _ -> new Owner());
    if (!owner.browsers.containsKey(added.id())) {
      owner.browsers.put(added.id(), new Browser(added, shares.add(network, added), boundTo));
      size++;
    }
    Browser browser = owner.browsers.get(added.id());
    browser.key = boundTo;
    browser.renewedMs = Math.max(browser.renewedMs, renewedMs);
    changed = true;
  }

  public synchronized List<Subscription> of(Address user) {
    Owner owner = owners.get(user);
    return owner == null
        ? List.of()
        : owner.browsers.values().stream().map(browser -> browser.subscription).toList();
  }

  /// Removes a subscription of a user; false if there is none with this id.
  public synchronized boolean remove(Address user, String id) {
    boolean isRemoved = removeHere(user, id);
    if (isRemoved) {
      unshared.put(user, true);
    }
    return isRemoved;
  }

  private boolean removeHere(Address user, String id) {
    Owner owner = owners.get(user);
    Browser removed = owner == null ? null : owner.browsers.remove(id);
    if (removed == null) {
      return false;
    }
    shares.remove(removed.place);
    size--;
    changed = true;
    if (requireNonNull(owner).browsers.isEmpty()) {
      owners.remove(user);
      allMutes -= owner.mutes.size();
    }
    return true;
  }

  /// Removes a user's subscriptions at this node only, since each node of a pool decides whom it
  /// serves.
  @Override
  public synchronized void removeAll(Address user) {
    of(user).forEach(subscription -> removeHere(user, subscription.id()));
  }

  /// Records a visit of the user. Only the first visit of a day is saved and shared.
  public synchronized void seen(Address user, long nowMs) {
    Owner owner = owners.get(user);
    if (owner == null) {
      return;
    }
    Browser newest = owner.newest();
    if (nowMs / Hlc.DAY_MS > newest.renewedMs / Hlc.DAY_MS) {
      markUnshared(user);
      changed = true;
    }
    newest.renewedMs = Math.max(newest.renewedMs, nowMs);
  }

  /// Replaces a user's mutes; false if the user has no subscription. Throws [TooMany].
  synchronized boolean mute(Address user, Mutes mutes) {
    Owner owner = owners.get(user);
    if (owner == null) {
      return false;
    }
    int more = mutes.size() - owner.mutes.size();
    if (more > 0 && mutes.size() > SHORT_LIST && allMutes + more > MAX_MUTES) {
      throw new TooMany(
          "this node has room for only "
              + SHORT_LIST
              + " muted chats and blocked people of a user");
    }
    if (!mutes.encode().equals(owner.mutes.encode())) {
      unshared.put(user, true);
    }
    setMutes(owner, mutes);
    return true;
  }

  private void setMutes(Owner owner, Mutes mutes) {
    changed |= !mutes.encode().equals(owner.mutes.encode());
    allMutes += mutes.size() - owner.mutes.size();
    owner.mutes = mutes;
  }

  synchronized Mutes mutes(Address user) {
    Owner owner = owners.get(user);
    return owner == null ? Mutes.NONE : owner.mutes;
  }

  /// Returns a user's recent notifications, which are retained only for subscribed users.
  synchronized RecentNotifications recentNotifications(Address user) {
    Owner owner = owners.get(user);
    return owner == null ? new RecentNotifications() : owner.recentNotifications;
  }

  /// Returns the recent notifications that a user has not muted since.
  synchronized List<Notification> news(Address user, long nowMs) {
    Mutes mutes = mutes(user);
    return recentNotifications(user).list().stream()
        .filter(one -> !mutes.silences(one, nowMs))
        .toList();
  }

  synchronized void removeOld(long nowMs) {
    owners.values().stream()
        .filter(owner -> nowMs - owner.newest().renewedMs > KEPT_MS)
        .flatMap(owner -> owner.browsers.values().stream().map(browser -> browser.subscription))
        .toList()
        .forEach(old -> removeHere(old.user(), old.id()));
  }

  @Override
  public synchronized Set<Address> users() {
    return Set.copyOf(owners.keySet());
  }

  synchronized int size() {
    return size;
  }

  /// The entries to save, the oldest subscription first; null if nothing has changed.
  synchronized @Nullable List<Entry> changes() {
    if (!changed) {
      return null;
    }
    changed = false;
    Set<Address> written = new HashSet<>();
    return owners.values().stream()
        .flatMap(owner -> owner.browsers.values().stream())
        .sorted(Comparator.comparingLong(browser -> browser.place.number()))
        .map(browser -> entry(browser, written.add(browser.subscription.user())))
        .toList();
  }

  /// Serializes a subscription. A user's first line also carries the user's mutes.
  private Entry entry(Browser browser, boolean isFirst) {
    Address user = browser.subscription.user();
    ClientNetwork network = browser.place.network();
    String line =
        String.join(
                " ",
                user.toString(),
                Long.toString(browser.renewedMs),
                network.provider(),
                network.site(),
                browser.subscription.endpoint().toString(),
                isFirst ? mutes(user).encode() : "")
            .strip();
    return new Entry(line, browser.key);
  }

  synchronized List<Entry> entries(Address user) {
    List<Entry> entries = new ArrayList<>();
    Owner owner = owners.get(user);
    if (owner != null) {
      owner.browsers.values().forEach(browser -> entries.add(entry(browser, entries.isEmpty())));
    }
    return entries;
  }

  synchronized void markEdited(Address user) {
    unshared.put(user, true);
  }

  synchronized void markUnshared(Address user) {
    unshared.putIfAbsent(user, false);
  }

  synchronized List<Address> unshared() {
    return List.copyOf(unshared.keySet());
  }

  /// Returns a user's state for replication, and clears its dirty flag; null if it is not dirty.
  synchronized @Nullable Copy takeUnshared(Address user) {
    Boolean isEdited = unshared.remove(user);
    return isEdited == null ? null : new Copy(entries(user), seenMs(user), isEdited);
  }

  /// The time of the user's last visit; 0 without a subscription.
  synchronized long seenMs(Address user) {
    Owner owner = owners.get(user);
    return owner == null ? 0 : owner.newest().renewedMs;
  }

  /// Replaces a user's subscriptions with another node's, unless a local change is still
  /// unreplicated.
  synchronized void replace(Address user, List<Entry> entries) {
    if (unshared.getOrDefault(user, false)) {
      return;
    }
    for (Subscription old : of(user)) {
      if (entries.stream().noneMatch(entry -> entry.isOf(old))) {
        removeHere(user, old.id());
      }
    }
    if (owners.containsKey(user)) {
      setMutes(owners.get(user), Mutes.NONE);
    }
    entries.stream().limit(PER_USER).forEach(this::read);
  }

  /// Adds those of a user's entries that were made outside this pool, as their key shows.
  synchronized void merge(Address user, List<Entry> entries) {
    for (Entry entry : entries) {
      boolean isKnown = of(user).stream().anyMatch(entry::isOf);
      if (!isKnown && !entry.key().equals(key) && of(user).size() < PER_USER) {
        mergeOne(user, entry);
      }
    }
  }

  private void mergeOne(Address user, Entry entry) {
    Owner owner = owners.get(user);
    Mutes mutes = mutes(user);
    read(entry);
    if (owner != null) {
      setMutes(owner, mutes);
    }
    markEdited(user);
  }

  /// Marks the state as unsaved again, after a failed write.
  synchronized void keepChanges() {
    changed = true;
  }

  /// Loads an entry, unless the settings no longer allow its host.
  synchronized void read(Entry entry) {
    String[] parts = entry.line().split(" ", 6);
    try {
      if (parts.length >= 5) {
        long renewedMs = Long.parseLong(parts[1]);
        Subscription saved = new Subscription(Address.parse(parts[0]), services.check(parts[4]));
        if (size >= MAX && !of(saved.user()).contains(saved)) {
          return;
        }
        put(saved, entry.key(), new ClientNetwork(parts[2], parts[3]), renewedMs);
        readMutes(entry.line());
      }
    } catch (MalformedException | IllegalArgumentException _) {
      // Drop the line. The user subscribes again at the next visit.
      changed = true;
    }
  }

  /// Loads the mutes of an entry's line, if its user has any subscription.
  synchronized void readMutes(String line) {
    String[] parts = line.split(" ", 6);
    try {
      Owner owner = parts.length == 6 ? owners.get(Address.parse(parts[0])) : null;
      if (owner != null) {
        setMutes(owner, Mutes.decode(parts[5]));
      }
    } catch (MalformedException | IllegalArgumentException _) {
      // Drop the mutes, and keep the subscriptions.
      changed = true;
    }
  }
}
