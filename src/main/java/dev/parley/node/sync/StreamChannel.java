package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends requests over a libp2p stream. Confined to the libp2p event loop.
final class StreamChannel implements SyncChannel {

  /// The response size limit. A valid response has up to 4 MiB of records; sessions are few, so
  /// they need no memory budget.
  private static final int MAX_ANSWER_BYTES = 5 << 20;

  /// The response timeout, long enough for the largest response over a slow connection, or from a
  /// busy store.
  private static final long TIMEOUT_MILLIS = 60_000;

  /// The size of a frame's length prefix.
  private static final int PREFIX_BYTES = 4;

  private record Pending<A extends SyncResponse>(
      SyncRequest<A> request, Promise<A> promise, Loop.Timer timeout) {

    @SuppressWarnings("unchecked") // The codec decodes the type that belongs to the request.
    void answer(SyncResponse answer) {
      timeout.cancel();
      if (answer instanceof SyncResponse.Error error) {
        promise.fail(Unavailable.of(error));
      } else {
        promise.complete((A) answer);
      }
    }

    void fail(Throwable cause) {
      timeout.cancel();
      promise.tryFail(cause);
    }
  }

  private final FramedStream frames;
  private final Loop loop;
  private final Deque<Pending<?>> pending = new ArrayDeque<>();
  private long bytes;
  private int roundTrips;
  private @Nullable Throwable ended;

  StreamChannel(Stream stream, Loop loop) {
    this.loop = loop;
    frames = new FramedStream(stream, Prefix.INT32, MAX_ANSWER_BYTES);
    frames.failureHandler(this::fail);
    frames.handler(this::received);
    stream.closeHandler(this::closed);
  }

  private void closed(@Nullable Throwable cause) {
    fail(cause == null ? new Libp2pException(Reason.CLOSED, "the peer ended the session") : cause);
    frames.reset();
  }

  PeerId peer() {
    return frames.stream().connection().remotePeer();
  }

  @Override
  public <A extends SyncResponse> Future<A> ask(SyncRequest<A> request) {
    if (ended != null) {
      return Future.failedFuture(ended);
    }
    byte[] encoded = SyncCodec.encode(request);
    bytes += PREFIX_BYTES + encoded.length;
    roundTrips += pending.isEmpty() ? 1 : 0;
    Promise<A> promise = Promise.promise();
    pending.add(new Pending<>(request, promise, loop.schedule(TIMEOUT_MILLIS, this::timedOut)));
    frames.write(Buffers.wrap(encoded));
    return promise.future();
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public int roundTrips() {
    return roundTrips;
  }

  private void received(Buffer frame) {
    bytes += PREFIX_BYTES + frame.length();
    Pending<?> next = pending.peek();
    if (next == null) {
      abort(new Libp2pException(Reason.VIOLATION, "the peer answers without a request"));
      return;
    }
    SyncResponse answer;
    try {
      answer = SyncCodec.decodeAnswer(next.request(), FramedStream.bytes(frame));
    } catch (MalformedException e) {
      abort(new Libp2pException(Reason.VIOLATION, "a response is malformed: " + e.getMessage()));
      return;
    }
    pending.remove();
    next.answer(answer);
  }

  private void timedOut() {
    abort("the peer timed out");
  }

  /// Resets the stream; pending requests fail.
  void abort(String reason) {
    abort(new Libp2pException(Reason.TIMEOUT, reason));
  }

  private void abort(Throwable cause) {
    fail(cause);
    frames.reset();
  }

  private void fail(Throwable cause) {
    if (ended != null) {
      return;
    }
    ended = cause;
    List<Pending<?>> failed = new ArrayList<>(pending);
    pending.clear();
    failed.forEach(one -> one.fail(cause));
  }

  /// Tells the peer that no more requests follow.
  void end() {
    frames.stream().end();
  }
}
