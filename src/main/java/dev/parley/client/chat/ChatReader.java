package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.http.Retries;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.sync.CatchUp;
import dev.parley.client.sync.DeviceSync;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.People;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The client's read path. Each read first syncs the needed range of a chat from the node into the
/// local store, and then returns a [StoreView] of it, so reads also work offline. Thread-safe; the
/// methods block.
final class ChatReader {

  static final int MAX_PAGE = 500;

  /// The maximum number of requests that one call makes for the messages of a chat.
  private static final int MAX_STEPS = 44;

  final EncryptedClient client;
  final ChatStorageImpl storage;
  final DeviceSync sync;
  final ContinuedDialogs dialogs;

  private final Address self;
  private @Nullable Blocking lastRead;

  ChatReader(EncryptedClient client, ChatStorageImpl storage) {
    this.client = client;
    this.storage = storage;
    this.self = client.plain().address();
    this.sync = new DeviceSync(client, storage);
    this.dialogs = new ContinuedDialogs(client, storage.shared());
  }

  long nowMs() {
    return client.plain().nowMs();
  }

  StoreView view() {
    return view(blocking());
  }

  /// Returns a view of the store, using shared settings that the caller has already read.
  StoreView view(Blocking blocking) {
    return new StoreView(storage, blocking, chat -> sync.facts(chat, blocking::hides), nowMs());
  }

  /// Returns the current blocking filter, after applying any change of the shared settings.
  synchronized Blocking blocking() {
    SharedSettings settings = storage.shared().read();
    Set<Address> users = allKeysOf(settings.blocked());
    if (lastRead == null || lastRead.settings() != settings || !lastRead.users().equals(users)) {
      eraseDeleted(settings, lastRead == null ? SharedSettings.NONE : lastRead.settings());
      lastRead = new Blocking(self, users, settings);
    }
    return lastRead;
  }

  /// Returns all keys of the people who have or had some keys, but none of the user's own.
  Set<Address> allKeysOf(Set<Address> keys) {
    Set<Address> all = new TreeSet<>();
    if (!keys.isEmpty()) {
      People people = client.latestKnownKeyChanges().people();
      Map<Address, List<Address>> earlier = people.earlierKeys();
      keys.stream()
          .map(people::currentKey)
          .filter(person -> !person.equals(self))
          .forEach(person -> {
            all.add(person);
            all.addAll(earlier.getOrDefault(person, List.of()));
          });
    }
    return all;
  }

  private void eraseDeleted(SharedSettings settings, SharedSettings before) {
    try {
      settings
          .deletedSince(before)
          .forEach(chat -> storage.history().eraseDeleted(chat, self, settings));
    } catch (StorageException _) {
      // The deleted messages stay hidden, and erasing them is retried at the next start.
    }
  }

  /// Runs best-effort requests that update the store, which stays readable if they fail.
  ///
  /// @return the failure, if any
  static @Nullable RuntimeException tryToFetch(Runnable requests) {
    try {
      requests.run();
      return null;
    } catch (ApiException
        | UnreachableException
        | UnconfirmedException
        | UntrustedResponseException
        | StorageException e) {
      return e;
    }
  }

  /// Runs best-effort requests in a procedure of their own, and logs only unexpected failures.
  Future<Void> inBackground(Runnable requests) {
    return client
        .plain()
        .procedures()
        .start(() -> tryToFetch(requests))
        .onFailure(cause -> {
          if (!(cause instanceof ClosedException)) {
            LoggerFactory.getLogger(ChatClient.class)
                .warn("A background task has failed: {}", cause.toString());
          }
        })
        .otherwiseEmpty();
  }

  /// Publishes the user's first encryption key, and reads the roster to learn the successor keys of
  /// blocked users.
  void prepare() {
    await(client.keys().status());
    await(client.keyChanges());
  }

  /// See [ChatClient#messages].
  ReadResult<ChatPage> messages(Recipient with, MessageFilter filter) {
    requireLimit(filter.limit());
    History.Range range = History.Range.of(filter);
    List<Recipient> chats = filter.oldestFirst() ? List.of(with) : dialogs.partsOf(with);
    List<ReadResult<ChatPage>> parts = new ArrayList<>();
    for (int room = filter.limit(); parts.size() < chats.size() && room > 0; ) {
      ReadResult<ChatPage> part = page(chats.get(parts.size()), range, room);
      parts.add(part);
      room = part.page().next() == null ? room - part.page().messages().size() : 0;
    }
    ReadResult<ChatPage> answer = ContinuedDialogs.join(parts, parts.size() < chats.size());
    if (answer.isLocal() && answer.page().all().isEmpty()) {
      throw (RuntimeException) answer.failure();
    }
    return answer;
  }

  static void requireLimit(int limit) {
    if (limit < 1 || limit > MAX_PAGE) {
      throw new MalformedException("limit", "must be 1 to " + MAX_PAGE);
    }
  }

  private ReadResult<ChatPage> page(Recipient chat, History.Range range, int limit) {
    boolean isNewest = !range.oldestFirst() && range.before().equals(Position.END);
    Supplier<Position> needed =
        () ->
            range.oldestFirst()
                ? range.from()
                : Objects.requireNonNullElse(view().rows(chat, range, limit).end(), range.from());
    AtomicReference<CatchUp> caughtUp = new AtomicReference<>();
    RuntimeException failure =
        tryToFetch(() -> caughtUp.set(catchUp(chat, isNewest, limit, needed)));
    CatchUp pass = caughtUp.get();
    if (pass == null) {
      eraseConfirmed();
      return new ReadResultImpl<>(
          storedPage(chat, view().rows(chat, range, limit), false, List.of()), failure);
    }
    eraseDue();
    StoreView.Rows rows = view().rows(chat, range, limit);
    boolean isWhole =
        pass.covers(range.oldestFirst() || rows.end() == null ? range.from() : rows.end());
    if (!isWhole && !range.oldestFirst() && pass.reached().isBefore(range.before())) {
      // One call could not fetch the whole range, so the page ends at the gap in the local history.
      StoreView.Rows upToGap =
          view().rows(chat, new History.Range(pass.reached(), range.before(), false), limit);
      rows =
          new StoreView.Rows(
              upToGap.all(), upToGap.strangers(), upToGap.readPosition(), pass.reached(), true);
      isWhole = true;
    }
    boolean hasMore = rows.end() != null && !pass.covers(range.from()) && !range.oldestFirst();
    return new ReadResultImpl<>(
        storedPage(chat, hasMore ? rows.withMore() : rows, isWhole, pass.rejected()), null);
  }

  private ChatPage storedPage(
      Recipient chat, StoreView.Rows rows, boolean hasAllChanges, List<Rejected> rejected) {
    return new ChatPageImpl(
        rows.all(),
        Stream.concat(rejected.stream(), rows.strangers().stream()).toList(),
        rows.hasMore() ? requireNonNull(rows.end()).toString() : null,
        storage.chats().get(chat).peerRead,
        rows.readPosition(),
        hasAllChanges);
  }

  /// Syncs a chat from its newest message back to a position. Also closes the gap to the stored
  /// history, since the gap may contain the delete of a stored message.
  ///
  /// @param beginsWithPage whether the first request fetches a page instead of comparing digests
  /// @param limit an estimate of the number of messages needed
  /// @param needed computes the target position from the messages stored so far
  CatchUp catchUp(Recipient chat, boolean beginsWithPage, int limit, Supplier<Position> needed) {
    prepare();
    if (chat instanceof Recipient.Group) {
      sync.groupState(chat);
    }
    Long keysBefore = client.keyArrivals().get(chat);
    sync.decryptWaiting(chat);
    long completeTo = storage.chats().get(chat).completeTo;
    Position gap = completeTo == 0 ? Position.END : new Position(completeTo, -1);
    CatchUp pass = sync.catchUp(chat);
    if (beginsWithPage) {
      pass.fetch(limit);
    }
    Position target = Position.START;
    for (int steps = 0, size = limit; steps < MAX_STEPS && !pass.isDone(); steps++) {
      // Recomputing the target reads the whole page, so it is done at exponentially growing
      // intervals.
      if (Integer.bitCount(steps) <= 1 || pass.covers(target)) {
        target = needed.get().orEarlier(gap);
      }
      if (pass.covers(target)) {
        break;
      }
      size = Math.min(MAX_PAGE, 4 * size);
      pass.step(target, size);
    }
    if (!Objects.equals(keysBefore, client.keyArrivals().get(chat))) {
      sync.decryptWithNewKeys(chat);
    }
    return pass;
  }

  /// See [ChatClient#message].
  Optional<ChatMessage> find(Recipient chat, Hash id) {
    Supplier<Position> needed =
        () ->
            Optional.ofNullable(storage.history().find(chat.chat(self), id))
                .map(FullMessage::position)
                .orElse(Position.START);
    RuntimeException failure = tryToFetch(() -> catchUp(chat, false, 25, needed));
    Optional<ChatMessage> found = view().find(chat, id).filter(ChatMessage::isShown);
    if (failure != null && found.isEmpty()) {
      throw failure;
    }
    return found;
  }

  /// Returns the latest locally known message that sets a dialog's disappearing-message timer. It
  /// may have expired on the nodes.
  Optional<Posted> knownTimer(Recipient.Peer dialog) {
    List<Posted> all = new ArrayList<>(storage.history().timers(dialog.chat(self)));
    storage.shared().read().timer(dialog.address()).ifPresent(all::add);
    return ChatTimer.latest(all, nowMs());
  }

  /// Erases messages whose timer has run out. Best-effort: a full disk or an unreachable node must
  /// not prevent reading.
  void eraseExpired() {
    tryToFetch(this::confirmTimeIfDue);
    eraseConfirmed();
  }

  private void eraseConfirmed() {
    tryToFetch(() ->
        storage
            .history()
            .eraseExpired(self, chat -> sync.facts(chat, _ -> false), confirmedNowMs()));
  }

  /// Erases expired messages, and those whose takedown has become final. Failures are retried on
  /// the next run.
  void eraseDue() {
    tryToFetch(sync::schedulePurgedTexts);
    eraseExpired();
    tryToFetch(this::eraseTakenDown);
  }

  private void eraseTakenDown() {
    List<Hash> groups = storage.history().groupsToCheck(confirmedNowMs());
    if (groups.isEmpty()) {
      return;
    }
    // Fetches the roster first, since it may have cancelled a purge or a confirmation. If it is
    // permanently unreadable, the last known one decides.
    if (client.knownNetwork() == null
        || !Retries.isTemporary(tryToFetch(() -> await(client.readKeyChanges())))) {
      groups.forEach(group -> tryToFetch(() -> eraseHidden(group)));
    }
  }

  private void confirmTimeIfDue() {
    if (storage.history().hasDue(nowMs())) {
      await(client.plain().requests().confirmTime());
    }
  }

  private long confirmedNowMs() {
    return client.plain().requests().confirmedNowMs();
  }

  private void eraseHidden(Hash group) {
    Recipient chat = new Recipient.Group(group);
    // An admin may have undone the delete while this device was offline.
    RuntimeException failure =
        tryToFetch(() -> {
          await(client.groupState(group));
          catchUp(chat, false, MAX_PAGE, () -> Position.START);
        });
    ChatFacts facts = sync.facts(chat, _ -> false);
    if (failure == null) {
      storage.history().eraseHidden(group, facts, confirmedNowMs());
    } else if (ApiException.hasCode(failure, "not_member")) {
      // A former member would miss a restore, and may return.
      storage.history().eraseUnrestorable(group, facts, confirmedNowMs());
    }
  }
}
