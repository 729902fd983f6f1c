package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.LiveEvent.Typing;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Who is typing in the chats of a {@link ChatModel}. It is off together with read receipts. */
public final class Typists {

  /** The users whose last signal or message is remembered. */
  private static final int MAX_USERS = 256;

  private final ChatModel model;
  private final Executor later;
  private final boolean isOn;

  /** A user types in one chat at a time. */
  private final Map<Address, Typing> typing = new BoundedMap<>(MAX_USERS);

  /** The signed time of each user's last message, since a signal may arrive after it. */
  private final Map<Address, Long> sent = new BoundedMap<>(MAX_USERS);

  Typists(ChatModel model, Executor thread, boolean isOn) {
    this.model = model;
    this.later =
        CompletableFuture.delayedExecutor(Typing.SHOWN.toMillis(), TimeUnit.MILLISECONDS, thread);
    this.isOn = isOn;
  }

  /** The others who are typing in a chat, by address. */
  public List<Address> in(Chat chat) {
    return typing.values().stream()
        .filter(one -> one.chat().equals(chat.recipient) && !model.chats.isBlocked(one.author()))
        .map(Typing::author)
        .sorted()
        .toList();
  }

  /** Call it whenever the user has typed in a chat. Failures are not reported. */
  public void typed(Chat chat) {
    boolean isAlone = chat.recipient.equals(new Recipient.Peer(model.self));
    boolean isLive = model.connection == ChatModel.Connection.LIVE;
    if (isOn() && isLive && chat.accepted && !chat.isChannel() && !isAlone) {
      model.client.typing(chat.recipient);
    }
  }

  private boolean isOn() {
    return isOn && model.chats.settings().readReceipts();
  }

  void began(Typing signal) {
    boolean isAccepted = model.chats.find(signal.chat()).filter(chat -> chat.accepted).isPresent();
    if (isOn() && isAccepted && signal.ts() > sent.getOrDefault(signal.author(), 0L)) {
      typing.put(signal.author(), signal);
      model.loader.learnNames(List.of(signal.author()));
      later.execute(() -> typing.remove(signal.author(), signal));
    }
  }

  void arrived(ChatMessage message) {
    long ts = message.posted().ts();
    sent.merge(message.author(), ts, Math::max);
    typing.computeIfPresent(message.author(), (author, signal) -> signal.ts() > ts ? signal : null);
  }
}
