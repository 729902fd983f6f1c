package dev.parley.cli.bot;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The persistent queue of incoming updates that the bot program has not acknowledged. Thread-safe;
/// the methods block.
///
/// An update only references its message, which is loaded when the program polls. So the gateway
/// keeps no copy of deleted or expired content, except for the callback data of a press.
final class Updates {

  /// The capacity of the ring buffer. It overwrites the oldest update, since a send-only bot never
  /// acknowledges any.
  static final int MAX_UPDATES = 10_000;

  /// Updates expire after this time, as in Telegram, so that a new bot program does not answer
  /// stale messages.
  static final Duration LIFETIME = Duration.ofDays(1);

  /// @param record the id of the text, the edit, the vote or the press
  /// @param file which of the text's files the update is about; Telegram has one in each message
  /// @param press set for a press, which is not stored with the messages
  record Update(int id, Recipient chat, Hash record, int file, @Nullable Press press) {}

  private final Document slots;
  private final Document seen;
  private final Document confirmed;
  private final Document last;

  /// Counts the long polls, so that a new [#await] ends the previous one.
  private long polls;

  Updates(Document root) {
    this.slots = root.child("update");
    this.seen = root.child("seen");
    this.confirmed = root.child("confirmed update");
    this.last = root.child("last update");
  }

  /// Queues the updates for a message. Idempotent, since events are replayed after a restart.
  void add(ChatMessage message) {
    add(message.chat(), message.id(), Math.max(1, message.files().size()), null);
  }

  /// Queues the update for a press. Idempotent for the same record.
  void add(Recipient chat, Hash record, Press press) {
    add(chat, record, 1, press);
  }

  private synchronized void add(Recipient chat, Hash record, int count, @Nullable Press press) {
    slots.atomically(() -> {
      if (seen.child(record).number() == 0) {
        for (int file = 0; file < count; file++) {
          put(new Update(last.number() + 1, chat, record, file, press));
        }
      }
    });
    notifyAll();
  }

  private void put(Update update) {
    if (update.id > MAX_UPDATES) {
      seen.child(get(update.id - MAX_UPDATES).record).delete();
    }
    JsonObject json =
        JsonObject.of(
            "chat", update.chat.toString(), "id", update.record.toHex(), "file", update.file);
    if (update.press != null) {
      json.put("press", update.press.toJson());
    }
    slots.child(update.id % MAX_UPDATES).set(json);
    seen.child(update.record).set(update.id);
    last.set(update.id);
  }

  private Update get(int id) {
    JsonObject json = slots.child(id % MAX_UPDATES).json();
    return new Update(
        id,
        Recipient.parse(json.getString("chat")),
        Hash.parse(json.getString("id")),
        json.getInteger("file"),
        json.containsKey("press") ? Press.fromJson(json.getJsonObject("press")) : null);
  }

  /// Finds an update, whether it is acknowledged or not.
  synchronized Optional<Update> find(long id) {
    return id > Math.max(0, last.number() - MAX_UPDATES) && id <= last.number()
        ? Optional.of(get((int) id))
        : Optional.empty();
  }

  /// Acknowledges the updates before an offset; a negative offset counts from the end. An offset
  /// that was never issued must come from another gateway, and is ignored.
  synchronized void confirmBefore(long offset) {
    long upTo = offset < 0 ? last.number() + offset : offset - 1;
    if (upTo > confirmed.number() && upTo <= last.number()) {
      confirmed.set(upTo);
    }
  }

  synchronized void confirmAll() {
    confirmed.set(last.number());
  }

  /// Long-polls for unacknowledged updates; empty if none arrives in time.
  ///
  /// @param deadline a [System#nanoTime] value
  synchronized List<Update> await(int limit, long deadline) throws InterruptedException {
    long poll = ++polls;
    notifyAll();
    while (confirmed.number() == last.number() && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      if (poll != polls) {
        throw new CallRefused(
            409,
            "terminated by other getUpdates request or by setWebhook; make sure that only one bot instance is running");
      }
    }
    return IntStream.rangeClosed(firstPending(), last.number())
        .limit(limit)
        .mapToObj(this::get)
        .toList();
  }

  /// Ends the current long poll.
  synchronized void endPoll() {
    polls++;
    notifyAll();
  }

  /// Waits for the oldest unacknowledged update. Unlike [#await], it ends no long poll.
  synchronized Update awaitFirst() throws InterruptedException {
    while (pendingCount() == 0) {
      wait();
    }
    return get(firstPending());
  }

  synchronized int pendingCount() {
    return last.number() + 1 - firstPending();
  }

  private int firstPending() {
    return Math.max(confirmed.number(), last.number() - MAX_UPDATES) + 1;
  }
}
