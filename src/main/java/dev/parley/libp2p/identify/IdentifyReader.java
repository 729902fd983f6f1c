package dev.parley.libp2p.identify;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/// Reads one identify message, which may have several frames, up to the end of its stream.
final class IdentifyReader {

  private final Stream stream;
  private final IdentifyMessage message = new IdentifyMessage();
  private final Promise<IdentifyMessage> read = Promise.promise();
  private final Loop.Timer timeout;
  private int frames;

  private IdentifyReader(Stream stream, Loop loop, long timeoutMillis) {
    this.stream = stream;
    this.timeout = loop.schedule(timeoutMillis, this::timedOut);
  }

  /// Reads the message of a stream, then closes it.
  static Future<IdentifyMessage> read(Stream stream, Loop loop, long timeoutMillis) {
    IdentifyReader reader = new IdentifyReader(stream, loop, timeoutMillis);
    FramedStream framed =
        new FramedStream(stream, FramedStream.Prefix.VARINT, IdentifyMessage.MAX_FRAME);
    stream.exceptionHandler(reader::failed);
    stream.closeHandler(reader::closed);
    stream.endHandler(_ -> reader.ended(framed.isInsideMessage()));
    framed.failureHandler(reader::failed);
    framed.handler(reader::frame);
    return reader.read.future();
  }

  private void frame(Buffer frame) {
    if (read.future().isComplete()) {
      return;
    }
    if (++frames > IdentifyMessage.MAX_FRAMES) {
      throw new MalformedException("more than " + IdentifyMessage.MAX_FRAMES + " frames");
    }
    message.merge(frame.getBytes());
  }

  private void ended(boolean insideFrame) {
    if (insideFrame || frames == 0) {
      stream.reset();
      failed(new MalformedException("the message is truncated"));
      return;
    }
    timeout.cancel();
    stream.end();
    read.tryComplete(message);
  }

  /// Accepts a complete message if the peer only forgot to close the stream.
  private void timedOut() {
    stream.reset();
    if (frames > 0) {
      read.tryComplete(message);
    } else {
      failed(new Libp2pException(Reason.TIMEOUT, "the peer did not introduce itself in time"));
    }
  }

  private void closed(@Nullable Throwable cause) {
    failed(cause != null ? cause : new Libp2pException(Reason.RESET, "nothing was said"));
  }

  private void failed(Throwable cause) {
    timeout.cancel();
    read.tryFail(cause);
  }
}
