package dev.parley.node.store.events;

import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.bus.events.LiveEvents.Delivery;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.List;

/// A client's stream of events, with what it was told and where it is.
public final class TestStream {

  final long number;
  public final Address user;
  public final List<Event> events = new ArrayList<>();
  public final List<Resync> resyncs = new ArrayList<>();
  public String cursor;
  public boolean live;

  TestStream(long number, Address user, String cursor) {
    this.number = number;
    this.user = user;
    this.cursor = cursor;
  }

  /// Reads pages until nothing is missing.
  TestStream open(EventFeed feed, String listener, int maxBytes) {
    while (feed.advance()) {}
    while (!live) {
      page(
          feed.read(
              new EventQuery.Read(listener, number, user, cursor, Integer.MAX_VALUE, maxBytes)));
    }
    return this;
  }

  void page(EventPage page) {
    events.addAll(page.events());
    cursor = page.cursor();
    live = page.live();
    if (page.resync() != null) {
      resyncs.add(page.resync());
    }
  }

  void take(LiveEvents told) {
    for (Delivery delivery : told.deliveries()) {
      if (live && delivery.event() != null && delivery.streams().contains(number)) {
        events.add(delivery.event());
        cursor = delivery.event().cursor();
      }
    }
    live &= !told.evicted().contains(number);
  }

  /// The records that it was told of, by their keys.
  public List<Hash> keys() {
    return events.stream().map(event -> event.record().key()).toList();
  }
}
