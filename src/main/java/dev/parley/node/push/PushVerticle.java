package dev.parley.node.push;

import static java.util.Objects.requireNonNull;

import dev.parley.base.async.Alarm;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Notification;
import dev.parley.node.bus.Notification.Cause;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.EventsClient;
import dev.parley.node.pool.Pool;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.MentionHint;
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
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends a push for each unread message in a conversation that its user has accepted, or that a
/// co-member has begun. Strangers and blocked people cause none, and muted chats only with a
/// mention hint. Join requests and approvals cause one too.
public final class PushVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(PushVerticle.class);

  private static final long TICK_MS = 500;
  private static final long IDLE_TICK_MS = 5_000;
  private static final long SAVE_MS = 5_000;
  private static final int MAX_QUERIES = 8;
  private static final int WORKERS = 4;

  private static final int MAX_DELAYED = 100_000;

  private static final int TEXT = 0;

  /// The type of a call's heartbeats. A response can neither edit nor delete a text.
  private static final int RESPONSE = 19;

  /// A notification that is delayed until `dueMs`, because it may be read or answered first.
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
  private final PushLimits limits = new PushLimits();
  private final MutedTexts mutedTexts = new MutedTexts();

  private Alarm ticks;
  private WorkerExecutor worker;
  private ReaderClient reader;
  private PushFeed feed;
  private PushSender sender;
  private Future<Void> saving = Future.succeededFuture();
  private Future<?> sharing = Future.succeededFuture();

  /// @param isThere whether a user has a stream of events open; thread-safe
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
    sender = new PushSender(vertx, push, worker, metrics, this::hasNews);
    push.tests().sendWith(context, sender);
    feed = new PushFeed(new EventsClient(vertx, addresses), this::arrived);
    ticks = Alarm.of(vertx, this::tick);
    ticks.within(TICK_MS);
    vertx.setPeriodic(EventQuery.CHECK_MS, _ -> feed.check());
    vertx.setPeriodic(SAVE_MS, _ -> expire().eventually(this::save));
    // Follow a new subscriber immediately, or a message before the next tick would trigger no push.
    push.subscriptions().onNewUser(user -> context.runOnContext(_ -> feed.add(user)));
    return feed.start();
  }

  @Override
  public Future<?> stop() {
    sender.stop();
    return saving.eventually(this::save).eventually(worker::close).eventually(sender::close);
  }

  private void tick() {
    boolean hasWork = isInPool || limits.hasDeferred() || !delayed.isEmpty();
    ticks.within(hasWork ? TICK_MS : IDLE_TICK_MS);
    feed.follow(push.subscriptions().users());
    if (sharing.isComplete()) {
      sharing = shared.shareAll();
    }
    limits.release(monotonicMs()).forEach(user -> send(user, sender::send));
    while (!delayed.isEmpty() && delayed.peek().dueMs() <= monotonicMs()) {
      endOldestDelay();
    }
  }

  /// Expires unused subscriptions, except at a private node, where the roster bounds their number.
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
    List<Subscriptions.Entry> entries = push.subscriptions().changes();
    try {
      if (entries != null) {
        new PushFiles(requireNonNull(push.options().directory())).write(entries);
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
    boolean isOwn = event.record().author().equals(user);
    switch (event.record()) {
      case ReadMark read when isOwn ->
          push.subscriptions().recentNotifications(user).markRead(read.chat(), read.position());
      case Message message when !isOwn -> takeMessage(user, message);
      case MemberOp op when !isOwn && op.type() == OpType.ADD ->
          takeAdd(user, op, event.standing());
      case ReadMark _, Message _, MemberOp _, Identity _, FileRecord _ -> {}
    }
  }

  private void takeAdd(Address user, MemberOp add, @Nullable Role standing) {
    boolean isOfUser = add.target().equals(user);
    if (add.kind() != ChatKind.NETWORK) {
      // An open web client shows the new group, and its user may have joined there by a link.
      if (isOfUser && !isThere.test(user)) {
        consider(user, Notification.of(Cause.INVITATION, add), false);
      }
    } else if (isOfUser && isRecent(add.hlc())) {
      consider(user, Notification.of(Cause.APPROVAL, add), true);
    } else if (standing == Role.ADMIN && add.role() == Role.MEMBER && isRecent(add.hlc())) {
      // An applicant can publish a name only after joining, and the notification should show it.
      delay(user, Notification.of(Cause.REQUEST, add));
    }
  }

  private void takeMessage(Address user, Message message) {
    Notification notification = isRecent(message.hlc()) ? notificationOf(user, message) : null;
    if (notification == null) {
      return;
    }
    if (isThere.test(user)) {
      delay(user, notification);
    } else {
      consider(user, notification, false);
    }
  }

  /// Whether a record is new enough for a push. Anti-entropy sync can deliver old ones.
  private boolean isRecent(long hlc) {
    return clock.millis() - Hlc.physicalMs(hlc) <= Hlc.DAY_MS;
  }

  private @Nullable Notification notificationOf(Address user, Message message) {
    boolean isMuted = push.subscriptions().mutes(user).has(message.chat(), clock.millis());
    if (message.directive().isAddressed()) {
      Hash target = isMuted ? MentionHint.targetOf(message) : null;
      return target == null
          ? null
          : mutedTexts.addHint(user, message.chat(), message.author(), target);
    }
    if (message.type() == TEXT) {
      return isMuted
          ? mutedTexts.addText(user, Notification.of(message))
          : Notification.of(message);
    }
    if (message.type() == RESPONSE) {
      return null;
    }
    // A delete of the text on display repeats its push, also that of an admin. So does any other
    // message of its author, which may be an edit, unless the chat is muted.
    RecentNotifications recent = push.subscriptions().recentNotifications(user);
    Notification deleted = recent.deletedBy(message);
    return deleted != null || isMuted
        ? deleted
        : recent.ofMessage(message.chat(), message.author());
  }

  private void delay(Address user, Notification notification) {
    if (delayed.size() == MAX_DELAYED) {
      endOldestDelay();
    }
    delayed.add(new Delayed(user, notification, monotonicMs() + push.options().delay().toMillis()));
    ticks.within(TICK_MS);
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
        .ask(new Query.ShouldNotify(batch.user, batch.notifications()))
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
      if (notification.cause() != Cause.INVITATION) {
        delay(user, notification);
      }
      return;
    }
    boolean isNew = push.subscriptions().recentNotifications(user).add(notification);
    if (verdict != PushClaims.Verdict.SEND) {
      return;
    }
    if (limits.tryAcquire(user, notification, monotonicMs())) {
      send(user, isNew ? sender::send : sender::repeat);
    } else {
      ticks.within(TICK_MS);
    }
  }

  /// Pushes to a user's browsers, unless everything was read or muted while the push was deferred.
  private void send(Address user, Consumer<Subscription> how) {
    if (hasNews(user)) {
      push.subscriptions().of(user).forEach(how);
    }
  }

  private boolean hasNews(Address user) {
    return !push.subscriptions().news(user, clock.millis()).isEmpty();
  }

  private static long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
