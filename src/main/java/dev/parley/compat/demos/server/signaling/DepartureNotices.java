package dev.parley.compat.demos.server.signaling;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Broadcasts disconnect notices to all clients. They are batched and sent in slices, so that the
/// fan-out does not block the event loop.
final class DepartureNotices {

  private static final long GATHERED_MS = 20;
  private static final int FRAMES_PER_TICK = 1_024;

  private final Vertx vertx;
  private final RegisteredClients clients;
  private final Collection<SignalingSession> sessions;
  private final Set<String> left = new LinkedHashSet<>();
  private boolean telling;

  /// @param sessions a live view of all open sessions
  DepartureNotices(Vertx vertx, RegisteredClients clients, Collection<SignalingSession> sessions) {
    this.vertx = vertx;
    this.clients = clients;
    this.sessions = sessions;
  }

  void of(String id) {
    left.add(id);
    if (!telling) {
      telling = true;
      vertx.setTimer(GATHERED_MS, _ -> send());
    }
  }

  private void send() {
    List<byte[]> frames = new ArrayList<>();
    for (String id : left) {
      // Skip clients that have reconnected, since the protocol has no notice that would announce
      // their return.
      if (!clients.has(id)) {
        frames.add(ServerFrames.disconnected(id));
      }
    }
    left.clear();
    send(frames, List.copyOf(sessions), 0);
  }

  private void send(List<byte[]> frames, List<SignalingSession> all, int from) {
    int next = from;
    int end = from + Math.max(1, FRAMES_PER_TICK / Math.max(1, frames.size()));
    for (; next < all.size() && next < end; next++) {
      SignalingSession session = all.get(next);
      if (session.id() != null && session.socket().isOpen()) {
        frames.forEach(session.pushes()::push);
      }
    }
    int reached = next;
    if (!frames.isEmpty() && reached < all.size()) {
      vertx.setTimer(1, _ -> send(frames, all, reached));
    } else if (left.isEmpty()) {
      telling = false;
    } else {
      vertx.setTimer(GATHERED_MS, _ -> send());
    }
  }
}
