package dev.parley.libp2p.host;

import dev.parley.libp2p.Duplex;
import dev.parley.libp2p.ForwardingDuplex;
import dev.parley.libp2p.Link;
import dev.parley.libp2p.Multiaddr;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/** Counts the bytes of a link. */
final class CountedLink implements Link, ForwardingDuplex {

  private final Link link;
  private final HostCounters counters;

  CountedLink(Link link, HostCounters counters) {
    this.link = link;
    this.counters = counters;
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
    link.reader(
        bytes -> {
          int before = bytes.readerIndex();
          try {
            reader.accept(bytes);
          } finally {
            counters.bytesIn += bytes.readerIndex() - before;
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
