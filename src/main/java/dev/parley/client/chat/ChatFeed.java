package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import dev.parley.client.SkippedMessages;
import dev.parley.client.StorageException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.chat.ChatEventRecords.ChangedImpl;
import dev.parley.client.chat.ChatEventRecords.ControlImpl;
import dev.parley.client.chat.ChatEventRecords.DecryptedImpl;
import dev.parley.client.chat.ChatEventRecords.FailedImpl;
import dev.parley.client.chat.ChatEventRecords.KeysArrivedImpl;
import dev.parley.client.chat.ChatEventRecords.NotAllowedImpl;
import dev.parley.client.chat.ChatEventRecords.OtherImpl;
import dev.parley.client.chat.ChatEventRecords.ReceivedImpl;
import dev.parley.client.content.Content;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EphemeralMessages;
import dev.parley.client.events.EventMapper;
import dev.parley.client.events.LiveEventRecords.CheckpointImpl;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.http.Retries;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The last stage of the receive path: turns the verified events of one stream into [ChatEvent]s.
///
/// It filters blocked users, has messages decrypted and stored, and deduplicates repeats. An
/// undecryptable message is emitted again when its key arrives. Not thread-safe: events are applied
/// one at a time, and the methods block.
final class ChatFeed {

  private static final int MAX_EMITTED = 8_192;
  private static final int MAX_CHATS = 1_024;
  private static final long CHECKPOINT_MS = Duration.ofMinutes(5).toMillis();

  /// How many of a chat's latest messages are fetched to find the one that a reply quotes.
  private static final int SEARCHED_FOR_QUOTE = 100;

  private final ChatReader reader;
  private final EncryptedClient client;
  private final DevicesClient devices;
  private final Address self;
  private final MissedMessages missed;

  /// The ids of the emitted messages, to deduplicate repeats of the same text.
  private final Map<Hash, Boolean> emitted = new BoundedMap<>(MAX_EMITTED);

  /// The ids of the emitted messages that wait for a key, by chat. The messages themselves are in
  /// the store.
  private final Map<Recipient, Map<Hash, Boolean>> waiting = new BoundedMap<>(MAX_CHATS);

  /// The chats of the messages whose author's join of the network has not arrived, by their ids.
  private final Map<Hash, Recipient> unadmitted = new BoundedMap<>(MAX_EMITTED);

  /// The chats already searched for a quoted message. Each is searched only once, since a reply can
  /// reference any id.
  private final Map<Recipient, Boolean> searched = new BoundedMap<>(MAX_CHATS);

  /// The chats whose last event was skipped after repeated failures. Their next event is retried
  /// only once.
  private final Map<Recipient, Boolean> givenUp = new BoundedMap<>(MAX_CHATS);

  /// Whether the user has accepted a group to which a blocked user has added them.
  private final Map<Recipient, Boolean> accepted = new BoundedMap<>(MAX_CHATS);

  /// How often the current event has failed while the node was serving other requests.
  private int failures;

  private long lastEventMs;

  /// The high-water mark of the [EncryptedClient#keyArrivals] that were processed.
  private long lastKeyArrival;

  /// @param after the cursor at which the stream begins
  /// @param wake see [EventMapper#attach]
  ChatFeed(ChatReader reader, DevicesClient devices, ChatCursor after, Runnable wake) {
    this.reader = reader;
    this.client = reader.client;
    this.devices = devices;
    this.self = client.plain().address();
    this.missed = new MissedMessages(reader, after, wake);
    this.lastEventMs = reader.nowMs();
    this.lastKeyArrival = client.keyArrivals().values().stream().reduce(0L, Math::max);
  }

  /// Stores an event, and returns the chat events to emit. Throws if the client is closed, if its
  /// storage fails, if it cannot tell what it has missed, or if the event must be retried later.
  List<ChatEvent> apply(LiveEvent event) {
    missed.note(event);
    boolean wasBehind = missed.isBehind();
    List<ChatEvent> events;
    try {
      events = convert(event);
      if (!(event instanceof LiveEvent.Interrupted)) {
        failures = 0;
      }
      if (event instanceof NewMessageImpl it) {
        givenUp.remove(it.chat());
      }
    } catch (RuntimeException failure) {
      if (failure instanceof StorageException || mustRetry(chatOf(event), failure)) {
        throw failure;
      }
      if (event instanceof NewMessageImpl it && SkippedMessages.isCausedByRecord(failure)) {
        reader.storage.skipped().log(it.message().chat(), it.message().key(), failure);
      }
      failures = 0;
      events = List.of(new FailedImpl(missed.advance(event), chatOf(event), failure));
    }
    return withCheckpoint(events, event, wasBehind && !missed.isBehind());
  }

  /// Whether to retry a failed event. During an outage, retries are unlimited. While the node
  /// serves other requests they are limited, so that a poison message that always times out or
  /// exceeds the rate limit cannot stall the stream.
  private boolean mustRetry(@Nullable Recipient chat, RuntimeException failure) {
    if (!mustPropagate(failure)) {
      return false;
    }
    // Allows no further attempt if the HTTP layer has already exhausted its own retries.
    int allowed =
        Retries.wasGivenUp(failure) ? 1 : givenUp.containsKey(chat) ? 2 : Retries.MAX_FAILURES;
    if (!await(client.plain().isServed()) || ++failures < allowed) {
      return true;
    }
    if (chat != null) {
      givenUp.put(chat, true);
    }
    return false;
  }

  /// Whether a failure is not caused by the event, so that the cursor must not advance past it.
  private static boolean mustPropagate(@Nullable Throwable failure) {
    return Retries.isTemporary(failure) || failure instanceof ClosedException;
  }

  private static @Nullable Recipient chatOf(LiveEvent event) {
    return switch (event) {
      case LiveEvent.NewMessage it -> it.chat();
      case LiveEvent.ReadPosition it -> it.chat();
      case LiveEvent.GroupChange it -> new Recipient.Group(it.chat());
      default -> null;
    };
  }

  /// Emits a periodic checkpoint while all events are hidden, so that the application's saved
  /// cursor does not expire. Another one ends a resync, which a restart would otherwise repeat.
  private List<ChatEvent> withCheckpoint(
      List<ChatEvent> events, LiveEvent event, boolean endsResync) {
    long nowMs = reader.nowMs();
    List<ChatEvent> all = new ArrayList<>(events);
    if (endsResync || events.isEmpty() && nowMs - lastEventMs >= CHECKPOINT_MS) {
      all.add(new OtherImpl(missed.advance(event), new CheckpointImpl(event.cursor())));
    }
    if (!all.isEmpty()) {
      lastEventMs = nowMs;
    }
    return all;
  }

  private List<ChatEvent> convert(LiveEvent event) {
    await(client.note(event));
    if (event instanceof LiveEvent.Interrupted) {
      return List.of(new OtherImpl(missed.advance(event), event));
    }
    await(devices.note(event));
    boolean isHidden = isHidden(event, reader.blocking());
    store(event, isHidden);
    List<ChatEvent> events = new ArrayList<>();
    // Makes all requests before marking any message as emitted, since a failure retries the whole
    // event.
    List<Recipient> opened = decryptWaiting();
    List<StoredMessage> found = missed.take();
    String cursor = missed.advance(event);
    missed.takeFailure().ifPresent(cause -> events.add(new FailedImpl(cursor, null, cause)));
    opened.forEach(chat -> emitDecrypted(chat, cursor, events));
    for (StoredMessage message : found) {
      Recipient chat = Recipient.of(message.read().message(), self);
      StoreView view = reader.view();
      if (view.isAccepted(reader.storage.chats().get(chat))
          || !view.blocking.isInvitation(chat, view.facts(chat).group())) {
        view.find(chat, message.id()).ifPresent(one -> emit(one, cursor, events));
      }
    }
    if (event instanceof NewMessageImpl it && !isHidden) {
      emit(it, cursor, events);
    } else if (!isHidden && !(event instanceof LiveEvent.Checkpoint)) {
      events.add(new OtherImpl(cursor, event));
    }
    if (event instanceof GroupChangeImpl it && it.isOfNetwork() && !unadmitted.isEmpty()) {
      emitAdmitted(cursor, events);
    }
    return events;
  }

  private void store(LiveEvent event, boolean isHidden) {
    switch (event) {
      case NewMessageImpl it when !isHidden && !it.message().directive().isAddressed() -> {
        reader.sync.arrived(it.chat(), it.message());
        fetchQuote(it.chat(), it.message().key());
      }
      case GroupChangeImpl it -> reader.sync.arrived(it);
      case LiveEvent.ReadPosition it -> reader.sync.arrived(it);
      case LiveEvent.Ready _ -> {
        reader.sync.connected();
        // Publishes the first keys, without which nobody can encrypt for this user.
        await(client.keys().status().otherwiseEmpty());
      }
      default -> {}
    }
  }

  /// Fetches the message that a reply quotes, which may predate this device's history.
  private void fetchQuote(Recipient chat, Hash id) {
    History history = reader.storage.history();
    FullMessage reply = history.find(chat.chat(self), id);
    Hash quoted = reply == null ? null : reply.posted().content().refersTo();
    if (quoted != null
        && !history.has(chat.chat(self), quoted)
        && searched.put(chat, true) == null) {
      ChatReader.tryToFetch(() -> reader.sync.catchUp(chat).fetch(SEARCHED_FOR_QUOTE));
    }
  }

  private boolean isHidden(LiveEvent event, Blocking blocking) {
    return switch (event) {
      case LiveEvent.NewMessage it -> isHidden((NewMessageImpl) it, blocking);
      case LiveEvent.ReadPosition it -> isHidden(it.chat(), it.reader(), blocking);
      case LiveEvent.Typing it -> isHidden(it, blocking);
      case LiveEvent.GroupChange it when it.isOfNetwork() -> false;
      case LiveEvent.GroupChange it -> {
        MemberOp op = ((GroupChangeImpl) it).op();
        Recipient group = new Recipient.Group(op.chat());
        if (op.target().equals(self)) {
          // Clears the cached acceptance, since a new membership has to be accepted again.
          accepted.remove(group);
        }
        yield blocking.hides(op) || isHiddenGroup(group, op.author(), blocking);
      }
      case LiveEvent.NewIdentity it -> blocking.hides(it.user());
      case LiveEvent.Ready _,
          LiveEvent.Checkpoint _,
          LiveEvent.Resync _,
          LiveEvent.Interrupted _,
          LiveEvent.Rejected _ ->
          false;
    };
  }

  /// A blocked user's message in a group is stored, and the conversation rules decide whether it
  /// counts: an admin's delete does. Ephemeral messages do not pass through those rules.
  private boolean isHidden(NewMessageImpl arrived, Blocking blocking) {
    Recipient chat = arrived.chat();
    Message message = arrived.message();
    EphemeralMessages ephemeral = client.ephemeral();
    if (ephemeral.isSubscribed(message)) {
      return isHidden(chat, message.author(), blocking) || !ephemeral.isByReader(chat, message);
    }
    return blocking.hidesDialog(chat) || isHiddenGroup(chat, message.author(), blocking);
  }

  private boolean isHidden(LiveEvent.Typing typing, Blocking blocking) {
    try {
      if (isHidden(typing.chat(), typing.author(), blocking)) {
        return true;
      }
      GroupState state =
          typing.chat() instanceof Recipient.Group group
              ? await(client.groupState(group.chat()))
              : null;
      return state != null
          && !state.requireGroup().mayWrite(state.membership(typing.author()).role());
    } catch (ApiException | UnreachableException | UntrustedResponseException _) {
      // Drops the typing indicator, which is not worth a retry.
      return true;
    }
  }

  private boolean isHidden(Recipient chat, Address author, Blocking blocking) {
    return blocking.hides(chat, author) || isHiddenGroup(chat, author, blocking);
  }

  private boolean isHiddenGroup(Recipient chat, Address author, Blocking blocking) {
    if (author.equals(self)) {
      // Any action of the user in a group implicitly accepts the group.
      accepted.replace(chat, true);
      return false;
    }
    return !blocking.users().isEmpty()
        && chat instanceof Recipient.Group group
        && blocking.isInvitation(chat, await(client.groupState(group.chat()).otherwiseEmpty()))
        && !accepted.computeIfAbsent(chat, _ -> await(client.isListedAsAccepted(chat)));
  }

  /// Decrypts the messages whose keys have arrived since the last event, and returns their chats.
  private List<Recipient> decryptWaiting() {
    Map<Recipient, Long> arrivals = client.keyArrivals();
    List<Recipient> chats =
        arrivals.keySet().stream()
            .filter(chat -> requireNonNull(arrivals.get(chat)) > lastKeyArrival)
            .toList();
    for (Recipient chat : chats) {
      RuntimeException failure = ChatReader.tryToFetch(() -> reader.sync.decryptWithNewKeys(chat));
      if (mustPropagate(failure)) {
        throw failure;
      }
    }
    lastKeyArrival = arrivals.values().stream().reduce(lastKeyArrival, Math::max);
    return chats;
  }

  private void emitDecrypted(Recipient chat, @Nullable String cursor, List<ChatEvent> events) {
    StoreView view = reader.view();
    Set<Hash> ids = waiting.getOrDefault(chat, new HashMap<>()).keySet();
    for (Hash id : List.copyOf(ids)) {
      ChatMessage message = view.find(chat, id).orElse(null);
      if (message != null && message.read().awaitsKey()) {
        continue;
      }
      ids.remove(id);
      // Once decrypted, the message may turn out to be a repeat of one that was already emitted.
      if (message != null && (message.id().equals(id) || emitted.put(message.id(), true) == null)) {
        eventOf(message.withoutGap(), cursor, DecryptedImpl::new).ifPresent(events::add);
      }
    }
    events.add(new KeysArrivedImpl(cursor, chat));
  }

  private void emitAdmitted(@Nullable String cursor, List<ChatEvent> events) {
    StoreView view = reader.view();
    unadmitted
        .entrySet()
        .removeIf(entry -> {
          Optional<ChatMessage> message = view.find(entry.getValue(), entry.getKey());
          message.ifPresent(one -> emit(one, cursor, events));
          return message.isPresent();
        });
  }

  private void emit(NewMessageImpl arrived, @Nullable String cursor, List<ChatEvent> events) {
    Message record = arrived.message();
    if (client.ephemeral().isSubscribed(record)) {
      events.add(new OtherImpl(cursor, arrived));
      return;
    }
    if (record.directive().isAddressed() || missed.isOld(record)) {
      return;
    }
    StoreView view = reader.view();
    if (view.isByNonMember(arrived.chat(), record.author(), record.hlc())) {
      events.add(new NotAllowedImpl(cursor));
    } else if (view.facts(arrived.chat()).isStranger(record.author())) {
      unadmitted.put(record.key(), arrived.chat());
    } else {
      view.find(arrived.chat(), record.key()).ifPresent(message -> emit(message, cursor, events));
    }
  }

  private void emit(ChatMessage message, @Nullable String cursor, List<ChatEvent> events) {
    if (message.read().isForDevices() || emitted.put(message.id(), true) != null) {
      return;
    }
    if (message.read().awaitsKey()) {
      waiting
          .computeIfAbsent(message.chat(), _ -> new BoundedMap<>(MAX_EMITTED))
          .put(message.id(), true);
    }
    if (message.isShown() || !message.read().awaitsKey()) {
      eventOf(message.withoutGap(), cursor, ReceivedImpl::new).ifPresent(events::add);
    }
  }

  /// @param ifShown creates the event for a user-visible message
  private Optional<ChatEvent> eventOf(
      ChatMessage message,
      @Nullable String cursor,
      BiFunction<String, ChatMessage, ChatEvent> ifShown) {
    if (message.content().type().isChange()) {
      BooleanSupplier mayApply = () -> reader.view().mayApply(message.chat(), message.posted());
      return reader.storage.skipped().test(message.chat().chat(self), message.id(), mayApply)
          ? Optional.of(new ChangedImpl(cursor, message))
          : Optional.empty();
    } else if (!message.isShown()) {
      return Optional.of(new ControlImpl(cursor, message));
    }
    return Optional.of(
        message.content() instanceof Content.Timer
            ? new ChangedImpl(cursor, message)
            : ifShown.apply(cursor, message));
  }
}
