package dev.parley.libp2p.yamux;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A stream of a yamux session.
final class YamuxStream implements Duplex {

  private final YamuxSession session;
  private final int id;
  private final boolean opened;
  private final StreamInput incoming;
  private final StreamOutput outgoing;
  private @Nullable Consumer<@Nullable Throwable> closeHandler;
  private @Nullable Throwable cause;
  private boolean closing;
  private boolean closed;
  private boolean told;

  /// The bytes that are counted against the host's budget.
  private long counted;

  /// Whether the next control frame opens or acknowledges the stream.
  private boolean introduced;

  private boolean acknowledged;

  /// Whether something was sent since the last [#takeActivity].
  private boolean hadActivity = true;

  /// Whether the stream is in the frame scheduler's control queue, and in its data queue.
  boolean isUrgent;

  boolean isReady;

  YamuxStream(YamuxSession session, int id, boolean opened) {
    this.session = session;
    this.id = id;
    this.opened = opened;
    this.incoming = new StreamInput(this, session);
    this.outgoing = new StreamOutput(this, session, !opened);
  }

  int id() {
    return id;
  }

  /// Whether this side opened the stream.
  boolean isOpened() {
    return opened;
  }

  StreamInput incoming() {
    return incoming;
  }

  StreamOutput outgoing() {
    return outgoing;
  }

  boolean isClosed() {
    return closed;
  }

  boolean isAcknowledged() {
    return acknowledged;
  }

  void acknowledged() {
    acknowledged = true;
  }

  long counted() {
    return counted;
  }

  /// Updates the host's budget after a buffer has changed, and some bytes were read or sent.
  void recount(int passedOn) {
    long before = counted;
    counted = closed ? 0 : incoming.counted() + outgoing.counted();
    session.share().add(counted - before);
    session.share().passedOn(passedOn);
  }

  /// Writes control frames: SYN, ACK, window update and FIN.
  void sendControl(ByteBuf target) {
    int flags = introduced ? 0 : opened ? Frame.SYN : Frame.ACK;
    introduced = true;
    int delta = incoming.takeUpdate();
    if (flags != 0 || delta != 0) {
      Frame.write(target, Frame.WINDOW_UPDATE, flags, id, delta);
    }
    if (!outgoing.isStarted()) {
      outgoing.start();
    }
    sendEnd(target);
  }

  void sendData(ByteBuf target, int count) {
    hadActivity = true;
    outgoing.send(target, count);
    sendEnd(target);
  }

  private void sendEnd(ByteBuf target) {
    outgoing.sendEnd(target);
    checkFinished();
  }

  /// Removes the stream when both directions have ended.
  void checkFinished() {
    if (closed || !outgoing.isFinished()) {
      return;
    }
    if (incoming.isFinished()) {
      finish(null);
    } else if (closing) {
      // Notify the close handler now, although the stream stays registered until the peer closes
      // it.
      notifyClosed();
    }
  }

  /// Removes the stream without sending anything.
  void finish(@Nullable Throwable why) {
    if (closed) {
      return;
    }
    closed = true;
    incoming.discard();
    incoming.release();
    outgoing.discard();
    recount(0);
    if (!told) {
      cause = why;
    }
    session.removed(this, why != null);
    notifyClosed();
  }

  /// Resets and removes the stream.
  void abort(Throwable why) {
    if (closed) {
      return;
    }
    if (outgoing.isStarted()) {
      session.sender().control(Frame.WINDOW_UPDATE, Frame.RST, id, 0);
    }
    finish(why);
  }

  boolean isLingering() {
    return closing && !closed;
  }

  /// Whether anything was sent since the last call.
  boolean takeActivity() {
    boolean was = hadActivity;
    hadActivity = false;
    return was;
  }

  private void notifyClosed() {
    if (!told) {
      told = true;
      if (closeHandler != null) {
        session.execute(this::callCloseHandler);
      }
    }
  }

  private void callCloseHandler() {
    Consumer<@Nullable Throwable> handler = closeHandler;
    if (handler != null) {
      closeHandler = null;
      session.guard(() -> handler.accept(cause), this);
    }
  }

  @Override
  public void reader(Consumer<ByteBuf> reader) {
    incoming.reader(reader);
  }

  @Override
  public void pause() {
    incoming.pause();
  }

  @Override
  public void resume() {
    incoming.resume();
  }

  @Override
  public void endHandler(Runnable handler) {
    incoming.endHandler(handler);
  }

  @Override
  public void closeHandler(Consumer<@Nullable Throwable> handler) {
    closeHandler = handler;
    if (told) {
      session.execute(this::callCloseHandler);
    }
  }

  @Override
  public void write(ByteBuf bytes) {
    if (!outgoing.write(bytes)) {
      abort(new Libp2pException(Reason.LIMIT, "written without waiting for the other side"));
    }
  }

  @Override
  public boolean isFull() {
    return outgoing.isFull();
  }

  @Override
  public void drainHandler(Runnable handler) {
    outgoing.drainHandler(handler);
  }

  @Override
  public void end() {
    outgoing.end();
  }

  @Override
  public void close(@Nullable Throwable why) {
    if (why != null) {
      session.sender().flushBeforeReset(this);
      abort(why);
    } else if (!closing && !closed) {
      closing = true;
      incoming.discard();
      outgoing.end();
      session.onHalfClosed();
      checkFinished();
    }
  }

  @Override
  public String toString() {
    return "stream " + (id & 0xffffffffL);
  }
}
