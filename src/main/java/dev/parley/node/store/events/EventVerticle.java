package dev.parley.node.store.events;

import dev.parley.base.async.Alarm;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.node.store.db.Workers;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles [EventQuery] and sends live events, on one worker thread. The feed exists only while
/// there are listeners, so that a node without streams needs no memory for it.
///
/// The writer wakes this verticle only if it has asked for that, which it does before each read of
/// the arrival log. Without listeners, the only reads are the samples, at most one a second.
public final class EventVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(EventVerticle.class);

  private final Addresses addresses;
  private final Database database;
  private final SignalRules signals;
  private final EventCursors cursors;
  private final RecentPositions positions;
  private final AtomicBoolean isWaiting;

  private @Nullable EventFeed feed;

  private MessageConsumer<EventQuery> queries;
  private MessageConsumer<Object> arrivals;
  private boolean advancing;
  private boolean stopped;

  /// @param isWaiting shared with the writer, which clears it when it sends a wakeup
  public EventVerticle(
      Addresses addresses, Database database, HybridClock clock, AtomicBoolean isWaiting) {
    this.isWaiting = isWaiting;
    this.cursors = new EventCursors(addresses.peerId(), database.epoch());
    this.positions = new RecentPositions(database, cursors, clock);
    this.addresses = addresses;
    this.database = database;
    this.signals = new SignalRules(database);
  }

  @Override
  public Future<?> start() {
    EventBus bus = vertx.eventBus();
    vertx.setPeriodic(EventQuery.CHECK_MS, _ -> forgetSilent());
    Alarm samples = Alarm.of(vertx, this::sample);
    arrivals =
        bus.localConsumer(
            addresses.arrivals(),
            _ -> {
              samples.within(RecentPositions.SAMPLE_MS);
              advance();
            });
    sample();
    queries = bus.<EventQuery>consumer(addresses.events()).handler(this::answer);
    return queries.completion();
  }

  @Override
  public Future<?> stop() {
    stopped = true;
    return Future.join(queries.unregister(), arrivals.unregister())
        .onComplete(_ -> feed = null)
        .compose(_ -> Workers.afterQueuedTasks(context));
  }

  private void sample() {
    isWaiting.set(true);
    try {
      if (!stopped) {
        positions.sample();
      }
    } catch (RuntimeException e) {
      LOG.debug("cannot read the end of the arrival log: {}", e.toString());
    }
  }

  /// Records a sibling's position. The feed catches up first, since the position is valid only for
  /// later cursors.
  private void confirm(EventQuery.Confirm confirm) {
    catchUp();
    cursors.confirm(confirm.peerId(), confirm.cursor());
  }

  /// Sends all new arrivals to live streams. A failure resets the feed, as in [#advance].
  private void catchUp() {
    try {
      while (feed != null && feed.advance()) {}
    } catch (RuntimeException e) {
      feed = null;
      throw e;
    }
  }

  private void forgetSilent() {
    if (feed != null) {
      feed.forgetSilent();
      feed = feed.hasListeners() ? feed : null;
    }
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private Future<?> send(String listener, LiveEvents events, boolean wantsReply) {
    if (wantsReply) {
      return vertx.eventBus().request(listener, events);
    }
    vertx.eventBus().send(listener, events);
    return Future.succeededFuture();
  }

  private void answer(Message<EventQuery> message) {
    EventQuery query = message.body();
    try {
      switch (query) {
        case EventQuery.Read read -> {
          catchUp();
          message.reply(feed().read(read));
        }
        case EventQuery.Check check -> message.reply(feed().check(check));
        case EventQuery.Relay relay -> message.reply(relay(relay.signal()));
        case EventQuery.OlderPosition older -> message.reply(positions.olderThan(older.ageMs()));
        case EventQuery.Confirm confirm -> confirm(confirm);
        case EventQuery.Close close -> {
          if (feed != null) {
            feed.close(close);
          }
        }
      }
    } catch (RefusedQuery e) {
      message.fail(e.refusal().ordinal(), e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("cannot answer {}", query.getClass().getSimpleName(), e);
      message.fail(Refusal.UNAVAILABLE.ordinal(), "the store cannot read; the node's log says why");
    }
  }

  private boolean relay(Signal signal) {
    boolean isAdmitted = signals.admit(signal);
    if (isAdmitted && feed != null) {
      feed.relay(signal);
    }
    return isAdmitted;
  }

  private EventFeed feed() {
    if (feed == null) {
      isWaiting.set(true);
      feed =
          new EventFeed(
              database,
              cursors,
              this::send,
              new SecureRandom(),
              EventVerticle::nowMs,
              SubscriberRegistry.MAX_MEMBERSHIPS);
    }
    return feed;
  }

  /// Advances the feed one chunk at a time, so that requests are answered in between.
  private void advance() {
    if (advancing || feed == null) {
      return;
    }
    isWaiting.set(true);
    try {
      if (feed.advance()) {
        advancing = true;
        context.runOnContext(_ -> {
          advancing = false;
          advance();
        });
      }
    } catch (RuntimeException e) {
      // The listeners notice that the feed was reset, and read all their streams again.
      feed = null;
      LOG.error("cannot read the arrival log", e);
    }
  }
}
