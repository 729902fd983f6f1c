package dev.parley.cli.bot;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The persistent queue of incoming updates that the bot program has not acknowledged. Thread-safe;
 * the methods block.
 *
 * <p>An update only references its message, which is loaded when the program polls. So the gateway
 * keeps no copy of deleted or expired content.
 */
final class Updates {

  /**
   * The capacity of the ring buffer. It overwrites the oldest update, since a send-only bot never
   * acknowledges any.
   */
  static final int MAX_UPDATES = 10_000;

  /**
   * @param record the id of the text, the edit or the vote
   * @param file which of the text's files the update is about; Telegram has one in each message
   */
  record Update(int id, Recipient chat, Hash record, int file) {}

  private final Document slots;
  private final Document seen;
  private final Document confirmed;
  private final Document last;

  /** Counts the long polls, so that a new {@link #await} ends the previous one. */
  private long polls;

  Updates(Document root) {
    this.slots = root.child("update");
    this.seen = root.child("seen");
    this.confirmed = root.child("confirmed update");
    this.last = root.child("last update");
  }

  /** Queues the updates for a message. Idempotent, since events are replayed after a restart. */
  synchronized void add(ChatMessage message) {
    slots.atomically(
        () -> {
          if (seen.child(message.id()).number() == 0) {
            for (int file = 0; file < Math.max(1, message.files().size()); file++) {
              put(new Update(last.number() + 1, message.chat(), message.id(), file));
            }
          }
        });
    notifyAll();
  }

  private void put(Update update) {
    if (update.id > MAX_UPDATES) {
      seen.child(get(update.id - MAX_UPDATES).record).delete();
    }
    slots
        .child(update.id % MAX_UPDATES)
        .set(
            JsonObject.of(
                "chat", update.chat.toString(), "id", update.record.toHex(), "file", update.file));
    seen.child(update.record).set(update.id);
    last.set(update.id);
  }

  private Update get(int id) {
    JsonObject json = slots.child(id % MAX_UPDATES).json();
    return new Update(
        id,
        Recipient.parse(json.getString("chat")),
        Hash.parse(json.getString("id")),
        json.getInteger("file"));
  }

  /**
   * Acknowledges the updates before an offset; a negative offset counts from the end. An offset
   * that was never issued must come from another gateway, and is ignored.
   */
  synchronized void confirmBefore(long offset) {
    long upTo = offset < 0 ? last.number() + offset : offset - 1;
    if (upTo > confirmed.number() && upTo <= last.number()) {
      confirmed.set(upTo);
    }
  }

  synchronized void confirmAll() {
    confirmed.set(last.number());
  }

  /**
   * Long-polls for unacknowledged updates; empty if none arrives in time.
   *
   * @param deadline a {@link System#nanoTime} value
   */
  synchronized List<Update> await(int limit, long deadline) throws InterruptedException {
    long poll = ++polls;
    notifyAll();
    while (confirmed.number() == last.number() && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      if (poll != polls) {
        throw new CallRefused(
            409,
            "terminated by other getUpdates request; make sure that only one bot instance is running");
      }
    }
    int first = Math.max(confirmed.number(), last.number() - MAX_UPDATES) + 1;
    return IntStream.rangeClosed(first, last.number()).limit(limit).mapToObj(this::get).toList();
  }
}
