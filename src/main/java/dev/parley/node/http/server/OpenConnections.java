package dev.parley.node.http.server;

import static java.util.Objects.requireNonNull;

import dev.parley.base.netty.Channels;
import dev.parley.protocol.Address;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpConnection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Limits the open connections of one event loop, in total and per IP address. At the limit, a new
/// connection replaces an idle one, whose client can connect again when it needs to.
///
/// Once a member of a private network has signed a request, its connection counts for the member
/// and no longer for the IP address. So the limit can be low, although many people share an
/// address.
public final class OpenConnections {

  /// Only this many of the oldest connections are searched for an idle one.
  private static final int MAX_SEARCHED = 32;

  /// The connections attributed to one member; further ones count towards the per-IP limit.
  private static final int MAX_OF_MEMBER = 64;

  /// Marks a connection that counts towards its IP address's limit, because no member has
  /// authenticated on it.
  private static final AttributeKey<Client> ANONYMOUS =
      AttributeKey.valueOf(OpenConnections.class, "anonymous");

  private final int max;
  private final int maxPerIp;
  private final HttpMetrics metrics;
  private final Set<Client> all = new LinkedHashSet<>();
  private final Map<Object, Set<Client>> byOwner = new HashMap<>();

  private final class Client {

    private final HttpConnection connection;
    private final ConnectionActivity activity;

    /// The IP address or member whose limit this connection counts towards.
    private Object owner;

    Client(HttpConnection connection, Object ip, ConnectionActivity activity) {
      this.connection = connection;
      this.owner = ip;
      this.activity = activity;
    }

    void moveTo(Address member) {
      if (all.contains(this) && byOwner.getOrDefault(member, Set.of()).size() < MAX_OF_MEMBER) {
        leaveOwner();
        owner = member;
        byOwner.computeIfAbsent(member, _ -> new LinkedHashSet<>()).add(this);
        Channels.of(connection).attr(ANONYMOUS).set(null);
      }
    }

    void leaveOwner() {
      Set<Client> same = requireNonNull(byOwner.get(owner));
      same.remove(this);
      if (same.isEmpty()) {
        byOwner.remove(owner);
      }
    }
  }

  public OpenConnections(int max, int maxPerIp, HttpMetrics metrics) {
    this.max = max;
    this.maxPerIp = maxPerIp;
    this.metrics = metrics;
  }

  /// Registers a new connection. At a limit it evicts an idle one, or else one of the owner with
  /// the most, which may be the new one.
  public void opened(HttpConnection connection, Object ip, ConnectionActivity activity) {
    Client client = new Client(connection, ip, activity);
    Set<Client> same = byOwner.computeIfAbsent(ip, _ -> new LinkedHashSet<>());
    Client replaced = client;
    if (same.size() >= maxPerIp) {
      replaced = idle(same);
    } else if (all.size() >= max) {
      Set<Client> most = most();
      replaced = idle(most.size() > 1 ? most : all);
      if (replaced == null && most.size() > same.size() + 1) {
        replaced = most.iterator().next();
      }
    }
    all.add(client);
    same.add(client);
    metrics.connections().incrementAndGet();
    Channels.of(connection).attr(ANONYMOUS).set(client);
    connection.closeHandler(_ -> forget(client));
    if (replaced == client) {
      return;
    }
    if (replaced == null) {
      metrics.connectionRefused();
      forget(client);
      connection.close();
    } else {
      metrics.connectionReplaced();
      // Unregister the evicted connection now, so that it is not chosen again before it has closed.
      forget(replaced);
      replaced.connection.close();
    }
  }

  /// Attributes a connection to an authenticated member. Call it on the connection's event loop.
  public static void usedBy(HttpConnection connection, Address member) {
    Client client = Channels.of(connection).attr(ANONYMOUS).get();
    if (client != null) {
      client.moveTo(member);
    }
  }

  private void forget(Client client) {
    if (all.remove(client)) {
      metrics.connections().decrementAndGet();
      client.leaveOwner();
    }
  }

  /// The connections of the IP address or member that has the most.
  private Set<Client> most() {
    Set<Client> most = Set.of();
    for (Set<Client> same : byOwner.values()) {
      most = same.size() > most.size() ? same : most;
    }
    return most;
  }

  /// Finds the connection that was idle for longest among the oldest ones; null if all are busy.
  private static @Nullable Client idle(Set<Client> clients) {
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
