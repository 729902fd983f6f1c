package dev.parley.libp2p.transport;

import dev.parley.libp2p.address.Multiaddr;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transport layer of a host: TCP, WebSocket, or a simulated network. Only for the loop's
 * thread.
 */
public interface Transport {

  /** Whether this transport can dial an address. */
  boolean reaches(Multiaddr address);

  /** Opens a link. A {@code /p2p/…} at the end of the address is ignored here. */
  Future<RawConnection> dial(Multiaddr address, long timeoutMillis);

  /** Listens; the handler gets each accepted link. */
  Future<Listener> listen(Multiaddr address, Consumer<RawConnection> accepted);

  /** A listening socket. */
  interface Listener {

    /** The address with the actual port. */
    @Nullable Multiaddr address();

    /** The addresses that others can dial; a wildcard is replaced by the machine's addresses. */
    default List<Multiaddr> reachable() {
      return List.of(address());
    }

    /** Stops accepting; new links wait in the kernel's queue. */
    default void pause() {}

    /** Accepts again. */
    default void resume() {}

    Future<Void> close();
  }
}
