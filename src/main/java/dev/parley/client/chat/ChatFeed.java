package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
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
import dev.parley.client.events.EventMapper;
import dev.parley.client.events.LiveEventRecords.CheckpointImpl;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.http.Retries;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.StorageException;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Stores the events of one stream, and turns them into {@link ChatEvent}s. It takes one event after
 * the other, and blocks.
 */
final class ChatFeed {

  private static final int MAX_EMITTED = 8_192;
  private static final int MAX_CHATS = 1_024;
  private static final long CHECKPOINT_MS = Duration.ofMinutes(5).toMillis();

  /** Among how many of a chat's latest messages it looks for the one that a reply quotes. */
  private static final int SEARCHED_FOR_QUOTE = 100;

  private final ChatReader reader;
  private final EncryptedClient client;
  private final DevicesClient devices;
  private final Address self;
  private final MissedMessages missed;

  /** The messages that it has told, so that it tells no other attempt of the same text. */
  private final Map<Hash, Boolean> emitted = new BoundedMap<>(MAX_EMITTED);

  /** Those whose key is missing, by chat. The store has them, however many they are. */
  private final Map<Recipient, Map<Hash, Boolean>> waiting = new BoundedMap<>(MAX_CHATS);

  /** The chats that were searched for a quote. Once each, since a reply can name any id. */
  private final Map<Recipient, Boolean> searched = new BoundedMap<>(MAX_CHATS);

  /** The chats whose last event was given up. Their next one gets only a second attempt. */
  private final Map<Recipient, Boolean> givenUp = new BoundedMap<>(MAX_CHATS);

  /** Whether the user has accepted a group to which a blocked user has added them. */
  private final Map<Recipient, Boolean> accepted = new BoundedMap<>(MAX_CHATS);

  /** How often the current event has failed although the node answered another request. */
  private int failures;

  private long lastEventMs;

  /** The highest number in {@link EncryptedClient#keyArrivals} that was told. */
  private long lastKeyArrival;

  /**
   * @param isResumed whether the stream begins at a cursor, and not now
   * @param wake see {@link EventMapper#attach}
   */
  ChatFeed(ChatReader reader, DevicesClient devices, boolean isResumed, Runnable wake) {
    this.reader = reader;
    this.client = reader.client;
    this.devices = devices;
    this.self = client.plain().address();
    this.missed = new MissedMessages(reader, isResumed, wake);
    this.lastEventMs = reader.nowMs();
    this.lastKeyArrival = client.keyArrivals().values().stream().reduce(0L, Math::max);
  }

  /**
   * Throws if the client is closed or its storage fails, or if the same event must be applied again
   * later.
   */
  List<ChatEvent> apply(LiveEvent event) {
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
      failures = 0;
      events = List.of(new FailedImpl(event.cursor(), chatOf(event), failure));
    }
    return orCheckpoint(events, event.cursor());
  }

  /**
   * An outage is waited out, however long it is. But a sender may find an event that always times
   * out or exceeds the rate limit, so failures count while the node answers other requests.
   */
  private boolean mustRetry(@Nullable Recipient chat, RuntimeException failure) {
    if (!mustPropagate(failure)) {
      return false;
    }
    // The client may have repeated the request already.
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

  /** Whether a failure says nothing about the event, so that the cursor must stay before it. */
  private static boolean mustPropagate(@Nullable Throwable failure) {
    return Retries.isTemporary(failure) || failure instanceof ClosedException;
  }

  private static @Nullable Recipient chatOf(LiveEvent event) {
    if (event instanceof NewMessageImpl it) {
      return it.chat();
    } else if (event instanceof LiveEvent.ReadPosition it) {
      return it.chat();
    }
    return event instanceof GroupChangeImpl it ? new Recipient.Group(it.op().chat()) : null;
  }

  /** Hidden events must not let the cursor that the program has saved expire. */
  private List<ChatEvent> orCheckpoint(List<ChatEvent> events, @Nullable String cursor) {
    long nowMs = reader.nowMs();
    if (events.isEmpty() && nowMs - lastEventMs < CHECKPOINT_MS) {
      return events;
    }
    lastEventMs = nowMs;
    return events.isEmpty() ? List.of(new OtherImpl(new CheckpointImpl(cursor))) : events;
  }

  private List<ChatEvent> convert(LiveEvent event) {
    await(client.note(event));
    missed.note(event);
    if (event instanceof LiveEvent.Interrupted) {
      return List.of(new OtherImpl(event));
    }
    await(devices.note(event));
    boolean isHidden = isHidden(event, reader.blocking());
    store(event, isHidden);
    List<ChatEvent> events = new ArrayList<>();
    // All requests come before the first message counts as told, since a failure repeats the event.
    List<Recipient> opened = decryptWaiting();
    List<StoredMessage> found = missed.take();
    opened.forEach(chat -> emitDecrypted(chat, event.cursor(), events));
    for (StoredMessage message : found) {
      Recipient chat = Recipient.of(message.read().message(), self);
      StoreView view = reader.view();
      if (view.isAccepted(reader.storage.chats().get(chat))
          || !view.blocking.isInvitation(chat, view.facts(chat).group())) {
        view.find(chat, message.id()).ifPresent(one -> emit(one, event.cursor(), events));
      }
    }
    if (event instanceof NewMessageImpl it && !isHidden) {
      emit(it, events);
    } else if (!isHidden && !(event instanceof LiveEvent.Checkpoint)) {
      events.add(new OtherImpl(event));
    }
    return events;
  }

  private void store(LiveEvent event, boolean isHidden) {
    if (event instanceof NewMessageImpl it
        && !isHidden
        && !it.message().directive().isAddressed()) {
      reader.sync.arrived(it.chat(), it.message());
      fetchQuote(it.chat(), it.message().key());
    } else if (event instanceof GroupChangeImpl it) {
      reader.sync.arrived(it);
    } else if (event instanceof LiveEvent.ReadPosition it) {
      reader.sync.arrived(it);
    } else if (event instanceof LiveEvent.Ready) {
      reader.sync.connected();
      // Publishes the first keys, without which nobody can encrypt for this user.
      await(client.keys().status().otherwiseEmpty());
    }
  }

  /** A reply may answer a message from before this device was here. */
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
    if (event instanceof NewMessageImpl it) {
      return isHidden(it.chat(), it.message().author(), blocking);
    } else if (event instanceof LiveEvent.ReadPosition it) {
      return isHidden(it.chat(), it.reader(), blocking);
    } else if (event instanceof LiveEvent.Typing it) {
      return isHidden(it, blocking);
    } else if (event instanceof GroupChangeImpl it && !it.isOfNetwork()) {
      Recipient group = new Recipient.Group(it.op().chat());
      if (it.op().target().equals(self)) {
        // A new membership has to be accepted again.
        accepted.remove(group);
      }
      return blocking.hides(it.op()) || isHiddenGroup(group, it.op().author(), blocking);
    }
    return event instanceof NewIdentityImpl it && blocking.hides(it.identity().author());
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
    } catch (ApiException | UnreachableException | UntrustedResponseException e) {
      // A signal is not worth a retry.
      return true;
    }
  }

  private boolean isHidden(Recipient chat, Address author, Blocking blocking) {
    return blocking.hides(chat, author) || isHiddenGroup(chat, author, blocking);
  }

  private boolean isHiddenGroup(Recipient chat, Address author, Blocking blocking) {
    if (author.equals(self)) {
      // Whatever the user does in a group accepts it.
      accepted.replace(chat, true);
      return false;
    }
    return !blocking.users().isEmpty()
        && chat instanceof Recipient.Group group
        && blocking.isInvitation(chat, await(client.groupState(group.chat()).otherwiseEmpty()))
        && !accepted.computeIfAbsent(chat, any -> await(client.isListedAsAccepted(chat)));
  }

  /** Decrypts what the keys open that have arrived since the last event. Returns their chats. */
  private List<Recipient> decryptWaiting() {
    Map<Recipient, Long> arrivals = client.keyArrivals();
    List<Recipient> chats =
        arrivals.keySet().stream()
            .filter(chat -> requireNonNull(arrivals.get(chat)) > lastKeyArrival)
            .toList();
    for (Recipient chat : chats) {
      RuntimeException failure = ChatReader.tryToFetch(() -> reader.sync.decryptWaiting(chat));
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
      // It may turn out to be another attempt of a text that was told.
      if (message != null && (message.id().equals(id) || emitted.put(message.id(), true) == null)) {
        eventOf(message.withoutGap(), cursor, DecryptedImpl::new).ifPresent(events::add);
      }
    }
    events.add(new KeysArrivedImpl(cursor, chat));
  }

  private void emit(NewMessageImpl arrived, List<ChatEvent> events) {
    Message record = arrived.message();
    if (record.directive().isAddressed() || missed.isOld(record)) {
      return;
    }
    StoreView view = reader.view();
    if (view.isByStranger(arrived.chat(), record.author(), record.hlc())) {
      events.add(new NotAllowedImpl(arrived.cursor()));
    } else {
      view.find(arrived.chat(), record.key())
          .ifPresent(message -> emit(message, arrived.cursor(), events));
    }
  }

  private void emit(ChatMessage message, @Nullable String cursor, List<ChatEvent> events) {
    if (message.read().isForDevices() || emitted.put(message.id(), true) != null) {
      return;
    }
    if (message.read().awaitsKey()) {
      waiting
          .computeIfAbsent(message.chat(), any -> new BoundedMap<>(MAX_EMITTED))
          .put(message.id(), true);
    }
    if (message.isShown() || !message.read().awaitsKey()) {
      eventOf(message.withoutGap(), cursor, ReceivedImpl::new).ifPresent(events::add);
    }
  }

  /**
   * @param ifShown makes the event for a message that people see
   */
  private Optional<ChatEvent> eventOf(
      ChatMessage message,
      @Nullable String cursor,
      BiFunction<String, ChatMessage, ChatEvent> ifShown) {
    if (message.content().type().isChange()) {
      return reader.view().mayApply(message.chat(), message.posted())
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
