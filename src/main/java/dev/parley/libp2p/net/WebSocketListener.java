package dev.parley.libp2p.net;

import dev.parley.base.netty.NettyContext;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Accepts the WebSocket upgrades that an HTTP server hands over. Each channel moves to the host's
/// event loop, so that its bytes cross no threads.
public final class WebSocketListener implements Transport.Listener {

  /// The accept backlog: how many upgrades may wait for the host.
  private static final int MAX_WAITING = 256;

  private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private final NettyContext context;
  private final VertxLoop loop;
  private final @Nullable Multiaddr address;
  private final Consumer<RawConnection> accepted;
  private final Queue<Upgrade> waiting = new ArrayDeque<>();

  /// The number of pending upgrades, including those in transit from another event loop.
  private final AtomicInteger unanswered = new AtomicInteger();

  private boolean paused;
  private boolean closed;

  private record Upgrade(Channel channel, InetSocketAddress remote, String key) {}

  /// @param address where others reach the HTTP server
  public WebSocketListener(
      VertxLoop loop, @Nullable Multiaddr address, Consumer<RawConnection> accepted) {
    this.context = loop.context();
    this.loop = loop;
    this.address = address;
    this.accepted = accepted;
  }

  /// Whether the backlog of upgrades is full. Thread-safe.
  public boolean isFull() {
    return unanswered.get() >= MAX_WAITING;
  }

  /// Completes an upgrade once the host has a free handshake slot. Thread-safe.
  ///
  /// @param detached a channel that is registered with no event loop, and has no handler above TLS
  /// @param remote the peer's address, which behind a proxy differs from the channel's
  /// @param key the request's Sec-WebSocket-Key
  public void accept(Future<Channel> detached, InetSocketAddress remote, String key) {
    unanswered.incrementAndGet();
    detached.onComplete(
        channel -> register(new Upgrade(channel, remote, key)), _ -> unanswered.decrementAndGet());
  }

  private void register(Upgrade upgrade) {
    context
        .eventLoop()
        .register(upgrade.channel())
        .addListener(registered -> {
          if (registered.isSuccess()) {
            waiting.add(upgrade);
            context.dispatch(this::answerWaiting);
          } else {
            // Only frees the backlog slot, since Netty has closed the channel that failed to
            // register.
            unanswered.decrementAndGet();
          }
        });
  }

  private void answerWaiting() {
    while ((closed || !paused) && !waiting.isEmpty()) {
      unanswered.decrementAndGet();
      Upgrade next = waiting.remove();
      if (closed || !next.channel().isActive()) {
        next.channel().close();
      } else {
        accepted.accept(answer(next));
      }
    }
  }

  private RawConnection answer(Upgrade upgrade) {
    Channel channel = upgrade.channel();
    String response =
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Accept: "
            + acceptHeader(upgrade.key())
            + "\r\n\r\n";
    Multiaddr local = addressOf((InetSocketAddress) channel.localAddress());
    channel.writeAndFlush(Unpooled.copiedBuffer(response, StandardCharsets.US_ASCII));
    return WebSocketLink.accepted(channel, loop, local, addressOf(upgrade.remote()));
  }

  private static Multiaddr addressOf(InetSocketAddress socket) {
    return Multiaddr.parse(SocketNames.address(socket) + "/ws");
  }

  @Override
  public @Nullable Multiaddr address() {
    return address;
  }

  @Override
  public List<Multiaddr> reachable() {
    return address == null ? List.of() : List.of(address);
  }

  @Override
  public void pause() {
    paused = true;
  }

  @Override
  public void resume() {
    paused = false;
    // Resume in a later turn, since the host may be freeing this slot for another connection.
    context.runOnContext(_ -> answerWaiting());
  }

  @Override
  public Future<Void> close() {
    closed = true;
    answerWaiting();
    return Future.succeededFuture();
  }

  /// Computes the Sec-WebSocket-Accept value for a client's key.
  static String acceptHeader(String key) {
    try {
      byte[] text = (key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII);
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-1", e);
    }
  }
}
