package dev.parley.store;

import dev.parley.base.TokenBucket;
import dev.parley.bus.Event;
import dev.parley.bus.EventPage;
import dev.parley.bus.EventPage.Resync;
import dev.parley.bus.EventQuery;
import dev.parley.protocol.Address;
import dev.parley.protocol.Domain;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Role;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells live streams what arrives, and gives streams that come back what they have missed. It
 * follows the rows of the arrivals, so it loses nothing however far it is behind the writer. For
 * one thread.
 */
final class EventFeed {

  private static final Logger LOG = LoggerFactory.getLogger(EventFeed.class);

  /** The arrivals to read in one go, so that requests do not wait for long. */
  private static final int CHUNK = 1_000;

  /**
   * Rows of inboxes to read in a second, for those who have a dialog with whom changes his
   * identity.
   */
  private static final int PARTNERS_PER_SECOND = 100_000;

  private final Database database;
  private final LongSupplier clock;
  private final TokenBucket partners;
  private final EventReads reads;
  private final InboxChats chats;
  private final ArrivalIndex index;
  private final Audience audience;
  private final MissedEvents missed;

  /** Streams cannot be resumed from before it. */
  private long oldest;

  /** The newest arrival of which live streams know. */
  private Arrival newest;

  /**
   * Reads all arrivals that are kept, which takes about a second for a million.
   *
   * @param clock a monotonic clock, in milliseconds
   */
  EventFeed(Database database, Listener.Wire wire, Random random, LongSupplier clock) {
    this.database = database;
    this.clock = clock;
    partners = new TokenBucket(PARTNERS_PER_SECOND, PARTNERS_PER_SECOND, clock.getAsLong());
    reads = new EventReads(database);
    chats = new InboxChats(database);
    index = new ArrivalIndex(random.nextLong());
    audience = new Audience(wire, random);
    missed = new MissedEvents(database, index, reads, audience);
    newest = Arrivals.last(database);
    try {
      Arrivals.after(database, -1, Integer.MAX_VALUE, this::follow);
    } catch (StoreException e) {
      LOG.warn("clients have to read their lists again: {}", e.getMessage());
      oldest = newest.number();
    }
  }

  /** Answers with what a stream has missed; without a cursor it begins with the next record. */
  EventPage read(EventQuery.Read query) {
    while (advance()) {}
    Listener listener = audience.heard(query.listener(), clock.getAsLong());
    audience.close(listener, query.stream());
    Subscriber subscriber = new Subscriber(query.user(), chats.groups(query.user()));
    if (query.after() == null) {
      return live(query, listener, subscriber, List.of(), null);
    }
    Resync resync = resync(query.after());
    if (resync != null) {
      return live(query, listener, subscriber, List.of(), resync);
    }
    MissedEvents.Page page =
        missed.after(Arrival.numberIn(query.after()), subscriber, query.maxBytes());
    if (page == null) {
      return live(query, listener, subscriber, List.of(), Resync.TOO_MUCH);
    }
    return page.complete()
        ? live(query, listener, subscriber, page.events(), null)
        : new EventPage(page.events(), page.last().cursor(), false, null, listener.session());
  }

  /** Why a stream cannot be resumed at a cursor, null if it can. */
  private Resync resync(String cursor) {
    long number = Arrival.numberIn(cursor);
    if (number >= 0 && number < Math.max(oldest, newest.number() - Arrivals.KEPT)) {
      return Resync.EXPIRED;
    }
    Arrival arrival = number < 0 ? null : Arrivals.at(database, number);
    return arrival != null && arrival.cursor().equals(cursor) ? null : Resync.UNKNOWN_CURSOR;
  }

  private EventPage live(
      EventQuery.Read query,
      Listener listener,
      Subscriber subscriber,
      List<Event> events,
      Resync resync) {
    audience.open(listener, query.stream(), subscriber);
    return new EventPage(events, newest.cursor(), true, resync, listener.session());
  }

  void close(EventQuery.Close query) {
    audience.close(audience.heard(query.listener(), clock.getAsLong()), query.stream());
  }

  EventQuery.Checked check(EventQuery.Check query) {
    Listener listener = audience.heard(query.listener(), clock.getAsLong());
    return new EventQuery.Checked(listener.session(), listener.sent(), newest.cursor());
  }

  /** Forgets listeners that have been silent for too long. */
  void forgetSilent() {
    audience.forgetSilent(clock.getAsLong() - 3 * EventQuery.CHECK_MS);
  }

  boolean hasListeners() {
    return audience.hasListeners();
  }

  private void follow(Arrival arrival) {
    index.add(arrival);
    newest = arrival;
  }

  /** Tells live streams of the next arrivals; returns whether there may be more. */
  boolean advance() {
    int count =
        Arrivals.after(
            database,
            newest.number(),
            CHUNK,
            arrival -> {
              follow(arrival);
              tell(arrival);
            });
    audience.send();
    return count == CHUNK;
  }

  private void tell(Arrival arrival) {
    Set<Subscriber> candidates = find(arrival);
    boolean isIdentity = arrival.domain() == Domain.IDENTITY;
    Event event = candidates.isEmpty() && !isIdentity ? null : reads.event(arrival);
    if (event == null) {
      return;
    }
    if (isIdentity) {
      candidates = union(candidates, partners(event.record().author()));
    }
    Map<Role, List<Subscriber>> told = new HashMap<>();
    for (Subscriber subscriber : candidates) {
      if (reads.concerns(event, arrival, subscriber)) {
        Role standing = reads.standing(event, subscriber);
        if (subscriber.isNews(event, standing)) {
          told.computeIfAbsent(standing, absent -> new ArrayList<>()).add(subscriber);
        }
      }
    }
    told.forEach(
        (standing, users) -> audience.tell(EventReads.withStanding(event, standing), users));
    if (event.record() instanceof MemberOp op) {
      for (Subscriber subscriber : List.copyOf(audience.find(arrival.tag()))) {
        audience.member(subscriber, op.chat(), reads.standing(event, subscriber) != null);
      }
    }
  }

  /** Those with live streams whom an arrival may concern by its tags. */
  private Set<Subscriber> find(Arrival arrival) {
    long group = Tag.groupOfReads(arrival.other());
    Set<Subscriber> others = audience.find(group == Tag.NONE ? arrival.other() : group);
    boolean isCrowd = group != Tag.NONE && others.size() > Audience.MAX_READERS;
    return union(audience.find(arrival.tag()), isCrowd ? Set.of() : others);
  }

  private static Set<Subscriber> union(Set<Subscriber> one, Set<Subscriber> other) {
    if (other.isEmpty()) {
      return one;
    }
    Set<Subscriber> all = new HashSet<>(one);
    all.addAll(other);
    return all;
  }

  /** Those with live streams who are in a dialog with a user. */
  private Set<Subscriber> partners(Address user) {
    Set<Subscriber> found = new HashSet<>();
    for (byte list : new byte[] {InboxKeys.DIALOGS, InboxKeys.REQUESTS}) {
      if (partners.tryTake(1, clock.getAsLong())) {
        Collection<Address> others = chats.dialogs(user, list).values();
        partners.takeInAdvance(others.size(), clock.getAsLong());
        others.stream().map(audience::user).filter(Objects::nonNull).forEach(found::add);
      }
    }
    return found;
  }
}
