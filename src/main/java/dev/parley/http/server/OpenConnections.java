package dev.parley.http.server;

import io.vertx.core.http.HttpConnection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits the open connections of one event loop, in total and per IP address. At the limit, a new
 * connection replaces an idle one, whose client can connect again when it needs to.
 */
public final class OpenConnections {

  /** Only this many of the oldest connections are searched for an idle one. */
  private static final int MAX_SEARCHED = 32;

  private final int max;
  private final int maxPerIp;
  private final HttpMetrics metrics;
  private final Set<Client> all = new LinkedHashSet<>();
  private final Map<Object, Set<Client>> byIp = new HashMap<>();

  private record Client(HttpConnection connection, Object ip, ConnectionActivity activity) {

    @Override
    public boolean equals(Object other) {
      return other instanceof Client client && client.connection == connection;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(connection);
    }
  }

  public OpenConnections(int max, int maxPerIp, HttpMetrics metrics) {
    this.max = max;
    this.maxPerIp = maxPerIp;
    this.metrics = metrics;
  }

  /** Adds a new connection. At a limit this closes an idle one, or the new one if none is idle. */
  public void opened(HttpConnection connection, Object ip, ConnectionActivity activity) {
    Client client = new Client(connection, ip, activity);
    Set<Client> same = byIp.computeIfAbsent(ip, first -> new LinkedHashSet<>());
    Client replaced = client;
    if (same.size() >= maxPerIp) {
      replaced = idle(same);
    } else if (all.size() >= max) {
      Set<Client> most = most();
      replaced = idle(most.size() > 1 ? most : all);
    }
    all.add(client);
    same.add(client);
    metrics.connections().incrementAndGet();
    connection.closeHandler(closed -> forget(client));
    if (replaced == client) {
      return;
    }
    if (replaced == null) {
      metrics.connectionRefused();
      forget(client);
      connection.close();
    } else {
      metrics.connectionReplaced();
      // Remove it now and not on close, so that the next new connection does not choose it again.
      forget(replaced);
      replaced.connection.close();
    }
  }

  int size() {
    return all.size();
  }

  private void forget(Client client) {
    if (all.remove(client)) {
      metrics.connections().decrementAndGet();
      Set<Client> same = byIp.get(client.ip);
      same.remove(client);
      if (same.isEmpty()) {
        byIp.remove(client.ip);
      }
    }
  }

  /** The connections of the IP address that has the most. */
  private Set<Client> most() {
    Set<Client> most = Set.of();
    for (Set<Client> same : byIp.values()) {
      most = same.size() > most.size() ? same : most;
    }
    return most;
  }

  /** Finds the connection that was idle for longest among the oldest ones; null if all are busy. */
  private static Client idle(Set<Client> clients) {
    Client longest = null;
    int left = MAX_SEARCHED;
    for (Client client : clients) {
      if (left-- == 0) {
        break;
      }
      if (client.activity.isIdle()
          && (longest == null || client.activity.lastStart() - longest.activity.lastStart() < 0)) {
        longest = client;
      }
    }
    return longest;
  }
}
