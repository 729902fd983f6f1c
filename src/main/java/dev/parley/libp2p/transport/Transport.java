package dev.parley.libp2p.transport;

import dev.parley.libp2p.address.Multiaddr;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A host's transport layer: TCP, WebSocket, or a simulated network. Confined to the host's event
/// loop.
public interface Transport {

  /// Whether this transport can dial an address.
  boolean reaches(Multiaddr address);

  /// Opens a raw connection. A trailing `/p2p/…` is ignored.
  Future<RawConnection> dial(Multiaddr address, long timeoutMillis);

  /// Listens on an address, and passes each accepted connection to the handler.
  Future<Listener> listen(Multiaddr address, Consumer<RawConnection> accepted);

  interface Listener {

    /// Returns the bound address, with the actual port.
    @Nullable Multiaddr address();

    /// The addresses that others can dial; a wildcard is replaced by the machine's addresses.
    default List<Multiaddr> reachable() {
      return List.of(address());
    }

    /// Pauses accepting; new connections wait in the kernel's backlog.
    default void pause() {}

    default void resume() {}

    Future<Void> close();
  }
}
