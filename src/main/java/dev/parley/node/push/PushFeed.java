package dev.parley.node.push;

import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.EventsClient;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Follows the events of many users, and reads lost events again. See [EventQuery]. Confined to one
/// Vert.x context.
final class PushFeed {

  private static final int MAX_READS = 8;

  private static final class Stream {
    final Address user;
    long number;
    @Nullable String cursor;

    Stream(Address user) {
      this.user = user;
    }
  }

  private final EventsClient feed;
  private final BiConsumer<Address, Event> handler;
  private final Map<Address, Stream> users = new HashMap<>();
  private final Map<Long, Stream> numbers = new HashMap<>();
  private final LimitedQueue<Stream> reads = new LimitedQueue<>(MAX_READS, this::read);
  private final List<Stream> failed = new ArrayList<>();
  private long lastNumber;
  private long session;

  /// The sequence number of the last [LiveEvents] received.
  private long received;

  /// The sequence number that [#received] must reach by the next check, or events were lost.
  private long expected;

  PushFeed(EventsClient feed, BiConsumer<Address, Event> handler) {
    this.feed = feed;
    this.handler = handler;
  }

  Future<Void> start() {
    return feed.listen(this::live);
  }

  /// Replaces the set of users whose events are followed.
  void follow(Set<Address> wanted) {
    for (Stream stream : List.copyOf(users.values())) {
      if (!wanted.contains(stream.user)) {
        users.remove(stream.user);
        numbers.remove(stream.number);
        feed.close(stream.number);
      }
    }
    wanted.forEach(this::add);
  }

  /// Starts following a user's events.
  void add(Address user) {
    if (!users.containsKey(user)) {
      Stream stream = new Stream(user);
      users.put(user, stream);
      readFromCursor(stream);
    }
  }

  /// Sends a keep-alive to the feed, and detects lost events.
  void check() {
    failed.forEach(this::readFromCursor);
    failed.clear();
    if (!users.isEmpty()) {
      feed.check().onSuccess(this::checked);
    }
  }

  private void checked(EventQuery.Checked answer) {
    checkSession(answer.session());
    if (received < expected) {
      readAll();
      received = expected;
    } else if (received == answer.sent()) {
      numbers.values().forEach(stream -> stream.cursor = answer.cursor());
    }
    expected = answer.sent();
  }

  /// Reads all live streams again. The other streams are already being read.
  private void readAll() {
    List.copyOf(numbers.values()).forEach(this::readFromCursor);
  }

  /// Reads a stream again under a new number, so that live events still in transit are ignored.
  private void readFromCursor(Stream stream) {
    if (users.get(stream.user) != stream) {
      return;
    }
    if (numbers.remove(stream.number) != null) {
      feed.close(stream.number);
    }
    stream.number = ++lastNumber;
    reads.add(stream);
  }

  private Future<?> read(Stream stream) {
    long number = stream.number;
    return feed.read(number, stream.user, stream.cursor, Integer.MAX_VALUE)
        .onSuccess(page -> take(stream, number, page))
        .onFailure(_ -> failed.add(stream));
  }

  private void take(Stream stream, long number, EventPage page) {
    checkSession(page.session());
    if (users.get(stream.user) != stream || stream.number != number) {
      feed.close(number);
      return;
    }
    stream.cursor = page.cursor();
    page.events().forEach(event -> handler.accept(stream.user, event));
    if (page.live()) {
      numbers.put(number, stream);
    } else {
      reads.add(stream);
    }
  }

  private void live(LiveEvents events, Runnable onWritten) {
    boolean complete = events.number() == received + 1;
    received = events.number();
    if (!complete) {
      readAll();
    }
    for (LiveEvents.Delivery delivery : events.deliveries()) {
      for (long number : delivery.streams()) {
        Stream stream = numbers.get(number);
        if (stream != null && delivery.event() != null) {
          stream.cursor = delivery.event().cursor();
          handler.accept(stream.user, delivery.event());
        }
      }
    }
    events.evicted().stream()
        .map(numbers::get)
        .filter(Objects::nonNull)
        .forEach(this::readFromCursor);
    onWritten.run();
  }

  /// Resumes all streams from their cursors if the event feed has started a new session.
  private void checkSession(long current) {
    if (current != session) {
      session = current;
      received = 0;
      expected = 0;
      readAll();
    }
  }
}
