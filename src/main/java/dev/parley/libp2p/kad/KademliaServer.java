package dev.parley.libp2p.kad;

import dev.parley.base.MalformedException;
import dev.parley.base.TokenBucket;
import dev.parley.base.TokenBuckets;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.MessageBudget;
import io.vertx.core.buffer.Buffer;

/// Serves Kademlia requests within a rate limit. A peer that exceeds it has its stream reset.
final class KademliaServer {

  private static final int MAX_REQUEST = 16 << 10;

  private static final int MAX_STREAMS = 1_000;

  /// The idle timeout of a Kademlia stream, as in js-libp2p.
  private static final long IDLE_MILLIS = 10_000;

  /// The number of peers that the rate limiter tracks, which exceeds the usual number of
  /// connections.
  private static final int MAX_ACCOUNTS = 4_096;

  private final Loop loop;
  private final Responder responder;
  private final KademliaCounters counters;
  private final TokenBucket total;
  private final TokenBuckets<PeerId> accounts;

  /// The memory budget for partially received requests. It is small, since honest requests are
  /// short and arrive whole.
  private final MessageBudget partialRequests = new MessageBudget(512 << 10);

  private int streams;

  KademliaServer(Loop loop, RequestRate rate, Responder responder, KademliaCounters counters) {
    this.loop = loop;
    this.responder = responder;
    this.counters = counters;
    this.accounts = new TokenBuckets<>(rate.perSecond(), rate.burst(), MAX_ACCOUNTS);
    this.total = new TokenBucket(rate.totalPerSecond(), rate.totalPerSecond(), loop.now());
  }

  void serve(Stream stream) {
    if (streams >= MAX_STREAMS) {
      counters.refusedRequests++;
      stream.reset();
      return;
    }
    streams++;
    new Conversation(stream);
  }

  private boolean mayAsk(PeerId peer) {
    long now = loop.now();
    return accounts.tryTake(peer, now) && total.tryTake(now);
  }

  private final class Conversation {

    private final Stream stream;
    private final FramedStream frames;
    private long activeAt = loop.now();
    private Loop.Timer idle;
    private boolean closed;

    Conversation(Stream stream) {
      this.stream = stream;
      idle = loop.schedule(IDLE_MILLIS, this::checkIdle);
      stream.exceptionHandler(_ -> {});
      frames =
          new FramedStream(stream, FramedStream.Prefix.VARINT, MAX_REQUEST).within(partialRequests);
      stream.closeHandler(_ -> closed());
      stream.drainHandler(_ -> resume());
      stream.endHandler(_ -> ended());
      frames.failureHandler(_ -> counters.refusedRequests++);
      frames.handler(this::received);
    }

    private void received(Buffer frame) {
      if (closed) {
        return;
      }
      activeAt = loop.now();
      counters.receivedBytes += frame.length();
      if (!mayAsk(stream.connection().remotePeer())) {
        refuse();
        return;
      }
      try {
        KademliaMessage request = KademliaMessage.decode(frame.getBytes());
        if (request.type() == KademliaMessage.Type.ADD_PROVIDER) {
          // ADD_PROVIDER has no response: go-libp2p would take it for the response to its next
          // request.
          return;
        }
        byte[] answer = responder.answer(request, stream.connection()).encode();
        counters.answers++;
        counters.sentBytes += answer.length;
        frames.write(Buffer.buffer(answer));
      } catch (MalformedException _) {
        refuse();
        return;
      }
      if (stream.writeQueueFull()) {
        frames.pause();
      }
    }

    private void refuse() {
      counters.refusedRequests++;
      closed();
    }

    private void resume() {
      if (!closed) {
        frames.resume();
      }
    }

    private void ended() {
      if (frames.isInsideMessage()) {
        refuse();
      } else if (!closed) {
        stream.end();
      }
    }

    /// Enforces the stream's idle timeout, which also applies to a peer that does not read its
    /// responses.
    private void checkIdle() {
      long left = activeAt + IDLE_MILLIS - loop.now();
      if (left <= 0) {
        closed();
      } else {
        idle = loop.schedule(left, this::checkIdle);
      }
    }

    private void closed() {
      if (!closed) {
        closed = true;
        streams--;
        idle.cancel();
        frames.reset();
      }
    }
  }
}
