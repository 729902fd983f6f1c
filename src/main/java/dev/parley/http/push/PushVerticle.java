package dev.parley.http.push;

import dev.parley.bus.Addresses;
import dev.parley.bus.Event;
import dev.parley.bus.EventQuery;
import dev.parley.bus.EventsClient;
import dev.parley.bus.Query;
import dev.parley.bus.ReaderClient;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies users whose page is closed of messages in conversations that they have accepted, or that
 * a fellow member of one of their groups or of their private network has begun. Messages from
 * strangers cause no notification.
 */
public final class PushVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(PushVerticle.class);

  private static final long TICK_MS = 500;
  private static final long SAVE_MS = 5_000;
  private static final int MAX_QUERIES = 8;
  private static final int WORKERS = 4;

  /**
   * @param until when the user may get the next notification, by a monotonic clock
   * @param visits the user's visit count at the time of the notification
   */
  private record Notified(long until, long visits) {}

  private final WebPush push;
  private final Addresses addresses;
  private final Predicate<Address> isThere;
  private final PushMetrics metrics;
  private final Map<Address, PendingNotification> news = new HashMap<>();
  private final LimitedQueue<PendingNotification> decisions =
      new LimitedQueue<>(MAX_QUERIES, this::decide);

  /** Users who were notified recently, and get no further notification yet. */
  private final Map<Address, Notified> quiet = new HashMap<>();

  private WorkerExecutor worker;
  private ReaderClient reader;
  private PushFeed feed;
  private PushSender sender;
  private Future<Void> saving = Future.succeededFuture();

  /**
   * @param isThere whether a user has a stream of events open; thread-safe
   */
  public PushVerticle(
      WebPush push, Addresses addresses, Predicate<Address> isThere, PushMetrics metrics) {
    this.push = push;
    this.addresses = addresses;
    this.isThere = isThere;
    this.metrics = metrics;
  }

  @Override
  public Future<?> start() {
    // DNS lookups may be slow, and must not block the shared worker pool.
    worker = vertx.createSharedWorkerExecutor("parley-push-" + deploymentID(), WORKERS);
    reader = new ReaderClient(vertx, addresses, MAX_QUERIES);
    sender = new PushSender(vertx, push, worker, metrics);
    feed = new PushFeed(new EventsClient(vertx, addresses), this::arrived);
    vertx.setPeriodic(TICK_MS, timer -> tick());
    vertx.setPeriodic(EventQuery.CHECK_MS, timer -> feed.check());
    vertx.setPeriodic(SAVE_MS, timer -> save());
    return feed.start();
  }

  @Override
  public Future<?> stop() {
    return saving.eventually(this::save).eventually(worker::close);
  }

  private void tick() {
    feed.follow(push.subscriptions().users());
    quiet.keySet().removeIf(user -> !isQuiet(user));
  }

  private Future<Void> save() {
    if (saving.isComplete()) {
      saving = worker.executeBlocking(this::write);
    }
    return saving;
  }

  private Void write() {
    push.subscriptions().removeOld(System.currentTimeMillis());
    List<String> lines = push.subscriptions().changes();
    try {
      if (lines != null) {
        new PushFiles(push.options().directory()).write(lines);
      }
    } catch (IOException e) {
      LOG.warn("the push subscriptions cannot be saved: {}", e.toString());
      push.subscriptions().keepChanges();
    }
    return null;
  }

  private void arrived(Address user, Event event) {
    if (!PendingNotification.deservesNotification(user, event) || isQuiet(user)) {
      return;
    }
    PendingNotification latest = news.get(user);
    if (latest == null) {
      PendingNotification first = new PendingNotification(user);
      latest = first;
      news.put(user, first);
      // Wait first: a user who has the page open, or is just opening it, needs no notification.
      vertx.setTimer(push.options().delay().toMillis(), timer -> notifyUser(first));
    }
    latest.add(event);
    if (latest.isFull()) {
      notifyUser(latest);
    }
  }

  private void notifyUser(PendingNotification latest) {
    if (news.remove(latest.user, latest) && !isThere.test(latest.user)) {
      decisions.add(latest);
    }
  }

  private Future<?> decide(PendingNotification latest) {
    return reader
        .shouldNotify(new Query.ShouldNotify(latest.user, latest.news()))
        .onSuccess(
            yes -> {
              if (yes) {
                notify(latest.user);
              }
            });
  }

  private boolean isQuiet(Address user) {
    Notified last = quiet.get(user);
    return last != null
        && last.until() - System.nanoTime() > 0
        && last.visits() == push.subscriptions().visits(user);
  }

  private void notify(Address user) {
    if (isQuiet(user) || isThere.test(user)) {
      return;
    }
    long until = System.nanoTime() + push.options().quiet().toNanos();
    quiet.put(user, new Notified(until, push.subscriptions().visits(user)));
    push.subscriptions().of(user).forEach(sender::send);
  }
}
