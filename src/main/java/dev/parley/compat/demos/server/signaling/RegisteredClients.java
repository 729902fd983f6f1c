package dev.parley.compat.demos.server.signaling;

import dev.parley.base.LateInit;
import dev.parley.compat.demos.server.QueueDelivery;
import dev.parley.protocol.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The registered clients, in the order of their registration.
final class RegisteredClients {

  static final class Client {

    private final String id;
    private final Bytes publicKey;
    private final SignalingSession session;

    /// Delivers the client's offline queue. It is set at registration.
    @LateInit QueueDelivery delivery;

    Client(String id, Bytes publicKey, SignalingSession session) {
      this.id = id;
      this.publicKey = publicKey;
      this.session = session;
    }

    String id() {
      return id;
    }

    /// Returns the client's public key as raw JSON.
    Bytes publicKey() {
      return publicKey;
    }

    SignalingSession session() {
      return session;
    }
  }

  private final Map<String, Client> clients = new LinkedHashMap<>();
  private byte @Nullable [] listed;
  private volatile int size;

  @Nullable Client get(String id) {
    return clients.get(id);
  }

  boolean has(String id) {
    return clients.containsKey(id);
  }

  void add(Client client) {
    clients.put(client.id(), client);
    client.session().id(client.id());
    changed();
  }

  void remove(String id) {
    clients.remove(id);
    changed();
  }

  /// The number of clients. Thread-safe.
  int size() {
    return size;
  }

  /// The cached response to `discover`.
  byte[] listed() {
    if (listed == null) {
      listed = ServerFrames.peers(clients.keySet());
    }
    return listed;
  }

  private void changed() {
    listed = null;
    size = clients.size();
  }
}
