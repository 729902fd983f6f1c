package dev.parley.libp2p.host;

import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.ForwardingDuplex;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tells the connection when a duplex has closed, whatever handlers its user sets.
final class WatchedDuplex implements ForwardingDuplex {

  private final Duplex duplex;
  private Consumer<@Nullable Throwable> closeHandler = _ -> {};
  private boolean gone;

  WatchedDuplex(Duplex duplex, Runnable onGone) {
    this.duplex = duplex;
    duplex.closeHandler(cause -> {
      gone = true;
      onGone.run();
      closeHandler.accept(cause);
    });
  }

  @Override
  public void closeHandler(Consumer<@Nullable Throwable> handler) {
    closeHandler = handler;
    if (gone) {
      duplex.closeHandler(handler);
    }
  }

  @Override
  public Duplex duplex() {
    return duplex;
  }
}
