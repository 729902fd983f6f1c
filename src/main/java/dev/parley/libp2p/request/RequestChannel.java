package dev.parley.libp2p.request;

import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends pipelined requests over one stream, and closes the stream when it is idle.
public final class RequestChannel {

  /// The request timeout, which allows 256 KiB at 9 KB/s.
  public static final long TIMEOUT_MILLIS = 30_000;

  private static final long IDLE_MILLIS = 20_000;

  private record Pending(byte[] request, Promise<byte[]> answer, long sentAt) {}

  private final Loop loop;
  private final int maxAnswerBytes;
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();
  private @Nullable FramedStream frames;
  private Loop.Timer timer;
  private long answeredAt;
  private boolean closed;

  public RequestChannel(Future<Stream> opening, Loop loop, int maxAnswerBytes) {
    this.maxAnswerBytes = maxAnswerBytes;
    this.loop = loop;
    answeredAt = loop.now();
    timer = loop.schedule(IDLE_MILLIS, this::check);
    opening.onComplete(this::opened, cause -> loop.execute(() -> abort(cause)));
  }

  public boolean isClosed() {
    return closed;
  }

  /// Sends a request on a channel that is not closed.
  public Future<byte[]> ask(byte[] request) {
    Pending next = new Pending(request, Promise.promise(), loop.now());
    pending.add(next);
    if (frames != null) {
      frames.write(Buffers.wrap(next.request()));
    }
    return next.answer().future();
  }

  private void opened(Stream stream) {
    if (isClosed()) {
      stream.reset();
      return;
    }
    frames = new FramedStream(stream, Prefix.INT32, maxAnswerBytes);
    stream.closeHandler(cause -> abort(cause == null ? ended() : cause));
    frames.failureHandler(this::abort).endHandler(_ -> abort(ended()));
    frames.handler(this::received);
    List.copyOf(pending).forEach(early -> frames.write(Buffers.wrap(early.request())));
  }

  private static Throwable ended() {
    return new Libp2pException(Reason.CLOSED, "the stream has ended");
  }

  private void received(Buffer frame) {
    Pending first = pending.poll();
    if (first == null) {
      abort(new Libp2pException(Reason.VIOLATION, "the peer answers without a request"));
      return;
    }
    answeredAt = loop.now();
    first.answer().complete(FramedStream.bytes(frame));
  }

  private void check() {
    long deadline =
        pending.isEmpty() ? answeredAt + IDLE_MILLIS : pending.peek().sentAt() + TIMEOUT_MILLIS;
    if (loop.now() < deadline) {
      timer = loop.schedule(deadline - loop.now(), this::check);
    } else {
      abort(new Libp2pException(Reason.TIMEOUT, "the peer timed out"));
    }
  }

  /// Resets the stream; pending requests fail with a [Libp2pException].
  public void abort(Throwable cause) {
    if (isClosed()) {
      return;
    }
    closed = true;
    timer.cancel();
    if (frames != null) {
      frames.reset();
    }
    while (!pending.isEmpty()) {
      pending.remove().answer().fail(new Libp2pException(Reason.RESET, cause.getMessage()));
    }
  }
}
