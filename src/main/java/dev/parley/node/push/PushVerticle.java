package dev.parley.node.push;

import static java.util.Objects.requireNonNull;

import dev.parley.base.TokenBuckets;
import dev.parley.base.async.Alarm;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Notification;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.EventsClient;
import dev.parley.node.pool.Pool;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a push for each unread message in a conversation that its user has accepted, or that a
 * co-member has begun. Strangers, blocked people and muted chats cause none.
 */
public final class PushVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(PushVerticle.class);

  private static final long TICK_MS = 500;
  private static final long IDLE_TICK_MS = 5_000;
  private static final long SAVE_MS = 5_000;
  private static final int MAX_QUERIES = 8;
  private static final int WORKERS = 4;

  private static final int MAX_DELAYED = 100_000;

  /**
   * The push rate limit per user, since push services throttle browser wake-ups. Faster messages
   * are coalesced.
   */
  private static final int PER_SECOND = 1;

  private static final int BURST = 30;

  private static final int TEXT = 0;

  /**
   * A notification that is delayed until {@code dueMs}, because its user is online and may read the
   * message first.
   */
  private record Delayed(Address user, Notification notification, long dueMs) {}

  private final WebPush push;
  private final SharedSubscriptions shared;
  private final PushClaims claims;
  private final Addresses addresses;
  private final InstantSource clock;
  private final Predicate<Address> isThere;
  private final PushMetrics metrics;
  private final boolean isInPool;
  private final boolean isPrivate;
  private final Map<Address, PendingNotification> pending = new HashMap<>();
  private final LimitedQueue<PendingNotification> decisions =
      new LimitedQueue<>(MAX_QUERIES, this::decide);
  private final Queue<Delayed> delayed = new ArrayDeque<>();
  private final TokenBuckets<Address> rates =
      new TokenBuckets<>(PER_SECOND, BURST, Subscriptions.MAX);

  /** Users whose next push waits for their rate limit. */
  private final Set<Address> throttled = new HashSet<>();

  private Alarm ticks;
  private WorkerExecutor worker;
  private ReaderClient reader;
  private PushFeed feed;
  private PushSender sender;
  private Future<Void> saving = Future.succeededFuture();
  private Future<?> sharing = Future.succeededFuture();

  /**
   * @param isThere whether a user has a stream of events open; thread-safe
   */
  public PushVerticle(
      WebPush push,
      SharedSubscriptions shared,
      Pool pool,
      Addresses addresses,
      InstantSource clock,
      Predicate<Address> isThere,
      PushMetrics metrics,
      boolean isPrivate) {
    this.push = push;
    this.shared = shared;
    this.claims = new PushClaims(pool, push.subscriptions(), isThere, clock.millis());
    this.addresses = addresses;
    this.clock = clock;
    this.isThere = isThere;
    this.metrics = metrics;
    this.isInPool = pool != Pool.NONE;
    this.isPrivate = isPrivate;
  }

  @Override
  public Future<?> start() {
    // DNS lookups may be slow, and must not block the shared worker pool.
    worker = vertx.createSharedWorkerExecutor("parley-push-" + deploymentID(), WORKERS);
    reader = new ReaderClient(vertx, addresses, MAX_QUERIES);
    sender = new PushSender(vertx, push, worker, metrics);
    feed = new PushFeed(new EventsClient(vertx, addresses), this::arrived);
    ticks = Alarm.of(vertx, this::tick);
    ticks.within(TICK_MS);
    vertx.setPeriodic(EventQuery.CHECK_MS, timer -> feed.check());
    vertx.setPeriodic(SAVE_MS, timer -> expire().eventually(this::save));
    // Follow a new subscriber immediately, or a message before the next tick would trigger no push.
    push.subscriptions().onNewUser(user -> context.runOnContext(now -> feed.add(user)));
    return feed.start();
  }

  @Override
  public Future<?> stop() {
    return saving.eventually(this::save).eventually(worker::close);
  }

  private void tick() {
    boolean hasWork = isInPool || !throttled.isEmpty() || !delayed.isEmpty();
    ticks.within(hasWork ? TICK_MS : IDLE_TICK_MS);
    feed.follow(push.subscriptions().users());
    if (sharing.isComplete()) {
      sharing = shared.shareAll();
    }
    throttled.removeIf(this::trySend);
    while (!delayed.isEmpty() && delayed.peek().dueMs() <= monotonicMs()) {
      endOldestDelay();
    }
  }

  /**
   * Expires unused subscriptions, except at a private node, where the roster bounds their number.
   */
  private Future<?> expire() {
    return isPrivate
        ? Future.succeededFuture()
        : reader.confirmedTimeMs().onSuccess(push.subscriptions()::removeOld);
  }

  private Future<Void> save() {
    if (saving.isComplete()) {
      saving = worker.executeBlocking(this::write);
    }
    return saving;
  }

  private @Nullable Void write() {
    List<String> lines = push.subscriptions().changes();
    try {
      if (lines != null) {
        new PushFiles(requireNonNull(push.options().directory())).write(lines);
      }
    } catch (IOException e) {
      LOG.warn("the push subscriptions cannot be saved: {}", e.toString());
      push.subscriptions().keepChanges();
    }
    return null;
  }

  private void arrived(Address user, Event event) {
    if (event.isSilent()) {
      return;
    }
    if (event.record().author().equals(user)) {
      if (event.record() instanceof ReadMark read) {
        push.subscriptions().recentNotifications(user).markRead(read.chat(), read.position());
      }
    } else if (event.record() instanceof Message message) {
      if (!message.directive().isAddressed()) {
        takeMessage(user, message);
      }
    } else if (event.record() instanceof MemberOp op && invites(user, op) && !isThere.test(user)) {
      // Notify only offline users: an open web client shows the new group, and its user may have
      // joined there by a link.
      consider(user, new Notification(op.chat(), false, op.author(), null, op.hlc()), false);
    }
  }

  private static boolean invites(Address user, MemberOp op) {
    return op.type() == OpType.ADD && op.target().equals(user) && op.kind() != ChatKind.NETWORK;
  }

  private void takeMessage(Address user, Message message) {
    Notification notification = notificationOf(user, message);
    // Skip old messages, which anti-entropy sync can deliver late.
    if (notification == null || clock.millis() - Hlc.physicalMs(message.hlc()) > Hlc.DAY_MS) {
      return;
    }
    if (isThere.test(user)) {
      delay(user, notification);
    } else {
      consider(user, notification, false);
    }
  }

  private void delay(Address user, Notification notification) {
    if (delayed.size() == MAX_DELAYED) {
      endOldestDelay();
    }
    delayed.add(new Delayed(user, notification, monotonicMs() + push.options().delay().toMillis()));
    ticks.within(TICK_MS);
  }

  /**
   * Returns the notification for a text message. Any other message may delete or edit the text on
   * display, so it repeats the chat's last notification if the author is the same.
   */
  private @Nullable Notification notificationOf(Address user, Message message) {
    if (message.type() == TEXT) {
      boolean inDialog = message.kind() == ChatKind.DM;
      return new Notification(
          message.chat(), inDialog, message.author(), message.key(), message.hlc());
    }
    Notification shown = push.subscriptions().recentNotifications(user).in(message.chat());
    return shown != null && !shown.invites() && shown.author().equals(message.author())
        ? shown
        : null;
  }

  private void endOldestDelay() {
    Delayed oldest = delayed.remove();
    consider(oldest.user(), oldest.notification(), true);
  }

  private void consider(Address user, Notification notification, boolean hasWaited) {
    if (push.subscriptions().mutes(user).silences(notification, clock.millis())) {
      return;
    }
    PendingNotification batch = pending.computeIfAbsent(user, PendingNotification::new);
    batch.add(notification, hasWaited);
    if (batch.isFull()) {
      pending.remove(user);
    }
    decisions.add(batch);
  }

  private Future<?> decide(PendingNotification batch) {
    pending.remove(batch.user, batch);
    return reader
        .shouldNotify(new Query.ShouldNotify(batch.user, batch.notifications()))
        .compose(
            notices -> Future.all(notices.all().stream().map(one -> claim(batch, one)).toList()));
  }

  private Future<?> claim(PendingNotification batch, Notification.Notice notice) {
    Address user = batch.user;
    Notification notification = notice.notification();
    Address starter = notice.starter();
    if (starter != null && push.subscriptions().mutes(user).has(starter, clock.millis())) {
      return Future.succeededFuture();
    }
    return claims
        .claim(user, notification, batch.hasWaited(notification))
        .onSuccess(verdict -> notify(user, notification, verdict));
  }

  private void notify(Address user, Notification notification, PushClaims.Verdict verdict) {
    if (verdict == PushClaims.Verdict.ONLINE) {
      if (!notification.invites()) {
        delay(user, notification);
      }
      return;
    }
    push.subscriptions().recentNotifications(user).add(notification);
    if (verdict == PushClaims.Verdict.SEND && !trySend(user)) {
      throttled.add(user);
      ticks.within(TICK_MS);
    }
  }

  private boolean trySend(Address user) {
    if (!rates.tryTake(user, monotonicMs())) {
      return false;
    }
    push.subscriptions().of(user).forEach(sender::send);
    return true;
  }

  private static long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
