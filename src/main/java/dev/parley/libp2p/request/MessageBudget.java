package dev.parley.libp2p.request;

import java.util.LinkedHashMap;
import java.util.Map;

/// A shared memory budget for partially received messages, queued requests and unsent responses.
/// When it is exceeded, the stream that has held memory longest is evicted, so slow peers cannot
/// block others. Confined to the host's event loop.
public final class MessageBudget {

  private final long maxBytes;

  /// The bytes that each stream holds, longest holder first.
  private final Map<FramedStream, Integer> rooms = new LinkedHashMap<>();

  private long held;

  public MessageBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  public long bytes() {
    return held;
  }

  /// Sets the bytes that a stream holds.
  void takes(FramedStream stream, int room) {
    Integer before = rooms.put(stream, room);
    held += room - (before == null ? 0 : before);
    while (held > maxBytes) {
      FramedStream first = rooms.keySet().iterator().next();
      released(first);
      first.giveUp("the memory for messages is full");
    }
  }

  void released(FramedStream stream) {
    Integer room = rooms.remove(stream);
    held -= room == null ? 0 : room;
  }
}
