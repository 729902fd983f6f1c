package dev.parley.libp2p.noise;

import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.ForwardingDuplex;
import io.netty.buffer.ByteBuf;
import java.util.function.Predicate;

/// Somebody on the line who sees what is written and decides whether it goes on.
record Tap(Duplex duplex, Predicate<ByteBuf> passes) implements ForwardingDuplex {

  @Override
  public void write(ByteBuf bytes) {
    if (passes.test(bytes)) {
      duplex.write(bytes);
    } else {
      bytes.release();
    }
  }
}
