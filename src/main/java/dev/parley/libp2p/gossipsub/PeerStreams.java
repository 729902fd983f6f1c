package dev.parley.libp2p.gossipsub;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Backoff;
import dev.parley.base.MalformedException;
import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.request.MessageBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one-way streams with a peer: one outbound stream, and an inbound one on each connection. A
/// lost outbound stream is reopened with exponential backoff.
///
/// All inbound streams are read: after a simultaneous dial there are two connections, and
/// rust-libp2p uses both.
final class PeerStreams implements PeerLink {

  private static final Logger LOG = LoggerFactory.getLogger(PeerStreams.class);

  private static final Backoff BACKOFF = new Backoff(1_000, 32_000);

  /// After this many failures in a row, the next attempt waits for a new identify message.
  private static final int MAX_FAILURES = 6;

  /// A half-close within this time after opening is taken to mean only that the peer will not write
  /// on the stream.
  private static final long HALF_CLOSE_MILLIS = 1_000;

  /// The stream is reopened this many times even after an early half-close.
  private static final int MAX_EARLY_ENDS = 3;

  /// The minimum lifetime of a stream whose loss is not treated as a failure.
  private static final long SUCCESS_MILLIS = 30_000;

  private final Host host;
  private final GossipRouter router;
  private final MessageBudget partialRpcs;
  private final PeerId id;
  private final Peer peer;
  private final Map<Connection, FramedStream> inbound = new LinkedHashMap<>();
  private @Nullable Stream outbound;
  private Loop.@Nullable Timer retry;

  /// The connection on which the peer has accepted a stream before.
  private @Nullable Connection spokenOn;

  private long openedAt;
  private int failures;
  private int earlyEnds;
  private boolean heard;
  private boolean opening;
  private boolean paused;
  private boolean closed;

  PeerStreams(Host host, GossipRouter router, MessageBudget partialRpcs, Connection connection) {

    this.host = host;
    this.router = router;
    this.partialRpcs = partialRpcs;
    this.id = connection.remotePeer();
    this.peer =
        router.connected(id, connection.remoteAddress().host(), connection.isInitiator(), this);
  }

  /// Resets the backoff and opens the stream, after identify has reported pubsub support.
  void identified() {
    failures = 0;
    open();
  }

  /// Opens the outbound stream, unless it exists.
  void open() {
    Connection connection = host.connection(id);
    if (outbound != null || opening || closed || connection == null) {
      return;
    }
    opening = true;
    connection
        .open(Protocol.IDS)
        .onComplete(opened -> {
          opening = false;
          if (opened.succeeded()) {
            opened(opened.result());
          } else {
            failed(connection, opened.cause());
          }
        });
  }

  private void opened(Stream stream) {
    if (closed) {
      stream.reset();
      return;
    }
    outbound = stream;
    spokenOn = stream.connection();
    openedAt = host.loop().now();
    stream.exceptionHandler(failure -> LOG.debug("the stream to {} failed", id, failure));
    stream.closeHandler(_ -> lost(stream));
    stream.drainHandler(_ -> router.drained(peer));
    // Discard input: the outbound pubsub stream is one-way.
    stream.handler(_ -> {});
    stream.endHandler(_ -> ended(stream));
    router.opened(peer, Protocol.of(stream.protocol()));
  }

  /// Reopens the outbound stream after the peer has half-closed it, which in most implementations
  /// means that they have stopped reading. Some half-close every stream at once and go on reading,
  /// so repeated early half-closes are ignored.
  private void ended(Stream stream) {
    if (outbound != stream) {
      return;
    }
    boolean early = host.loop().now() - openedAt < HALF_CLOSE_MILLIS;
    if (!early || ++earlyEnds <= MAX_EARLY_ENDS) {
      replace();
      stream.end();
    }
  }

  private void lost(Stream stream) {
    if (outbound == stream) {
      replace();
    }
  }

  private void replace() {
    outbound = null;
    router.interrupted(peer);
    if (host.loop().now() - openedAt > SUCCESS_MILLIS) {
      failures = 0;
    }
    retry();
  }

  private void failed(Connection connection, Throwable cause) {
    LOG.debug("no stream to {}: {}", id, cause.getMessage());
    boolean unsupported = cause instanceof Libp2pException e && e.reason() == Reason.UNSUPPORTED;
    if (!unsupported) {
      retry();
    } else if (connection == spokenOn) {
      // The peer has disabled gossip on this connection, as rust-libp2p does after five streams.
      LOG.info("{} takes no more gossip on this connection: connecting again", id);
      reconnect();
    }
  }

  /// Replaces the connection; false if only the peer can dial.
  boolean reconnect() {
    Connection connection = host.connection(id);
    if (connection == null || host.addressBook().addresses(id).isEmpty()) {
      return false;
    }
    connection
        .close("it takes no more gossip")
        .eventually(() -> host.connect(id))
        .onFailure(failure -> LOG.debug("{} cannot be dialled: {}", id, failure.getMessage()));
    return true;
  }

  private void retry() {
    if (closed || ++failures > MAX_FAILURES) {
      return;
    }
    retry = host.loop().schedule(BACKOFF.delay(failures - 1), this::open);
  }

  /// Accepts an inbound stream; it replaces the last one of the same connection.
  void accept(Stream stream) {
    Connection connection = stream.connection();
    FramedStream framed =
        new FramedStream(stream, Prefix.VARINT, GossipLimits.MAX_RPC).within(partialRpcs);
    FramedStream last = inbound.put(connection, framed);
    if (last != null) {
      last.stream().reset();
    }
    framed.failureHandler(failure -> unreadable(framed, failure));
    // Skip the RPC instead of resetting the stream, which an honest peer would stop reopening after
    // a few resets.
    framed.dropHandler(() -> router.rpcDropped(peer));
    framed.skipLonger(GossipLimits.LARGEST_RPC, length -> router.tooLong(peer, length));
    stream.exceptionHandler(failure -> LOG.debug("the stream from {} failed", id, failure));
    stream.closeHandler(_ -> {
      inbound.remove(connection, framed);
      framed.reset();
    });
    if (paused) {
      framed.pause();
    }
    router.onInboundProtocol(peer, Protocol.of(stream.protocol()));
    if (heard) {
      router.onStreamReopened(peer);
    }
    heard = true;
    framed.handler(rpc -> received(framed, rpc));
    open();
  }

  private void received(FramedStream from, Buffer rpc) {
    // Messages of a replaced or refused stream are ignored.
    if (isRead(from)) {
      router.received(peer, bytes(rpc));
    }
  }

  private boolean isRead(FramedStream stream) {
    return !closed && inbound.get(stream.stream().connection()) == stream;
  }

  /// The backing array if it isn't shared, otherwise a copy.
  private static byte[] bytes(Buffer rpc) {
    ByteBuf content = Buffers.unwrap(rpc);
    boolean whole =
        content.hasArray()
            && content.arrayOffset() == 0
            && content.readableBytes() == content.array().length;
    return whole ? content.array() : ByteBufUtil.getBytes(content);
  }

  private void unreadable(FramedStream from, Throwable failure) {
    if (isRead(from)) {
      inbound.remove(from.stream().connection());
      router.malformed(peer, new MalformedException(String.valueOf(failure.getMessage())));
    }
  }

  @Override
  public boolean isFull() {
    return outbound == null || outbound.writeQueueFull();
  }

  @Override
  public void write(ByteBuf frames) {
    requireNonNull(outbound).write(Buffers.wrap(frames));
  }

  @Override
  public void pause(boolean pause) {
    paused = pause;
    // Iterate over a copy, since resuming delivers synchronously and may modify the map.
    List.copyOf(inbound.values()).forEach(pause ? FramedStream::pause : FramedStream::resume);
  }

  @Override
  public void refuse() {
    List<FramedStream> refused = List.copyOf(inbound.values());
    inbound.clear();
    refused.forEach(stream -> stream.stream().reset());
  }

  /// Closes all streams: the peer has disconnected, or pubsub was closed.
  void close() {
    if (closed) {
      return;
    }
    closed = true;
    router.disconnected(peer);
    if (retry != null) {
      retry.cancel();
    }
    refuse();
    if (outbound != null) {
      outbound.end();
    }
  }
}
