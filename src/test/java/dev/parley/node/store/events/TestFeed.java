package dev.parley.node.store.events;

import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.Arrival;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// The feed of a [TestStore], with streams that a test opens and closes.
public final class TestFeed {

  private static final String LISTENER = "listener";

  /// Enough for a few events, so that what was missed comes in several pages.
  private static final int PAGE_BYTES = 2_000;

  final EventCursors cursors;
  final EventFeed feed;
  final List<LiveEvents> sent = new ArrayList<>();
  private final List<TestStream> streams = new ArrayList<>();
  private long numbers;

  /// What the monotonic clock says.
  long nowMs;

  public TestFeed(TestStore store) {
    this(store, SubscriberRegistry.MAX_MEMBERSHIPS);
  }

  public TestFeed(TestStore store, long maxMemberships) {
    this(store, maxMemberships, "16Uiu2HAmFirst1");
  }

  TestFeed(TestStore store, long maxMemberships, String peerId) {
    cursors = new EventCursors(peerId, store.database.epoch());
    feed =
        new EventFeed(
            store.database, cursors, this::take, new Random(1), () -> nowMs, maxMemberships);
  }

  private Future<?> take(String listener, LiveEvents told, boolean wantsReply) {
    sent.add(told);
    streams.forEach(stream -> stream.take(told));
    return Future.succeededFuture();
  }

  /// The cursor of a stream that has come as far as an arrival.
  public String cursorAt(Arrival arrival) {
    return cursors.live(arrival.cursor());
  }

  /// Opens a stream that begins now.
  public TestStream open(Address user) {
    return open(user, null);
  }

  public TestStream open(Address user, String cursor) {
    TestStream stream = new TestStream(++numbers, user, cursor);
    streams.add(stream);
    return stream.open(feed, LISTENER, PAGE_BYTES);
  }

  void close(TestStream stream) {
    feed.close(new EventQuery.Close(LISTENER, stream.number));
  }

  /// Tells all streams what has arrived.
  public void advance() {
    while (feed.advance()) {}
  }
}
