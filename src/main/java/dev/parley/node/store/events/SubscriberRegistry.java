package dev.parley.node.store.events;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.LiveEvents.Delivery;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.node.store.events.Subscriber.Stream;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.signal.Signal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The registry of live streams, indexed by listener, by user and by tag.
final class SubscriberRegistry {

  /// The limit on the groups of all subscribers together: one per 1 000 bytes of heap. Above it,
  /// the subscriber with the most groups is evicted, so that a few users cannot lock out all
  /// others.
  static final long MAX_MEMBERSHIPS = Runtime.getRuntime().maxMemory() / 1_000;

  private final Listener.Wire wire;
  private final Random random;
  private final long maxMemberships;
  private final Map<String, Listener> listeners = new HashMap<>();
  private final Map<Address, Subscriber> users = new HashMap<>();

  /// Subscribers with a reference count, since several groups of a user may have the same tag.
  private final Map<Long, Map<Subscriber, Integer>> byTag = new HashMap<>();

  private long memberships;

  SubscriberRegistry(Listener.Wire wire, Random random, long maxMemberships) {
    this.wire = wire;
    this.random = random;
    this.maxMemberships = maxMemberships;
  }

  /// Returns the listener that sent a request, creating it if necessary, and marks it as alive.
  Listener touchListener(String address, long now) {
    Listener listener =
        listeners.computeIfAbsent(address, _ -> new Listener(wire, address, random.nextLong()));
    listener.touch(now);
    return listener;
  }

  boolean hasListeners() {
    return !listeners.isEmpty();
  }

  /// Removes the listeners that have sent no request since `time`.
  void forgetSilent(long time) {
    List<Listener> silent =
        listeners.values().stream().filter(listener -> listener.isSilentSince(time)).toList();
    silent.forEach(this::closeAll);
    listeners.values().removeAll(silent);
  }

  /// Looks up a user who has live streams.
  @Nullable Subscriber user(Address user) {
    return users.get(user);
  }

  /// The subscribers that an arrival with this tag may concern.
  Set<Subscriber> find(long tag) {
    return byTag.getOrDefault(tag, Map.of()).keySet();
  }

  void open(Listener listener, long number, Subscriber subscriber) {
    Subscriber known = users.get(subscriber.user());
    if (known == null) {
      makeRoom(subscriber.groups().size());
      memberships += subscriber.groups().size();
      known = subscriber;
      users.put(known.user(), known);
      add(Tag.user(known.user()), known);
      known.groups().forEach(chat -> add(Tag.group(chat), subscriber));
    }
    listener.streams().put(number, known);
    known.streams().add(new Stream(listener, number));
  }

  /// Evicts subscribers with more groups than a new one has. Throws if that is not enough.
  private void makeRoom(int groups) {
    while (memberships + groups > maxMemberships) {
      Subscriber largest =
          users.values().stream()
              .max(Comparator.comparingInt(one -> one.groups().size()))
              .filter(one -> one.groups().size() > groups)
              .orElseThrow(() ->
                  new RefusedQuery(
                      Refusal.OVERLOADED, "the listening users are in too many groups"));
      for (Stream stream : List.copyOf(largest.streams())) {
        close(stream.listener(), stream.number());
        stream.listener().evicted(stream.number());
      }
    }
  }

  /// Removes a live stream if there is one with this number.
  void close(Listener listener, long number) {
    Subscriber subscriber = listener.streams().remove(number);
    if (subscriber == null) {
      return;
    }
    subscriber.streams().remove(new Stream(listener, number));
    if (subscriber.streams().isEmpty()) {
      users.remove(subscriber.user());
      memberships -= subscriber.groups().size();
      remove(Tag.user(subscriber.user()), subscriber);
      subscriber.groups().forEach(chat -> remove(Tag.group(chat), subscriber));
    }
  }

  private void closeAll(Listener listener) {
    List.copyOf(listener.streams().keySet()).forEach(number -> close(listener, number));
  }

  /// Sets whether a user is a member of a group.
  void setMembership(Subscriber subscriber, Hash chat, boolean isMember) {
    if (isMember && subscriber.groups().add(chat)) {
      memberships++;
      add(Tag.group(chat), subscriber);
    } else if (!isMember && subscriber.groups().remove(chat)) {
      memberships--;
      remove(Tag.group(chat), subscriber);
    }
  }

  private void add(long tag, Subscriber subscriber) {
    byTag.computeIfAbsent(tag, _ -> new HashMap<>()).merge(subscriber, 1, Integer::sum);
  }

  private void remove(long tag, Subscriber subscriber) {
    Map<Subscriber, Integer> found = requireNonNull(byTag.get(tag));
    found.compute(subscriber, (_, count) -> count == 1 ? null : count - 1);
    if (found.isEmpty()) {
      byTag.remove(tag);
    }
  }

  /// Adds an event to the next message of each listener that serves one of the subscribers.
  void enqueue(Event event, Collection<Subscriber> subscribers) {
    streamsOf(subscribers)
        .forEach((listener, numbers) -> listener.add(new Delivery(event, numbers)));
  }

  /// Sends a signal to the subscribers at once.
  void send(Signal signal, Collection<Subscriber> subscribers) {
    streamsOf(subscribers).forEach((listener, numbers) -> listener.send(signal, numbers));
  }

  private static Map<Listener, List<Long>> streamsOf(Collection<Subscriber> subscribers) {
    Map<Listener, List<Long>> streams = new HashMap<>();
    for (Subscriber subscriber : subscribers) {
      for (Stream stream : subscriber.streams()) {
        streams.computeIfAbsent(stream.listener(), _ -> new ArrayList<>()).add(stream.number());
      }
    }
    return streams;
  }

  /// Sends the collected events to their listeners.
  void send() {
    // Enforce the membership limit, since subscribers may have joined groups.
    makeRoom(0);
    for (Listener listener : listeners.values()) {
      listener.send();
      if (listener.isOverloaded()) {
        closeAll(listener);
      }
    }
  }
}
