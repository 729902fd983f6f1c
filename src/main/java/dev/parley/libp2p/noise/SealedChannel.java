package dev.parley.libp2p.noise;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Noise-encrypted connection after the handshake. When idle, it holds two keys and no buffers.
final class SealedChannel implements Duplex {

  private static final Logger LOG = LoggerFactory.getLogger(SealedChannel.class);

  private final Duplex link;
  private final Loop loop;
  private final DecryptingReader input;
  private final EncryptingWriter output;
  private @Nullable Consumer<@Nullable Throwable> closeHandler;
  private boolean closing;
  private boolean closed;
  private @Nullable Throwable cause;

  SealedChannel(Duplex link, Loop loop, CipherState sealing, CipherState opening) {
    this.link = link;
    this.loop = loop;
    this.input = new DecryptingReader(link, loop, opening, this::fail);
    this.output = new EncryptingWriter(link, sealing);
    link.endHandler(this::linkEnded);
    link.closeHandler(this::linkClosed);
  }

  /// Pauses the underlying connection until a reader is set.
  void holdUntilRead() {
    input.holdUntilRead();
  }

  @Override
  public void reader(Consumer<ByteBuf> reader) {
    input.reader(reader);
  }

  @Override
  public void pause() {
    input.pause();
  }

  @Override
  public void resume() {
    input.resume();
  }

  @Override
  public void endHandler(Runnable handler) {
    input.endHandler(handler);
  }

  @Override
  public void write(ByteBuf bytes) {
    if (closing || output.isEnded()) {
      bytes.release();
      return;
    }
    boolean first = output.isEmpty();
    try {
      output.add(bytes);
    } catch (RuntimeException e) {
      fail(e);
    }
    if (first) {
      loop.execute(this::flush);
    }
  }

  private void flush() {
    if (!closing) {
      attempt(output::flush);
    }
  }

  @Override
  public boolean isFull() {
    return link.isFull();
  }

  @Override
  public void drainHandler(Runnable handler) {
    link.drainHandler(handler);
  }

  @Override
  public void closeHandler(Consumer<@Nullable Throwable> handler) {
    closeHandler = handler;
    if (closed) {
      loop.execute(this::notifyClosed);
    }
  }

  @Override
  public void end() {
    if (!closing && !output.isEnded()) {
      attempt(output::end);
    }
  }

  @Override
  public void close(@Nullable Throwable cause) {
    flush();
    shut(cause);
  }

  private void attempt(Runnable sending) {
    try {
      sending.run();
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  private void fail(RuntimeException failure) {
    if (failure instanceof MalformedException) {
      shut(new Libp2pException(Reason.VIOLATION, failure.getMessage(), failure));
    } else if (failure instanceof Libp2pException) {
      shut(failure);
    } else {
      LOG.warn("a link is closed because its reader failed", failure);
      shut(new Libp2pException(Reason.CLOSED, "the reader of a link failed", failure));
    }
  }

  private void shut(@Nullable Throwable cause) {
    if (!closing) {
      closing = true;
      this.cause = cause;
      input.discard();
      output.drop();
      link.close(cause);
    }
  }

  private void linkEnded() {
    if (input.isInsideMessage()) {
      shut(cutOff());
    } else {
      input.end();
    }
  }

  private void linkClosed(@Nullable Throwable linkCause) {
    closed = true;
    if (!closing) {
      closing = true;
      cause = linkCause == null && input.isInsideMessage() ? cutOff() : linkCause;
      input.discard();
      output.drop();
    } else if (cause == null) {
      cause = linkCause;
    }
    notifyClosed();
  }

  private static Libp2pException cutOff() {
    return new Libp2pException(Reason.VIOLATION, "the link ended inside an encrypted message");
  }

  private void notifyClosed() {
    Consumer<@Nullable Throwable> handler = closeHandler;
    if (handler != null) {
      closeHandler = null;
      handler.accept(cause);
    }
  }
}
