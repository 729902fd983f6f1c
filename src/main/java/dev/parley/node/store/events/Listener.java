package dev.parley.node.store.events;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.bus.events.LiveEvents.Delivery;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An HTTP event loop that receives live events for its streams. It may be slower than the writer,
/// so the amount of unacknowledged data is limited.
final class Listener {

  static final long MAX_UNANSWERED_BYTES = 32 << 20;

  /// The size at which a message is sent, so that it does not block the event loop for long.
  private static final long MAX_MESSAGE_BYTES = 1 << 20;

  /// The listener acknowledges messages cumulatively, after this many bytes. A reply to each would
  /// wake the feed a second time for every event.
  static final long ACKNOWLEDGE_AFTER_BYTES = 64 << 10;

  /// The approximate size of an event without text.
  private static final int EVENT_BYTES = 512;

  private static final int STREAM_BYTES = 8;

  interface Wire {

    /// Sends a message. One that wants a reply completes when the listener has written it and all
    /// earlier ones, or when the request has failed.
    Future<?> send(String listener, LiveEvents events, boolean wantsReply);
  }

  private final Wire wire;
  private final String address;
  private final long session;
  private final Map<Long, Subscriber> streams = new HashMap<>();
  private List<Delivery> collected = new ArrayList<>();
  private long collectedBytes;

  /// The bytes of the messages that a pending reply will acknowledge.
  private long unansweredBytes;

  /// The bytes that were sent since the last message that wanted a reply.
  private long unrequestedBytes;

  private boolean overloaded;
  private long sent;
  private long lastSeenAt;

  /// @param session a random number
  Listener(Wire wire, String address, long session) {
    this.wire = wire;
    this.address = address;
    this.session = session;
  }

  long session() {
    return session;
  }

  /// Returns the sequence number of the last message to this listener, 0 for none.
  long sent() {
    return sent;
  }

  /// Returns the subscribers of this listener's live streams, by stream number.
  Map<Long, Subscriber> streams() {
    return streams;
  }

  void touch(long now) {
    lastSeenAt = now;
  }

  boolean isSilentSince(long time) {
    return lastSeenAt < time;
  }

  /// Adds an event to the next message.
  void add(Delivery delivery) {
    collected.add(delivery);
    collectedBytes +=
        bytes(requireNonNull(delivery.event())) + (long) STREAM_BYTES * delivery.streams().size();
    if (collectedBytes >= MAX_MESSAGE_BYTES) {
      send();
    }
  }

  /// Sends a signal, unless the listener is behind: signals must never cause events to be lost.
  void send(Signal signal, List<Long> numbers) {
    if (unansweredBytes < MAX_MESSAGE_BYTES && !overloaded) {
      long bytes = EVENT_BYTES + (long) STREAM_BYTES * numbers.size();
      send(List.of(new Delivery(null, signal, numbers)), bytes);
    }
  }

  /// Tells the listener that the feed has closed one of its streams.
  void evicted(long stream) {
    send();
    wire.send(address, new LiveEvents(++sent, List.of(), List.of(stream)), false);
  }

  /// The approximate memory of an event.
  static long bytes(Event event) {
    return (long) EVENT_BYTES + event.record().contentBytes();
  }

  /// Sends the collected events, or drops them if too much data is unacknowledged.
  void send() {
    if (collected.isEmpty()) {
      return;
    }
    if (unansweredBytes > MAX_UNANSWERED_BYTES) {
      overloaded = true;
      sent++;
    } else {
      send(collected, collectedBytes);
    }
    collected = new ArrayList<>();
    collectedBytes = 0;
  }

  private void send(List<Delivery> deliveries, long bytes) {
    LiveEvents events = new LiveEvents(++sent, deliveries);
    unrequestedBytes += bytes;
    if (unrequestedBytes < ACKNOWLEDGE_AFTER_BYTES) {
      wire.send(address, events, false);
      return;
    }
    long requested = unrequestedBytes;
    unrequestedBytes = 0;
    unansweredBytes += requested;
    wire.send(address, events, true).onComplete(_ -> answered(requested));
  }

  private void answered(long bytes) {
    unansweredBytes -= bytes;
    if (overloaded && unansweredBytes == 0) {
      overloaded = false;
      // An empty message: the gap in the message numbers shows that events were dropped.
      send(List.of(), 0);
    }
  }

  /// Whether events were dropped, so that the listener has to read all its streams again.
  boolean isOverloaded() {
    return overloaded;
  }
}
