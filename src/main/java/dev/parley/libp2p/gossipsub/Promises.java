package dev.parley.libp2p.gossipsub;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Tracks IHAVE promises: one random message of each IWANT must arrive in time, from any peer.
final class Promises {

  static final int MAX_PROMISES = 10_000;

  private final long timeoutMillis;
  private final Map<MessageId, List<Promise>> byId = new LinkedHashMap<>();
  private int count;

  private record Promise(Peer peer, long due) {}

  Promises(long timeoutMillis) {
    this.timeoutMillis = timeoutMillis;
  }

  void add(Peer peer, MessageId id, long now) {
    if (count >= MAX_PROMISES) {
      return;
    }
    List<Promise> promises = byId.computeIfAbsent(id, _ -> new ArrayList<>(1));
    if (promises.stream().noneMatch(promise -> promise.peer == peer)) {
      promises.add(new Promise(peer, now + timeoutMillis));
      count++;
    }
  }

  void fulfilled(MessageId id) {
    if (count > 0) {
      List<Promise> promises = byId.remove(id);
      count -= promises == null ? 0 : promises.size();
    }
  }

  /// Calls the handler for each broken promise.
  void expire(long now, Consumer<Peer> broken) {
    Iterator<List<Promise>> lists = byId.values().iterator();
    while (lists.hasNext()) {
      List<Promise> promises = lists.next();
      int before = promises.size();
      promises.removeIf(promise -> {
        boolean late = promise.due <= now;
        if (late) {
          broken.accept(promise.peer);
        }
        return late;
      });
      count -= before - promises.size();
      if (promises.isEmpty()) {
        lists.remove();
      }
    }
  }

  int size() {
    return count;
  }
}
