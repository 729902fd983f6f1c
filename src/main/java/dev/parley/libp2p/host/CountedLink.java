package dev.parley.libp2p.host;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.ForwardingDuplex;
import dev.parley.libp2p.transport.RawConnection;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A raw connection that counts its bytes.
final class CountedLink implements RawConnection, ForwardingDuplex {

  private final RawConnection link;
  private final HostCounters counters;
  private long allowed;
  private @Nullable Runnable exceeded;

  CountedLink(RawConnection link, HostCounters counters) {
    this.link = link;
    this.counters = counters;
  }

  /// Sets a callback that runs once when more than this many further bytes have arrived; null
  /// removes the limit.
  void limit(long bytes, @Nullable Runnable exceeded) {
    this.allowed = bytes;
    this.exceeded = exceeded;
  }

  private void received(int bytes) {
    counters.bytesIn += bytes;
    allowed -= bytes;
    if (exceeded != null && allowed < 0) {
      Runnable task = exceeded;
      exceeded = null;
      task.run();
    }
  }

  @Override
  public Multiaddr localAddress() {
    return link.localAddress();
  }

  @Override
  public Multiaddr remoteAddress() {
    return link.remoteAddress();
  }

  @Override
  public void reader(Consumer<ByteBuf> reader) {
    link.reader(bytes -> {
      int before = bytes.readerIndex();
      try {
        reader.accept(bytes);
      } finally {
        received(bytes.readerIndex() - before);
      }
    });
  }

  @Override
  public void write(ByteBuf bytes) {
    counters.bytesOut += bytes.readableBytes();
    link.write(bytes);
  }

  @Override
  public Duplex duplex() {
    return link;
  }
}
