package dev.parley.node.http;

import static dev.parley.Wait.await;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/// An event feed that a test fills and disturbs. Every stream gets every event.
public final class FakeFeed {

  /// Events of a page.
  private static final int PAGE = 10;

  public final AtomicInteger reads = new AtomicInteger();
  final AtomicInteger checks = new AtomicInteger();

  private final Vertx vertx;
  private final Context context;
  private final List<Event> arrived = new ArrayList<>();
  private final List<Message<EventQuery>> held = new ArrayList<>();
  private final Map<String, Listener> listeners = new HashMap<>();
  private Refusal refusal;
  private Resync resync;
  private boolean losing;
  private boolean holding;

  private static final class Listener {

    final long session = System.nanoTime();
    final TreeSet<Long> live = new TreeSet<>();
    long sent;
  }

  private FakeFeed(Vertx vertx) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
  }

  static FakeFeed on(Vertx vertx, Addresses addresses) {
    FakeFeed feed = new FakeFeed(vertx);
    feed.run(() -> vertx.eventBus().consumer(addresses.events(), feed::answer));
    return feed;
  }

  /// Lets records arrive, in one message to each listener.
  public FakeFeed add(SignedRecord... records) {
    return run(() -> {
      List<Event> added = new ArrayList<>();
      for (SignedRecord record : records) {
        String cursor = "c" + (arrived.size() + 1);
        added.add(new Event(cursor, record, ChatKind.GROUP, null, Role.MEMBER));
        arrived.add(added.getLast());
      }
      listeners.forEach((address, listener) -> tell(address, listener, added));
    });
  }

  /// Closes all live streams, as if their users were in too many groups.
  public FakeFeed evicts() {
    return run(() ->
        listeners.forEach((address, listener) -> {
          List<Long> streams = List.copyOf(listener.live);
          listener.live.clear();
          vertx.eventBus().send(address, new LiveEvents(++listener.sent, List.of(), streams));
        }));
  }

  /// Forgets all listeners, as a new process would.
  public FakeFeed restart() {
    return run(listeners::clear);
  }

  /// Loses what is sent from now on, or no longer.
  public FakeFeed loses(boolean messages) {
    return run(() -> losing = messages);
  }

  /// Refuses reads, or no longer if null.
  public FakeFeed refuses(Refusal reason) {
    return run(() -> refusal = reason);
  }

  /// Answers no read from now on, or all of them.
  public FakeFeed holds(boolean reads) {
    return run(() -> {
      holding = reads;
      List<Message<EventQuery>> waiting = List.copyOf(held);
      held.clear();
      waiting.forEach(this::answer);
    });
  }

  /// The next read starts from here, because events are missing.
  public FakeFeed forgets(Resync reason) {
    return run(() -> resync = reason);
  }

  /// Number of streams that get live events.
  public int live() {
    AtomicInteger live = new AtomicInteger();
    run(() -> listeners.values().forEach(one -> live.addAndGet(one.live.size())));
    return live.get();
  }

  private FakeFeed run(Runnable step) {
    Promise<Void> done = Promise.promise();
    context.runOnContext(_ -> {
      step.run();
      done.complete();
    });
    await(done.future());
    return this;
  }

  private void tell(String address, Listener listener, List<Event> events) {
    List<Long> streams = List.copyOf(listener.live);
    if (streams.isEmpty()) {
      return;
    }
    LiveEvents message =
        new LiveEvents(
            ++listener.sent,
            events.stream().map(event -> new LiveEvents.Delivery(event, streams)).toList());
    if (!losing) {
      vertx.eventBus().send(address, message);
    }
  }

  private void answer(Message<EventQuery> message) {
    switch (message.body()) {
      case EventQuery.Read read -> {
        reads.incrementAndGet();
        if (holding) {
          held.add(message);
        } else if (refusal == null) {
          message.reply(page(read));
        } else {
          message.fail(refusal.ordinal(), "asked to fail");
        }
      }
      case EventQuery.Close close -> listener(close.listener()).live.remove(close.stream());
      case EventQuery.Check check -> {
        checks.incrementAndGet();
        Listener listener = listener(check.listener());
        message.reply(
            new EventQuery.Checked(listener.session, listener.sent, "c" + arrived.size()));
      }
      case EventQuery.Relay _, EventQuery.OlderPosition _, EventQuery.Confirm _ -> {}
    }
  }

  private EventPage page(EventQuery.Read read) {
    Listener listener = listener(read.listener());
    int from = read.after() == null ? arrived.size() : Integer.parseInt(read.after().substring(1));
    Resync missing = resync;
    resync = null;
    from = missing == null ? from : arrived.size();
    int to = Math.min(arrived.size(), from + PAGE);
    boolean live = to == arrived.size();
    if (live) {
      listener.live.add(read.stream());
    }
    return new EventPage(arrived.subList(from, to), "c" + to, live, missing, listener.session);
  }

  private Listener listener(String address) {
    return listeners.computeIfAbsent(address, _ -> new Listener());
  }
}
