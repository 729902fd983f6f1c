package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.Malformed;
import dev.parley.client.ApiException;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StorageException;
import dev.parley.client.sync.CatchUp;
import dev.parley.client.sync.DeviceSync;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages: it catches up with the node as far as it has to, and then shows the store.
 * Thread-safe; the methods block.
 */
final class ChatReader {

  static final int MAX_PAGE = 500;

  /** The most requests for the messages of one chat in one call. */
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

  /** The store as it is now. */
  StoreView view() {
    return view(blocking());
  }

  /** The store as it is now, under shared settings that the caller has read already. */
  StoreView view(Blocking blocking) {
    return new StoreView(storage, blocking, client::knownGroupState, nowMs());
  }

  /** Reads the shared settings. If they have changed, it applies them. */
  synchronized Blocking blocking() {
    SharedSettings settings = storage.shared().read();
    Set<Address> users = withNewKeys(settings.blocked());
    if (lastRead == null || lastRead.settings() != settings || !lastRead.users().equals(users)) {
      eraseDeleted(settings, lastRead == null ? SharedSettings.NONE : lastRead.settings());
      lastRead = new Blocking(self, users, settings);
    }
    return lastRead;
  }

  /** Nobody escapes a block by a new key. */
  private Set<Address> withNewKeys(Set<Address> blocked) {
    Set<Address> all = new TreeSet<>(blocked);
    if (!blocked.isEmpty()) {
      all.addAll(client.knownKeyChanges().followers(blocked));
    }
    return all;
  }

  private void eraseDeleted(SharedSettings settings, SharedSettings before) {
    try {
      settings
          .deletedSince(before)
          .forEach(chat -> storage.history().eraseDeleted(chat, self, settings));
    } catch (StorageException e) {
      // The messages are hidden, and the next start tries again.
    }
  }

  /**
   * Runs requests whose answers go into the store, which can be read without them too.
   *
   * @return why they have failed; null if they have not
   */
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

  /**
   * Publishes the user's first key, and reads the roster, which knows the new keys of blocked
   * users.
   */
  void prepare() {
    await(client.keys().status());
    await(client.keyChanges());
  }

  /** See {@link ChatClient#messages}. */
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
      throw new Malformed("limit", "must be 1 to " + MAX_PAGE);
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
      // The node has more than one call fetches. The page ends where the device's gap begins.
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

  /**
   * Catches up with a chat, from its newest message back to a position. It also closes the gap to
   * what the device had before, since that may hold the delete of a stored message.
   *
   * @param beginsWithPage whether the first request fetches a page, and does not compare
   * @param limit how many messages are probably needed
   * @param needed tells that position, by what the store has so far
   */
  CatchUp catchUp(Recipient chat, boolean beginsWithPage, int limit, Supplier<Position> needed) {
    prepare();
    if (chat instanceof Recipient.Group group) {
      sync.inGroup(chat, () -> await(client.groupState(group.chat())));
    }
    sync.decryptWaiting(chat);
    Long keysBefore = client.keyArrivals().get(chat);
    long completeTo = storage.chats().get(chat).completeTo;
    Position gap = completeTo == 0 ? Position.END : new Position(completeTo, -1);
    CatchUp pass = sync.catchUp(chat);
    if (beginsWithPage) {
      pass.fetch(limit);
    }
    Position target = Position.START;
    for (int steps = 0, size = limit; steps < MAX_STEPS && !pass.isDone(); steps++) {
      // That reads the whole page, so a long pass does it less and less often.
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
      sync.decryptWaiting(chat);
    }
    return pass;
  }

  /** See {@link ChatClient#message}. */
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

  /**
   * The message that sets the timer of a dialog, as far as this device knows. Nodes drop it after a
   * while.
   */
  Optional<Posted> knownTimer(Recipient.Peer dialog) {
    List<Posted> all = new ArrayList<>(storage.history().timers(dialog.chat(self)));
    storage.shared().read().timer(dialog.address()).ifPresent(all::add);
    return ChatTimer.latest(all, nowMs());
  }

  /**
   * Erases what has disappeared. Neither a full disk nor an unreachable node may keep the user from
   * reading.
   */
  void eraseExpired() {
    tryToFetch(this::confirmTimeIfDue);
    eraseConfirmed();
  }

  private void eraseConfirmed() {
    tryToFetch(() -> storage.history().eraseExpired(self, confirmedNowMs()));
  }

  /**
   * Erases what has disappeared, and what admins have deleted for good. What fails is tried again
   * next time.
   */
  void eraseDue() {

    eraseExpired();
    tryToFetch(
        () ->
            storage
                .history()
                .groupsToCheck(confirmedNowMs())
                .forEach(group -> tryToFetch(() -> eraseHidden(group))));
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
    RuntimeException failure = tryToFetch(() -> await(client.groupState(group)));
    // A user who has left the group gets no more ops, so the last known ones decide.
    if (failure == null || ApiException.hasCode(failure, "not_member")) {
      storage
          .history()
          .eraseHidden(
              group,
              ChatFacts.ofGroup(self, client.knownGroupState(group), user -> false),
              confirmedNowMs());
    }
  }
}
