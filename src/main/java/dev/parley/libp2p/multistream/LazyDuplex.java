package dev.parley.libp2p.multistream;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.ForwardingDuplex;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Optimistic protocol negotiation: the duplex is usable before the peer has confirmed its single
/// proposal. A rejection closes it.
final class LazyDuplex implements ForwardingDuplex {

  private final Duplex duplex;
  private final String protocol;
  private @Nullable Consumer<ByteBuf> reader;
  private @Nullable Runnable ended;
  private boolean endIsUntold;
  private boolean paused;
  private boolean greeted;
  private boolean answered;

  LazyDuplex(Duplex duplex, String protocol) {
    this.duplex = duplex;
    this.protocol = protocol;
  }

  void propose() {
    ByteBuf proposal = Unpooled.buffer(64);
    MultistreamMessage.write(proposal, MultistreamMessage.HEADER);
    MultistreamMessage.write(proposal, protocol);
    duplex.write(proposal);
    duplex.endHandler(this::ended);
    duplex.reader(this::received);
  }

  private void received(ByteBuf bytes) {
    try {
      String message;
      while (!answered && (message = MultistreamMessage.tryRead(bytes)) != null) {
        onMessage(message);
      }
    } catch (MalformedException e) {
      close(new Libp2pException(Reason.VIOLATION, e.getMessage()));
    } catch (Libp2pException e) {
      close(e);
    }
    if (answered) {
      handOver();
    }
  }

  private void onMessage(String message) {
    if (!greeted && message.equals(MultistreamMessage.HEADER)) {
      greeted = true;
    } else if (message.equals(protocol)) {
      answered = true;
    } else if (message.equals(MultistreamMessage.NOT_AVAILABLE)) {
      throw new Libp2pException(Reason.UNSUPPORTED, "the other side does not speak " + protocol);
    } else {
      throw new Libp2pException(Reason.VIOLATION, "a proposal was answered with something else");
    }
  }

  /// Ends the negotiation: the underlying duplex delivers the remaining bytes directly.
  private void handOver() {
    if (paused) {
      duplex.pause();
    }
    if (reader != null) {
      duplex.reader(reader);
    }
  }

  private void ended() {
    if (!answered) {
      close(new Libp2pException(Reason.RESET, "the other side ended before it answered"));
    } else if (ended == null) {
      endIsUntold = true;
    } else {
      ended.run();
    }
  }

  @Override
  public void reader(Consumer<ByteBuf> reader) {
    this.reader = reader;
    if (answered) {
      duplex.reader(reader);
    }
  }

  /// Pauses reading, but only after the negotiation response, so that a rejection is still noticed.
  @Override
  public void pause() {
    paused = true;
    if (answered) {
      duplex.pause();
    }
  }

  @Override
  public void resume() {
    paused = false;
    if (answered) {
      duplex.resume();
    }
  }

  @Override
  public void endHandler(Runnable handler) {
    ended = handler;
    if (endIsUntold) {
      endIsUntold = false;
      handler.run();
    }
  }

  @Override
  public Duplex duplex() {
    return duplex;
  }
}
