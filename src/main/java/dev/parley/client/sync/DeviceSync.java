package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Backoff;
import dev.parley.base.BoundedMap;
import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.PurgeIndex;
import dev.parley.client.conversation.RosterFacts;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.http.NodeList;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.Position;
import dev.parley.client.store.PurgeLog;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/// Syncs a device's store with its node in both directions. Live events, acknowledged sends and
/// [CatchUp] passes are stored through [Ingest]. [Reupload] restores the records that the node has
/// lost. Thread-safe; the methods block.
public final class DeviceSync {

  private static final int MAX_CHATS = 16_384;
  private static final Backoff REUPLOAD_BACKOFF = new Backoff(2_000, 600_000);

  /// The delay before checking that a sent message is still stored. Behind a load balancer, the
  /// node that acknowledged it can fail without interrupting the event stream.
  private static final long CHECK_AFTER_WRITE_MS = Duration.ofMinutes(1).toMillis();

  final EncryptedClient client;
  final ChatStorageImpl storage;
  final ReplicaApi api;
  final Ingest ingest;
  final Reupload reupload;

  private final ParleyClientImpl plain;
  private final Address self;
  private final LostJoins lostJoins;
  private final PurgeLog purges;

  /// For each chat, the event stream connection during which it was up to date.
  private final Map<Recipient, Long> current =
      Collections.synchronizedMap(new BoundedMap<>(MAX_CHATS));

  /// A generation counter for scheduled re-uploads, so that only the latest one runs.
  private final AtomicLong plans = new AtomicLong();

  private final AtomicBoolean isCheckPlanned = new AtomicBoolean();
  private volatile boolean hasRefused;

  public DeviceSync(EncryptedClient client, ChatStorageImpl storage) {
    this.client = client;
    this.storage = storage;
    this.plain = client.plain();
    this.self = plain.address();
    this.api = new ReplicaApi(plain);
    this.purges = new PurgeLog(storage);
    this.ingest = new Ingest(client, storage, chat -> facts(chat, _ -> false));
    this.reupload = new Reupload(this);
    this.lostJoins = new LostJoins(client, api, storage);
  }

  /// Returns the context of a chat's rules from the locally known ops, without a request.
  public ChatFacts facts(Recipient chat, Predicate<Address> blocked) {
    KeyChanges changes = client.latestKnownKeyChanges();
    if (!(chat instanceof Recipient.Group group)) {
      return ChatFacts.of(self, chat, null, blocked).withRetirements(changes::wasRetiredBefore);
    }
    ChatFacts facts = ChatFacts.ofGroup(self, client.knownGroupState(group.chat()), blocked);
    // Only in a listed group can a node add a key. Other groups may be older than the roster.
    boolean isListed = facts.group() != null && facts.group().requireGroup().isListed();
    boolean isRosterBinding = isListed && changes.hasRoster();
    return facts
        .withRetirements(changes::wasRetiredBefore)
        .with(
            new RosterFacts(
                group.chat(),
                changes.people(),
                knownPurges(),
                key -> isRosterBinding && !changes.wasAdmitted(key),
                changes::wasAdminAt));
  }

  /// Returns the purges that are in force according to the locally known roster.
  public PurgeIndex knownPurges() {
    return purges.update(client.knownPurges(), plain.nowMs());
  }

  /// Schedules the erasure of the texts whose purge can no longer be undone.
  public void schedulePurgedTexts() {
    knownPurges();
    purges.scheduleErasure(plain.nowMs());
  }

  /// Starts a sync pass over a chat, fetching the ops of an unknown group first.
  public CatchUp catchUp(Recipient chat) {
    return catchUp(chat, 0);
  }

  /// Starts a sync pass over a chat's messages since a time.
  public CatchUp catchUp(Recipient chat, long sinceMs) {
    return new CatchUp(this, chat, sinceMs);
  }

  /// Runs the first digest comparison of many passes, batching up to 256 in one request.
  public void compareAll(List<CatchUp> passes, BiConsumer<CatchUp, RuntimeException> failed) {
    Deque<CatchUp> left =
        passes.stream()
            .filter(pass -> pass.needsComparing(Position.START))
            .collect(Collectors.toCollection(ArrayDeque::new));
    while (!left.isEmpty()) {
      for (ReplicaApi.Comparison answer :
          api.compare(
              left.stream()
                  .limit(ReplicaApi.MAX_COMPARED)
                  .map(pass -> pass.question(Position.START))
                  .toList())) {
        CatchUp pass = left.remove();
        try {
          pass.take(answer);
        } catch (RuntimeException e) {
          failed.accept(pass, e);
        }
      }
    }
  }

  /// Returns the lower bound for syncing a chat: the retention cutoff or, in a group without
  /// history, a day before the user's first join. That margin covers texts and joins from skewed
  /// clocks.
  Position floorOf(Recipient chat) {
    Position cutoff = Position.atTime(cutoffMs());
    storage.inventory().removeBefore(chat.chat(self), cutoff);
    if (!(chat instanceof Recipient.Group group)) {
      return cutoff;
    }
    GroupState known = client.knownGroupState(group.chat());
    GroupState state =
        known == null || !known.membership(self).isMember() ? readGroup(chat) : known;
    long joined = state.membership(self).grants().stream().mapToLong(Grant::from).min().orElse(0);
    // Ignores a join timestamp in the future, which does not show when the user joined.
    boolean isInFuture = Hlc.physicalMs(joined) > plain.nowMs() + Limits.MAX_HLC_DISTANCE_MS;
    return isInFuture || state.hasHistory(client.knownGroupOps(group.chat()))
        ? cutoff
        : cutoff.orLater(Position.atTime(Math.max(0, Hlc.physicalMs(joined) - Hlc.DAY_MS)));
  }

  /// The time before which the node has deleted all messages. Nodes delete by whole days.
  private long cutoffMs() {
    long retentionDays = await(client.retentionMs()) / Hlc.DAY_MS;
    return Math.max(0, plain.nowMs() / Hlc.DAY_MS - retentionDays) * Hlc.DAY_MS;
  }

  /// Stores the renewals of a pinned text. Sync the group first: a later message may delete it.
  public void fetchRenewals(Hash group, Hash pin) {
    Recipient chat = new Recipient.Group(group);
    List<Message> records = Renewals.fetch(plain, group, pin, cutoffMs());
    if (!records.isEmpty()) {
      storage
          .skipped()
          .runBatch(
              records,
              some ->
                  ingest.ingestDecrypted(
                      chat,
                      Renewals.textAndEdits(pin, await(client.openAll(chat, some))),
                      _ -> {}));
    }
  }

  /// Returns the state of a group, fetching its new ops unless that was done within a minute.
  public GroupState groupState(Recipient group) {
    return noteJoin(group, inGroup(group, () -> await(client.groupState(group.chat(self)))));
  }

  GroupState readGroup(Recipient group) {
    return noteJoin(group, inGroup(group, () -> await(client.readGroup(group.chat(self)))));
  }

  private GroupState noteJoin(Recipient group, GroupState state) {
    noteJoin(group, state.membership(self).since());
    return state;
  }

  private void noteJoin(Recipient group, long joined) {
    long nowMs = plain.requests().earliestNowMs();
    if (Hlc.physicalMs(joined) > nowMs) {
      storage.chats().update(group, stored -> stored.addFutureJoin(joined, nowMs));
    }
  }

  /// Runs a request that requires membership. If the node has lost the user's join, tries to repair
  /// that first. If the user was removed, records that.
  public <T> T inGroup(Recipient chat, Supplier<T> request) {
    try {
      return request.get();
    } catch (ApiException refusal) {
      if (!refusal.code().equals("not_member")) {
        throw refusal;
      } else if (!lostJoins.isLost(chat.chat(self), refusal)) {
        setRemoved(chat, true);
        throw refusal;
      }
      reupload.offer(chat);
      if (lostJoins.tryLink(chat.chat(self))) {
        scheduleReupload(0, 0);
      }
      return request.get();
    }
  }

  /// Whether a refusal is only due to the node having lost the user's join of the chat or the
  /// network.
  public boolean isLostJoin(Recipient chat, ApiException refusal) {
    return refusal.code().equals("not_member") && lostJoins.isLost(chat.chat(self), refusal)
        || refusal.code().equals("not_invited")
            && lostJoins
                .network()
                .filter(network -> lostJoins.isLost(network, refusal))
                .isPresent();
  }

  /// Whether a refusal is worth retrying, because the node has merely lost the user's join of the
  /// network. If so, tries the stored invite link.
  public boolean mayBeAdmitted(Throwable failure) {
    Hash network = lostJoins.network().orElse(null);
    if (!ApiException.hasCode(failure, "not_invited") || network == null) {
      return false;
    } else if (!lostJoins.isLost(network, (ApiException) failure)) {
      if (!ApiException.isWaiting(failure)) {
        lostJoins.forget(network);
      }
      return false;
    }
    lostJoins.tryLink(network);
    return true;
  }

  /// Stores the invite link by which the user has joined, in case a node loses the join.
  public void joined(LinkPreview joined, JoinLink link) {
    lostJoins.remember(joined, link);
  }

  private void setRemoved(Recipient group, boolean isRemoved) {
    storage.chats().update(group, stored -> stored.isRemoved = isRemoved);
    if (isRemoved) {
      lostJoins.forget(group.chat(self));
    }
  }

  void markCurrent(Recipient chat, long connection) {
    current.put(chat, connection);
  }

  /// Decrypts and stores a message from a live event.
  public void arrived(Recipient chat, Message message) {
    long connection = client.connection();
    boolean isCurrent = connection != 0 && current.getOrDefault(chat, 0L) == connection;
    ingest.takeOrThrow(
        chat,
        List.of(message),
        stored -> {
          stored.isAccepted |= message.author().equals(self);
          stored.addFirst(message.hlc());
          if (isCurrent) {
            stored.addComplete(stored.completeTo, message.hlc());
          }
        });
  }

  /// Stores a sent message that a node has just acknowledged.
  public void sent(Recipient chat, Message message) {
    storage.skipped().tryRun(message.chat(), message.key(), () -> storeSent(chat, message));
    NodeList nodes = plain.requests().nodes();
    if (client.connection() != 0
        && nodes.mayHaveSiblings(nodes.current())
        && isCheckPlanned.compareAndSet(false, true)) {
      plain
          .requests()
          .pause(CHECK_AFTER_WRITE_MS)
          .onComplete(_ -> {
            isCheckPlanned.set(false);
            scheduleReupload(0, 0);
          });
    }
  }

  private void storeSent(Recipient chat, Message message) {
    ingest.ingestDecrypted(
        chat,
        List.of(client.openOffline(message)),
        stored -> {
          stored.isAccepted = true;
          stored.addFirst(message.hlc());
        });
  }

  /// Returns those of the user's own messages that the node has.
  public List<Hash> storedAtNode(List<Hash> messages) {
    Set<Hash> missing = api.missing("messages", messages);
    return messages.stream().filter(id -> !missing.contains(id)).toList();
  }

  /// Stores an op from a live event. In an accepted group, also fetches its ancestors.
  public void arrived(GroupChangeImpl change) {
    MemberOp op = change.op();
    Recipient group = new Recipient.Group(op.chat());
    boolean hasParents = client.keepGroupOp(op);
    if (!change.isOfNetwork()) {
      updateChat(group, change);
    }
    boolean needsAncestors =
        change.isOfNetwork() || change.standing() != null && storage.chats().get(group).isAccepted;
    if (needsAncestors && !hasParents) {
      // Fetches the ancestors, which a re-upload of the op needs. A failure must not stall the
      // event stream.
      await(
          (change.isOfNetwork() ? client.keyChanges() : client.readGroup(op.chat()))
              .otherwiseEmpty());
    }
    if (hasRefused) {
      // Retries a rejected re-upload, which the new op may make the node accept.
      scheduleReupload(0, 0);
    }
  }

  /// Updates a group's stored chat from an op: its kind, and the user's membership.
  private void updateChat(Recipient group, GroupChangeImpl change) {
    MemberOp op = change.op();
    storage
        .chats()
        .update(
            group,
            stored -> {
              stored.kind = op.kind();
              stored.isAccepted |= op.author().equals(self);
            });
    setRemoved(group, change.standing() == null);
    if (op.type() == OpType.ADD && op.target().equals(self)) {
      // Prefers the known state, since an add may only change the role of a member.
      GroupState known = client.knownGroupState(op.chat());
      long joined = known == null ? 0 : known.membership(self).since();
      noteJoin(group, joined == 0 ? op.hlc() : joined);
    }
  }

  /// Notes how far the user or the peer of a dialog has read.
  public void arrived(LiveEvent.ReadPosition read) {
    if (read.reader().equals(self)) {
      markRead(read.chat(), read.position());
    } else if (read.chat() instanceof Recipient.Peer) {
      storage
          .chats()
          .update(
              read.chat(),
              stored -> stored.addPeerRead(new ReadPosition(read.position(), read.timeMs())));
    }
  }

  /// Stores a read position of the user that a node already has.
  public void markRead(Recipient chat, long position) {
    long possible = Math.min(position, Hlc.of(plain.nowMs() + Limits.MAX_DRIFT_MS, 0));
    storage
        .chats()
        .update(
            chat,
            stored -> {
              stored.isAccepted = true;
              stored.readPosition = Math.max(stored.readPosition, possible);
            });
  }

  /// Retries the undecrypted messages of a chat. Skips the expired ones, which accumulate for ever
  /// and whose keys are not requested.
  public void decryptWaiting(Recipient chat) {
    decryptFrom(chat, ingest.expiredBefore());
  }

  /// Retries the undecrypted messages of a chat after a key has arrived, even the expired ones.
  public void decryptWithNewKeys(Recipient chat) {
    decryptFrom(chat, Position.START);
  }

  private void decryptFrom(Recipient chat, Position from) {
    inGroup(
        chat,
        () -> {
          ingest.decryptWaiting(chat, from);
          return true;
        });
  }

  /// Re-uploads the records that the node is missing. Returns whether it has accepted all of them.
  public boolean reupload() {
    hasRefused = !reupload.offerAll();
    return !hasRefused;
  }

  /// Starts a background re-upload after a new connection, and retries with backoff until the node
  /// has accepted everything.
  public void connected() {
    scheduleReupload(0, 0);
  }

  private void scheduleReupload(long backoffMs, int failures) {
    if (plain.isBlocking()) {
      return;
    }
    long plan = plans.incrementAndGet();
    plain
        .requests()
        .pause(backoffMs)
        .compose(_ -> plain.procedures().spawn(() -> plan != plans.get() || reupload()))
        .onComplete(result -> {
          if (plan == plans.get()
              && !Boolean.TRUE.equals(result.result())
              && !(result.cause() instanceof ClosedException)) {
            LoggerFactory.getLogger(DeviceSync.class)
                .debug("The node is still missing records", result.cause());
            scheduleReupload(
                REUPLOAD_BACKOFF.jittered(failures, SharedRandom.INSTANCE), failures + 1);
          }
        });
  }

  /// Starts a single-use fetch of the node's conversation list.
  public Listing listing() {
    return new Listing(this);
  }
}
