package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.ClosedException;
import dev.parley.client.Content;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns the events of one stream into {@link ChatEvent}s, one event after the other. */
final class ChatFeed {

  private static final int MAX_WAITING = 256;
  private static final int MAX_CHATS = 1_024;

  private static final long CHECKPOINT_MS = Duration.ofMinutes(5).toMillis();

  private final EncryptedClient client;
  private final ChatReader reader;
  private final Address self;

  /** The messages whose key is missing, oldest first. */
  private final Deque<ChatMessage> waiting = new ArrayDeque<>();

  /** Whether the user has accepted a group to which a blocked user has added them. */
  private final Map<Recipient, Boolean> accepted = new BoundedMap<>(MAX_CHATS);

  /** The chats that were searched for a quote. Once each, since a reply can name any id. */
  private final Map<Recipient, Boolean> searched = new BoundedMap<>(MAX_CHATS);

  /** The chats whose last event was given up. Their next one gets only a second attempt. */
  private final Map<Recipient, Boolean> givenUp = new BoundedMap<>(MAX_CHATS);

  /** How often the current event has failed although the node answered another request. */
  private int failures;

  private long lastEventMs;

  /** The highest number in {@link EncryptedClient#keyArrivals} that was told. */
  private long lastKeyArrival;

  ChatFeed(EncryptedClient client, ChatReader reader) {
    this.client = client;
    this.reader = reader;
    this.self = client.plain().address();
    this.lastEventMs = client.plain().nowMs();
    this.lastKeyArrival = client.keyArrivals().values().stream().reduce(0L, Math::max);
  }

  /** Fails if the client is closed, or if the same event must be applied again later. */
  Future<List<ChatEvent>> apply(LiveEvent event) {
    return client
        .note(event)
        .compose(noted -> reader.devices().note(event))
        .compose(noted -> reader.blocking())
        .compose(
            blocking ->
                isHidden(event, blocking)
                    .compose(
                        hidden ->
                            hidden
                                ? Future.succeededFuture(List.<ChatEvent>of())
                                : convert(event, blocking))
                    .compose(events -> withDecrypted(events, event, blocking)))
        .compose(events -> processed(event, events), failure -> failed(event, failure))
        .map(events -> orCheckpoint(events, event.cursor()));
  }

  private Future<List<ChatEvent>> processed(LiveEvent event, List<ChatEvent> events) {
    if (!(event instanceof LiveEvent.Interrupted)) {
      failures = 0;
    }
    if (event instanceof NewMessage it) {
      givenUp.remove(it.chat());
    }
    return Future.succeededFuture(events);
  }

  /**
   * An outage is waited out, however long it is. But a sender may find an event that always times
   * out or exceeds the rate limit, so failures count while the node answers other requests.
   */
  private Future<List<ChatEvent>> failed(LiveEvent event, Throwable failure) {
    if (!isPassedOn(failure)) {
      return skip(event, failure);
    }
    Recipient chat = chatOf(event);
    int allowed = allowedFailures(chat, failure);
    return client
        .plain()
        .isServed()
        .compose(
            served -> {
              if (!served || ++failures < allowed) {
                return Future.failedFuture(failure);
              }
              if (chat != null) {
                givenUp.put(chat, true);
              }
              return skip(event, failure);
            });
  }

  private int allowedFailures(Recipient chat, Throwable failure) {
    if (Retries.wasGivenUp(failure)) {
      // The client has repeated the request already.
      return 1;
    }
    return givenUp.containsKey(chat) ? 2 : Retries.MAX_FAILURES;
  }

  /** Whether a failure says nothing about the event, so that the cursor must stay before it. */
  private static boolean isPassedOn(Throwable failure) {
    return Retries.isTemporary(failure) || failure instanceof ClosedException;
  }

  private Future<List<ChatEvent>> skip(LiveEvent event, Throwable failure) {
    failures = 0;
    return Future.succeededFuture(
        List.of(new ChatEvent.Failed(event.cursor(), chatOf(event), failure)));
  }

  private static Recipient chatOf(LiveEvent event) {
    if (event instanceof NewMessage it) {
      return it.chat();
    } else if (event instanceof LiveEvent.ReadPosition it) {
      return it.chat();
    }
    return event instanceof LiveEvent.GroupChange it ? new Recipient.Group(it.op().chat()) : null;
  }

  /** Hidden events must not let the cursor that the program has saved expire. */
  private List<ChatEvent> orCheckpoint(List<ChatEvent> events, String cursor) {
    long nowMs = client.plain().nowMs();
    if (events.isEmpty() && nowMs - lastEventMs < CHECKPOINT_MS) {
      return events;
    }
    lastEventMs = nowMs;
    return events.isEmpty()
        ? List.of(new ChatEvent.Other(new LiveEvent.Checkpoint(cursor)))
        : events;
  }

  private Future<Boolean> isHidden(LiveEvent event, Blocking blocking) {
    if (event instanceof NewMessage it) {
      return isHidden(it.chat(), it.message().author(), blocking);
    } else if (event instanceof LiveEvent.ReadPosition it) {
      return isHidden(it.chat(), it.reader(), blocking);
    } else if (event instanceof LiveEvent.Typing it) {
      // A signal is not worth a retry.
      return isHidden(it.chat(), it.author(), blocking)
          .compose(hidden -> hidden ? Future.succeededFuture(true) : mayNotWrite(it))
          .otherwise(true);
    } else if (event instanceof LiveEvent.GroupChange it && !it.isOfNetwork()) {
      if (it.op().target().equals(self)) {
        // A new membership has to be accepted again.
        accepted.remove(new Recipient.Group(it.op().chat()));
      }
      return blocking.hides(it.op())
          ? Future.succeededFuture(true)
          : isHiddenGroup(new Recipient.Group(it.op().chat()), it.op().author(), blocking);
    }
    return Future.succeededFuture(
        event instanceof LiveEvent.NewIdentity it && blocking.hides(it.identity().author()));
  }

  private Future<Boolean> mayNotWrite(LiveEvent.Typing typing) {
    if (!(typing.chat() instanceof Recipient.Group group)) {
      return Future.succeededFuture(false);
    }
    return client
        .groupState(group.chat())
        .map(
            state -> {
              Role role = state.membership(typing.author()).role();
              return role == null || role != Role.ADMIN && state.group().kind() == ChatKind.CHANNEL;
            });
  }

  private Future<Boolean> isHidden(Recipient chat, Address author, Blocking blocking) {
    return blocking.hides(chat, author)
        ? Future.succeededFuture(true)
        : isHiddenGroup(chat, author, blocking);
  }

  private Future<Boolean> isHiddenGroup(Recipient chat, Address author, Blocking blocking) {
    if (author.equals(self)) {
      // Whatever the user does in a group accepts it.
      accepted.replace(chat, true);
      return Future.succeededFuture(false);
    }
    return blocking
        .isInvitation(client, chat)
        .compose(
            invited -> invited ? isAccepted(chat).map(yes -> !yes) : Future.succeededFuture(false));
  }

  private Future<Boolean> isAccepted(Recipient chat) {
    Boolean known = accepted.get(chat);
    return known != null
        ? Future.succeededFuture(known)
        : client.isListedAsAccepted(chat).andThen(listed -> accepted.put(chat, listed.result()));
  }

  private Future<List<ChatEvent>> convert(LiveEvent event, Blocking blocking) {
    if (event instanceof NewMessage arrived && arrived.message().directive().isAddressed()) {
      return Future.succeededFuture(List.of());
    } else if (event instanceof NewMessage arrived) {
      return client
          .open(arrived.chat(), List.of(arrived.message()))
          .compose(
              read ->
                  read.isEmpty()
                      ? Future.succeededFuture(List.of(new ChatEvent.NotAllowed(event.cursor())))
                      : show(arrived, read, blocking));
    }
    // Publishes the first keys, without which nobody can encrypt for this user.
    Future<?> prepared =
        event instanceof LiveEvent.Ready ? client.keys().status() : Future.succeededFuture();
    return prepared.transform(done -> Future.succeededFuture(List.of(new ChatEvent.Other(event))));
  }

  private Future<List<ChatEvent>> show(
      NewMessage arrived, List<ReadMessage> read, Blocking blocking) {
    return reader
        .show(arrived.chat(), read, blocking)
        .compose(
            shown ->
                shown.isEmpty()
                    ? Future.succeededFuture(List.of())
                    : withQuote(shown.get(0)).map(message -> received(arrived.cursor(), message)));
  }

  private Future<ChatMessage> withQuote(ChatMessage message) {
    return reader.lacksQuote(message) && searched.put(message.chat(), true) == null
        ? reader.findQuote(message)
        : Future.succeededFuture(message);
  }

  private List<ChatEvent> received(String cursor, ChatMessage message) {
    List<ChatEvent> events = new ArrayList<>();
    if (isChange(message)) {
      addChange(message, cursor, events);
    } else if (!message.isShown() && !message.read().awaitsKey()) {
      events.add(new ChatEvent.Control(cursor, message));
    } else if (message.isShown() && !message.state().hasDisappeared()) {
      events.add(new ChatEvent.Received(cursor, message));
    }
    if (message.read().awaitsKey()) {
      await(message);
    }
    return events;
  }

  /** Above the limit, the author with the most waiting messages loses the oldest. */
  private void await(ChatMessage message) {
    waiting.add(message);
    if (waiting.size() > MAX_WAITING) {
      waiting.stream().collect(Collectors.groupingBy(ChatMessage::author)).values().stream()
          .max(Comparator.comparingInt(List::size))
          .ifPresent(most -> waiting.remove(most.get(0)));
    }
  }

  /** Puts first what the keys that have arrived since the last event decrypt. */
  private Future<List<ChatEvent>> withDecrypted(
      List<ChatEvent> later, LiveEvent event, Blocking blocking) {
    Map<Recipient, Long> arrivals =
        event instanceof LiveEvent.Interrupted ? Map.of() : client.keyArrivals();
    List<Recipient> chats =
        arrivals.keySet().stream().filter(chat -> arrivals.get(chat) > lastKeyArrival).toList();
    List<ChatMessage> opened = new ArrayList<>();
    Future<?> done = Future.succeededFuture();
    for (Recipient chat : chats) {
      List<Message> records =
          waiting.stream()
              .filter(one -> one.chat().equals(chat))
              .map(one -> one.read().record())
              .toList();
      done = done.compose(before -> openAgain(chat, records, blocking)).map(opened::addAll);
    }
    return done.map(
        all -> {
          lastKeyArrival = arrivals.values().stream().reduce(lastKeyArrival, Math::max);
          List<ChatEvent> events = new ArrayList<>();
          opened.forEach(earlier -> stopWaiting(earlier, event.cursor(), events));
          chats.forEach(chat -> events.add(new ChatEvent.KeysArrived(event.cursor(), chat)));
          events.addAll(later);
          return events;
        });
  }

  private static boolean isChange(ChatMessage message) {
    return message.content().type().isChange()
        || message.content() instanceof Content.Timer && message.isShown();
  }

  private void addChange(ChatMessage change, String cursor, List<ChatEvent> events) {
    MessageState state = change.state();
    if (change.content() instanceof Content.Timer
        || reader.ledger(change.chat()).mayCount(state.message(), state.facts(), reader.nowMs())) {
      events.add(new ChatEvent.Changed(cursor, change));
    }
  }

  private Future<List<ChatMessage>> openAgain(
      Recipient chat, List<Message> earlier, Blocking blocking) {
    if (earlier.isEmpty()) {
      return Future.succeededFuture(List.of());
    }
    return reader
        .open(chat, earlier, blocking)
        .recover(
            failure ->
                isPassedOn(failure)
                    ? Future.failedFuture(failure)
                    : Future.succeededFuture(List.of()));
  }

  private void stopWaiting(ChatMessage earlier, String cursor, List<ChatEvent> events) {
    if (earlier.read().awaitsKey()) {
      return;
    }
    waiting.removeIf(one -> one.id().equals(earlier.id()));
    if (isChange(earlier)) {
      addChange(earlier, cursor, events);
    } else if (!earlier.isShown()) {
      events.add(new ChatEvent.Control(cursor, earlier));
    } else if (earlier.isShown()
        && earlier.protection() instanceof Protection.Encrypted
        && !earlier.state().hasDisappeared()) {
      events.add(new ChatEvent.Decrypted(cursor, earlier));
    }
  }
}
