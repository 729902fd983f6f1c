package dev.parley.libp2p.kad;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.kad.PeerQuery.Answer;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.MessageBudget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Sends requests to other peers, each on its own stream.
final class KademliaClient {

  /// The time to live of addresses reported by third parties: enough for a dial, after which the
  /// peer reports its own.
  private static final long UNVERIFIED_TTL_MILLIS = 120_000;

  /// How long a peer may keep the stream open after its response.
  private static final long LINGER_MILLIS = 5_000;

  /// The timeout of one query, including the dial.
  static final long QUERY_TIMEOUT_MILLIS = 10_000;

  private final Host host;
  private final KademliaOptions options;
  private final ReportedAddresses reported;
  private final KademliaCounters counters;
  private final Set<Request> pending = new LinkedHashSet<>();
  private final MessageBudget partialAnswers = new MessageBudget(8L * KademliaMessage.MAX_READ);
  private boolean closed;

  KademliaClient(
      Host host, KademliaOptions options, ReportedAddresses reported, KademliaCounters counters) {
    this.host = host;
    this.options = options;
    this.reported = reported;
    this.counters = counters;
  }

  /// Sends a FIND_NODE request.
  ///
  /// @param reachedAt the address at which this node reached the peer before
  Future<Answer> ask(PeerAddresses peer, @Nullable Multiaddr reachedAt, byte[] name) {
    if (closed) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "Kademlia is closed"));
    }
    counters.queries++;
    if (host.connection(peer.peer()) == null && !peer.addresses().isEmpty()) {
      host.addressBook().add(peer.peer(), peer.addresses(), UNVERIFIED_TTL_MILLIS);
    }
    Request request = new Request(name);
    pending.add(request);
    connect(peer.peer(), reachedAt)
        .compose(connection -> connection.open(List.of(options.protocol())))
        .onSuccess(request::opened)
        .onFailure(request::fail);
    return request.answer.future();
  }

  /// Dials the address that worked before first, without backoff: otherwise an attacker could hide
  /// a peer by making other dials to its address fail.
  private Future<Connection> connect(PeerId peer, @Nullable Multiaddr reachedAt) {
    return reachedAt == null
        ? host.connect(peer)
        : host.connect(reachedAt.withPeer(peer)).recover(_ -> host.connect(peer));
  }

  void close() {
    closed = true;
    Libp2pException cause = new Libp2pException(Reason.CLOSED, "Kademlia is closed");
    new ArrayList<>(pending).forEach(request -> request.fail(cause));
  }

  private final class Request {

    private final Promise<Answer> answer = Promise.promise();
    private final byte[] name;
    private Loop.Timer timer;
    private @Nullable Stream stream;

    Request(byte[] name) {
      this.name = name;
      timer = host.loop().schedule(QUERY_TIMEOUT_MILLIS, this::timedOut);
    }

    private void timedOut() {
      fail(new Libp2pException(Reason.TIMEOUT, "the request timed out"));
    }

    void opened(Stream opened) {
      if (!pending.contains(this)) {
        opened.reset();
        return;
      }
      stream = opened;
      FramedStream frames =
          new FramedStream(stream, FramedStream.Prefix.VARINT, KademliaMessage.MAX_READ)
              .within(partialAnswers)
              .handler(this::received)
              .failureHandler(this::fail);
      stream.exceptionHandler(this::fail);
      stream.endHandler(_ -> fail(ended()));
      stream.closeHandler(cause -> {
        frames.reset();
        streamClosed(cause);
      });
      byte[] request = KademliaMessage.findNode(name).encode();
      counters.sentBytes += request.length;
      frames.write(Buffer.buffer(request));
      // Half-close the stream; the peer closes it after its response.
      stream.end();
    }

    private void received(Buffer frame) {
      counters.receivedBytes += frame.length();
      if (!pending.contains(this)) {
        return;
      }
      try {
        KademliaMessage message = KademliaMessage.decode(frame.getBytes());
        if (message.type() != KademliaMessage.Type.FIND_NODE) {
          throw new MalformedException("an answer to another question");
        }
        Connection connection = requireNonNull(stream).connection();
        Multiaddr from = connection.remoteAddress();
        List<PeerAddresses> closer = reported.usable(message.closer(), from);
        succeed(new Answer(from, connection.isInitiator(), closer));
      } catch (MalformedException e) {
        fail(e);
      }
    }

    private void succeed(Answer found) {
      pending.remove(this);
      timer.cancel();
      timer = host.loop().schedule(LINGER_MILLIS, requireNonNull(stream)::reset);
      answer.complete(found);
    }

    private void streamClosed(@Nullable Throwable cause) {
      fail(cause == null ? ended() : cause);
      timer.cancel();
    }

    private void fail(Throwable cause) {
      if (!pending.remove(this)) {
        return;
      }
      timer.cancel();
      counters.failedQueries++;
      if (stream != null) {
        stream.reset();
      }
      answer.fail(cause);
    }

    private Libp2pException ended() {
      return new Libp2pException(Reason.VIOLATION, "the stream ended without an answer");
    }
  }
}
