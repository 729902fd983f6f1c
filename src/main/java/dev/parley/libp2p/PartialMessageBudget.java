package dev.parley.libp2p;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Shared memory budget for partially received messages. Above it the oldest one is dropped, so
 * peers that never finish their messages cannot block the others. Only for the loop's thread.
 */
public final class PartialMessageBudget {

  private final long maxBytes;

  /** In the order in which they began. */
  private final Map<FramedStream, Integer> rooms = new LinkedHashMap<>();

  private long held;

  public PartialMessageBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** The memory in use. */
  public long bytes() {
    return held;
  }

  /** Counts the buffer of a partial message. */
  void takes(FramedStream stream, int room) {
    Integer before = rooms.put(stream, room);
    held += room - (before == null ? 0 : before);
    while (held > maxBytes) {
      FramedStream first = rooms.keySet().iterator().next();
      released(first);
      first.giveUp("the memory for partial messages is full");
    }
  }

  /** Releases the buffer: the message is complete or dropped. */
  void released(FramedStream stream) {
    Integer room = rooms.remove(stream);
    held -= room == null ? 0 : room;
  }
}
