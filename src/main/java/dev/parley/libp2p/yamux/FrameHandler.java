package dev.parley.libp2p.yamux;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/// Applies received frames to a session and its streams.
final class FrameHandler implements FrameReader.Target {

  private final YamuxSession session;
  private final InboundStreamLimiter acceptance;
  private final Streams streams;
  private final KeepAlive heartbeat;

  /// The stream of the current data frame; null if its body is skipped.
  private @Nullable YamuxStream body;

  private boolean endsBehindBody;

  FrameHandler(
      YamuxSession session, InboundStreamLimiter acceptance, Streams streams, KeepAlive heartbeat) {
    this.session = session;
    this.acceptance = acceptance;
    this.streams = streams;
    this.heartbeat = heartbeat;
  }

  @Override
  public void data(int flags, int id, int length) {
    YamuxStream stream = addressed(flags, id);
    if (stream != null && !stream.incoming().allows(length)) {
      throw new MalformedException("a window was overrun");
    }
    if (stream != null && length > 0 && stream.incoming().hasEnded()) {
      stream.abort(new Libp2pException(Reason.VIOLATION, "data after the end of the stream"));
      stream = null;
    }
    body = stream;
    endsBehindBody = (flags & Frame.FIN) != 0;
    if (length == 0) {
      endBody();
    }
  }

  @Override
  public void body(ByteBuf piece, int left) {
    if (body != null && !body.isClosed()) {
      body.incoming().arrived(piece);
    }
    if (left == 0) {
      endBody();
    }
  }

  private void endBody() {
    YamuxStream stream = body;
    body = null;
    if (endsBehindBody && stream != null) {
      end(stream);
    }
  }

  @Override
  public void windowUpdate(int flags, int id, long delta) {
    YamuxStream stream = addressed(flags, id);
    if (stream == null) {
      return;
    }
    stream.outgoing().allow(delta);
    if ((flags & Frame.FIN) != 0) {
      end(stream);
    }
  }

  @Override
  public void ping(int flags, int value) {
    if ((flags & Frame.SYN) != 0) {
      heartbeat.asked(value);
    } else {
      heartbeat.answered(value);
    }
  }

  @Override
  public void goAway(int code) {
    session.onGoAway(code);
  }

  @Override
  public boolean isStopped() {
    return session.isStopped();
  }

  /// Applies the flags of a frame; returns its stream, or null if it doesn't exist any more.
  private @Nullable YamuxStream addressed(int flags, int id) {
    if ((flags & Frame.SYN) != 0) {
      acceptance.opened(id);
    }
    YamuxStream stream = streams.known(id);
    if (stream == null) {
      return null;
    }
    streams.acknowledged(stream);
    if ((flags & Frame.RST) != 0) {
      stream.finish(new Libp2pException(Reason.RESET, "the other side reset the stream"));
      return null;
    }
    return stream;
  }

  private static void end(YamuxStream stream) {
    if (!stream.isClosed() && !stream.incoming().hasEnded()) {
      stream.incoming().end();
    }
  }
}
