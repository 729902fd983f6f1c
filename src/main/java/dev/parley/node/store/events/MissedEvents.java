package dev.parley.node.store.events;

import dev.parley.node.bus.events.Event;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.InboxChats;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the events that a stream has missed since its cursor, page by page.
final class MissedEvents {

  /// The maximum number of missed arrivals to replay. Beyond it, the client must resync.
  static final int MAX_MISSED = 1 << 17;

  /// The maximum number of arrivals to read for a page, since some no longer produce an event.
  private static final int MAX_ARRIVALS_PER_PAGE = 1_000;

  /// A page of events.
  ///
  /// @param last the last arrival that was looked at
  /// @param complete whether the stream has caught up
  record Page(List<Event> events, @Nullable Arrival last, boolean complete) {}

  private final Database database;
  private final ArrivalIndex index;
  private final EventReads reads;
  private final InboxChats chats;

  MissedEvents(Database database, ArrivalIndex index, EventReads reads) {
    this.database = database;
    this.index = index;
    this.reads = reads;
    chats = new InboxChats(database);
  }

  /// The first events after an arrival, null if there are too many.
  ///
  /// @param coMembers the co-members whose identities the subscriber may have missed
  @Nullable Page after(
      long number, Subscriber subscriber, Set<Address> coMembers, int maxMissed, int maxBytes) {
    long[] missed = find(number, subscriber, coMembers);
    if (missed == null || missed.length > maxMissed) {
      return null;
    }
    List<Event> events = new ArrayList<>();
    Arrival last = null;
    long bytes = 0;
    for (int i = 0; i < missed.length; i++) {
      if (last != null && (i >= MAX_ARRIVALS_PER_PAGE || bytes >= maxBytes)) {
        return new Page(events, last, false);
      }
      boolean isRepeated = i > 0 && missed[i] == missed[i - 1];
      Arrival arrival = isRepeated ? null : ArrivalLog.at(database, missed[i]);
      if (arrival == null) {
        continue;
      }
      Event event = reads.event(arrival, subscriber, coMembers);
      if (event != null) {
        events.add(event);
        bytes += Listener.bytes(event);
      }
      last = arrival;
    }
    return new Page(events, last, true);
  }

  /// The numbers of arrivals that may concern a user, in order; null if there are too many. An
  /// arrival that matches two tags appears twice.
  private long @Nullable [] find(long after, Subscriber subscriber, Set<Address> coMembers) {
    Numbers found = new Numbers();
    index.find(Tag.user(subscriber.user()), after, MAX_MISSED + 1, found::add);
    for (Hash chat : subscriber.groups()) {
      index.find(Tag.group(chat), after, found.left(), found::add);
    }
    for (Address peer : chats.dialogs(subscriber.user(), InboxKeys.DIALOGS).values()) {
      index.find(Tag.identity(peer), after, 1, found::add);
    }
    coMembers.forEach(coMember -> index.find(Tag.identity(coMember), after, 1, found::add));
    return found.inOrder();
  }

  private static final class Numbers {

    private long[] numbers = new long[64];
    private int count;

    int left() {
      return MAX_MISSED + 1 - count;
    }

    void add(long number) {
      if (count == numbers.length) {
        numbers = Arrays.copyOf(numbers, 2 * count);
      }
      numbers[count++] = number;
    }

    long @Nullable [] inOrder() {
      if (count > MAX_MISSED) {
        return null;
      }
      long[] sorted = Arrays.copyOf(numbers, count);
      Arrays.sort(sorted);
      return sorted;
    }
  }
}
