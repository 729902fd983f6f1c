package dev.parley.node.store.events;

import static java.util.Objects.requireNonNull;

import dev.parley.base.TokenBucket;
import dev.parley.base.TokenBuckets;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.inbox.CoMembers;
import dev.parley.node.store.inbox.InboxChats;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.signal.Signal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns committed records into per-user events: it pushes new events to live streams, and replays
/// missed ones to streams that reconnect with a cursor.
///
/// The feed tails the arrival log, so it can lag behind the writer without losing events. Confined
/// to the worker thread of [EventVerticle].
final class EventFeed {

  private static final Logger LOG = LoggerFactory.getLogger(EventFeed.class);

  /// The maximum number of arrivals to read at a time, so that requests do not wait long.
  private static final int CHUNK = 1_000;

  /// The rate limit for rows that are read to find the dialog partners and co-members of users who
  /// change their identity.
  private static final int PARTNERS_PER_SECOND = 100_000;

  /// The rows read to check whether a subscriber has accepted a group.
  private static final int ROWS_PER_CO_MEMBER = 3;

  /// The rate limit for the signals of one group: enough for eight members who type at once.
  /// Without it, a thousand who type would cause a million events.
  private static final int SIGNALS_PER_SECOND = 2;

  static final int SIGNAL_BURST = 8;

  /// The number of groups whose typing-signal rate is tracked.
  private static final int MAX_SIGNAL_GROUPS = 4_096;

  private final TokenBuckets<Hash> signals =
      new TokenBuckets<>(SIGNALS_PER_SECOND, SIGNAL_BURST, MAX_SIGNAL_GROUPS);
  private final Database database;
  private final EventCursors cursors;
  private final LongSupplier clock;
  private final TokenBucket partners;
  private final EventReads reads;
  private final InboxChats chats;
  private final CoMembers coMemberLookup;
  private final ArrivalIndex index;
  private final SubscriberRegistry registry;
  private final MissedEvents missed;

  /// The oldest arrival number from which a stream can be resumed.
  private long oldest;

  /// The newest arrival that was processed for live streams.
  private Arrival newest;

  /// The arrival number of the newest identity that is not indexed under the roster's tag.
  private long newestIdentity;

  /// Reads all arrivals that are kept, which takes about a second for a million.
  ///
  /// @param clock a monotonic clock, in milliseconds
  /// @param maxMemberships see [SubscriberRegistry#MAX_MEMBERSHIPS]
  EventFeed(
      Database database,
      EventCursors cursors,
      Listener.Wire wire,
      Random random,
      LongSupplier clock,
      long maxMemberships) {
    this.database = database;
    this.cursors = cursors;
    this.clock = clock;
    partners = new TokenBucket(PARTNERS_PER_SECOND, PARTNERS_PER_SECOND, clock.getAsLong());
    reads = new EventReads(database);
    chats = new InboxChats(database);
    coMemberLookup = new CoMembers(database, new GroupRows(database));
    index = new ArrivalIndex(random.nextLong());
    registry = new SubscriberRegistry(wire, random, maxMemberships);
    missed = new MissedEvents(database, index, reads);
    newest = requireNonNull(ArrivalLog.last(database));
    try {
      ArrivalLog.after(database, -1, Integer.MAX_VALUE, this::follow);
    } catch (StoreException e) {
      LOG.warn("clients must resync: {}", e.getMessage());
      oldest = newest.number();
    }
  }

  /// Returns the events that a stream has missed. Without a cursor it starts at the next record.
  /// Call [#advance] first, until the feed has caught up.
  EventPage read(EventQuery.Read query) {
    Listener listener = registry.touchListener(query.listener(), clock.getAsLong());
    registry.close(listener, query.stream());
    Subscriber subscriber = reads.subscriber(query.user());
    if (query.after() == null) {
      return live(query, listener, subscriber, List.of(), null);
    }
    String position = cursors.positionIn(query.after());
    Resync resync = position == null ? Resync.UNKNOWN_CURSOR : resync(position);
    if (resync != null) {
      return live(query, listener, subscriber, List.of(), resync);
    }
    long number = Arrival.numberIn(requireNonNull(position));
    Set<Address> coMembers =
        newestIdentity > number ? coMemberLookup.inGroups(query.user()) : Set.of();
    MissedEvents.Page page =
        missed.after(number, subscriber, coMembers, query.maxMissed(), query.maxBytes());
    if (page == null) {
      return live(query, listener, subscriber, List.of(), Resync.TOO_MUCH);
    }
    UnaryOperator<String> behind = own -> cursors.behind(own, requireNonNull(query.after()));
    List<Event> events = page.events().stream().map(event -> withCursor(event, behind)).toList();
    return page.complete()
        ? live(query, listener, subscriber, events, null)
        : new EventPage(
            events,
            behind.apply(requireNonNull(page.last()).cursor()),
            false,
            null,
            listener.session());
  }

  /// Turns the position of an event in the arrival log into a cursor for clients.
  private static Event withCursor(Event event, UnaryOperator<String> cursorAt) {
    String cursor = cursorAt.apply(event.cursor());
    return new Event(
        cursor, event.record(), event.kind(), event.peer(), event.standing(), event.isSilent());
  }

  /// Why a stream cannot be resumed at a cursor, null if it can.
  private @Nullable Resync resync(String cursor) {
    long number = Arrival.numberIn(cursor);
    if (number >= 0 && number < Math.max(oldest, newest.number() - ArrivalLog.KEPT)) {
      return Resync.EXPIRED;
    }
    Arrival arrival = number < 0 ? null : ArrivalLog.at(database, number);
    return arrival != null && arrival.cursor().equals(cursor) ? null : Resync.UNKNOWN_CURSOR;
  }

  private EventPage live(
      EventQuery.Read query,
      Listener listener,
      Subscriber subscriber,
      List<Event> events,
      @Nullable Resync resync) {
    registry.open(listener, query.stream(), subscriber);
    return new EventPage(events, cursors.live(newest.cursor()), true, resync, listener.session());
  }

  void close(EventQuery.Close query) {
    registry.close(registry.touchListener(query.listener(), clock.getAsLong()), query.stream());
  }

  EventQuery.Checked check(EventQuery.Check query) {
    Listener listener = registry.touchListener(query.listener(), clock.getAsLong());
    return new EventQuery.Checked(
        listener.session(), listener.sent(), cursors.live(newest.cursor()));
  }

  /// Sends a signal to the other users of its chat who have accepted that chat.
  void relay(Signal signal) {
    List<Subscriber> recipients =
        listeningTo(signal)
            .filter(subscriber -> !subscriber.user().equals(signal.author()))
            .filter(subscriber -> chats.isAccepted(subscriber.user(), signal.chat()))
            .toList();
    registry.send(signal, recipients);
  }

  private Stream<Subscriber> listeningTo(Signal signal) {
    if (signal.peer() != null) {
      return Stream.ofNullable(registry.user(signal.peer()));
    }
    return signals.tryTake(signal.chat(), clock.getAsLong())
        ? registry.find(Tag.group(signal.chat())).stream()
            .filter(subscriber -> subscriber.groups().contains(signal.chat()))
        : Stream.empty();
  }

  /// Forgets listeners that have been silent for too long.
  void forgetSilent() {
    registry.forgetSilent(clock.getAsLong() - 3 * EventQuery.CHECK_MS);
  }

  boolean hasListeners() {
    return registry.hasListeners();
  }

  private void follow(Arrival arrival) {
    index.add(arrival);
    newest = arrival;
    if (isIdentityOutsideRoster(arrival)) {
      newestIdentity = arrival.number();
    }
  }

  /// Whether an arrival is an identity without the roster's tag, by which all members of a private
  /// network would find it.
  private boolean isIdentityOutsideRoster(Arrival arrival) {
    return arrival.domain() == Domain.IDENTITY && database.options().network() == null;
  }

  /// Sends the next arrivals to live streams; returns whether there may be more. After an exception
  /// the feed must be discarded, since it may have skipped an arrival.
  boolean advance() {
    int count =
        ArrivalLog.after(
            database,
            newest.number(),
            CHUNK,
            arrival -> {
              follow(arrival);
              dispatch(arrival);
            });
    registry.send();
    return count == CHUNK;
  }

  private void dispatch(Arrival arrival) {
    Set<Subscriber> candidates =
        union(registry.find(arrival.tag()), registry.find(arrival.other()));
    boolean isIdentity = isIdentityOutsideRoster(arrival);
    Event found = candidates.isEmpty() && !isIdentity ? null : reads.event(arrival);
    if (found == null) {
      return;
    }
    Event event = withCursor(found, cursors::live);
    Set<Subscriber> coMembers = isIdentity ? coMembers(event.record().author()) : Set.of();
    if (isIdentity) {
      candidates = union(union(candidates, coMembers), partners(event.record().author()));
    }
    Predicate<Subscriber> isRecipient = reads.recipients(event, arrival);
    Map<Role, List<Subscriber>> recipientsByRole = new HashMap<>();
    for (Subscriber subscriber : candidates) {
      if (coMembers.contains(subscriber) || isRecipient.test(subscriber)) {
        Role role = reads.roleOf(event, subscriber);
        if (subscriber.recordDeliveryIfNew(event, role)) {
          recipientsByRole.computeIfAbsent(role, _ -> new ArrayList<>()).add(subscriber);
        }
      }
    }
    recipientsByRole.forEach(
        (role, users) -> registry.enqueue(EventReads.withRole(event, role), users));
    updateGroupSubscriptions(event, arrival);
  }

  private void updateGroupSubscriptions(Event event, Arrival arrival) {
    if (event.record() instanceof MemberOp op) {
      for (Subscriber subscriber : List.copyOf(registry.find(arrival.tag()))) {
        registry.setMembership(subscriber, op.chat(), reads.roleOf(event, subscriber) != null);
      }
    } else if (event.record() instanceof ReadMark mark && event.kind() != ChatKind.DM) {
      // Subscribe the read mark's author to the group, which a flood of message requests may have
      // crowded out.
      Subscriber reader = registry.user(mark.author());
      if (reader != null) {
        registry.setMembership(reader, mark.chat(), true);
      }
    }
  }

  private static Set<Subscriber> union(Set<Subscriber> one, Set<Subscriber> other) {
    if (other.isEmpty()) {
      return one;
    }
    Set<Subscriber> all = new HashSet<>(one);
    all.addAll(other);
    return all;
  }

  /// Returns the subscribers who share an accepted group with a user.
  private Set<Subscriber> coMembers(Address user) {
    Set<Subscriber> found = new HashSet<>();
    Set<Hash> groups = partners.tryTake(1, clock.getAsLong()) ? chats.groups(user) : Set.of();
    for (Hash chat : groups) {
      Set<Subscriber> listening = registry.find(Tag.group(chat));
      if (!partners.tryTake(1 + ROWS_PER_CO_MEMBER * listening.size(), clock.getAsLong())) {
        break;
      }
      listening.stream()
          .filter(one -> one.groups().contains(chat) && coMemberLookup.areIn(chat, one.user()))
          .forEach(found::add);
    }
    return found;
  }

  /// The subscribers who have a dialog with a user.
  private Set<Subscriber> partners(Address user) {
    Set<Subscriber> found = new HashSet<>();
    for (byte list : new byte[] {InboxKeys.DIALOGS, InboxKeys.REQUESTS}) {
      if (partners.tryTake(1, clock.getAsLong())) {
        Collection<Address> others = chats.dialogs(user, list).values();
        partners.takeInAdvance(others.size(), clock.getAsLong());
        others.stream().map(registry::user).filter(Objects::nonNull).forEach(found::add);
      }
    }
    return found;
  }
}
