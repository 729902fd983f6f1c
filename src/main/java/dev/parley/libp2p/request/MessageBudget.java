package dev.parley.libp2p.request;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Shared memory budget for messages: those that are partially received, requests that wait, and
 * responses that are not sent yet. Above it, the stream that has held its memory longest loses it,
 * so peers that never finish or never read cannot block the others. Only for the loop's thread.
 */
public final class MessageBudget {

  private final long maxBytes;

  /** In the order in which they began. */
  private final Map<FramedStream, Integer> rooms = new LinkedHashMap<>();

  private long held;

  public MessageBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** The memory in use. */
  public long bytes() {
    return held;
  }

  /** Counts the memory of a stream. */
  void takes(FramedStream stream, int room) {
    Integer before = rooms.put(stream, room);
    held += room - (before == null ? 0 : before);
    while (held > maxBytes) {
      FramedStream first = rooms.keySet().iterator().next();
      released(first);
      first.giveUp("the memory for messages is full");
    }
  }

  /** Releases the memory of a stream. */
  void released(FramedStream stream) {
    Integer room = rooms.remove(stream);
    held -= room == null ? 0 : room;
  }
}
