package dev.parley.compat.demos.server;

import dev.parley.base.LateInit;
import dev.parley.base.netty.Channels;
import dev.parley.base.netty.ExclusiveAddress;
import dev.parley.base.netty.NettyContext;
import dev.parley.compat.demos.server.ClientsByIp.Visitor;
import dev.parley.compat.demos.server.SocketCounters.Reason;
import dev.parley.compat.demos.server.SocketHandler.Handled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A WebSocket server for any path of one port, on the event loop of its verticle. It limits the
/// number of sockets and the memory of their buffers, in total and for each IP address.
public final class SocketServer {

  /// The response to a request without a WebSocket upgrade.
  public record PlainAnswer(int status, String text) {}

  private static final Logger LOG = LoggerFactory.getLogger(SocketServer.class);

  private static final int ARRIVING_FREE = 16 * 1024;
  private static final int UNSENT_FREE = 64 * 1024;
  private static final int OWED_FREE = 4 * 1024;
  private static final int READ_BYTES = 16 * 1024;
  private static final int HEADER_BYTES = 8 * 1024;
  private static final int BACKLOG = 4_096;

  /// The highest port to try. Like the original Demos server, the search skips 65535.
  private static final int LAST_PORT = 65_534;

  private static final int GOING_AWAY = 1001;
  private static final long UPGRADE_MILLIS = 10_000;
  private static final long GOODBYE_MILLIS = 5_000;
  private static final long LOOK_MILLIS = 1_000;

  private final Vertx vertx;
  private final NettyContext context;
  private final SocketOptions options;
  private final PlainAnswer plain;
  private final SocketHandler handler;
  private final SocketCounters counters;
  private final SocketMemoryBudget arriving;
  private final SocketMemoryBudget unsent;
  private final SocketMemoryBudget unconfirmedBudget;
  private final ClientsByIp byIp;
  private final Map<Channel, Visitor> newcomers = new HashMap<>();
  private final Set<Socket> sockets = new LinkedHashSet<>();
  private int connections;
  private boolean stopping;
  private long looking;
  @LateInit private HttpServer server;

  private SocketServer(
      Vertx vertx,
      SocketOptions options,
      PlainAnswer plain,
      SocketHandler handler,
      SocketCounters counters) {
    this.vertx = vertx;
    this.context = NettyContext.of(vertx.getOrCreateContext());
    this.options = options;
    this.plain = plain;
    this.handler = handler;
    this.counters = counters;
    this.arriving = new SocketMemoryBudget(options.limits().arrivingBytes(), ARRIVING_FREE);
    this.unsent = new SocketMemoryBudget(options.limits().unsentBytes(), UNSENT_FREE);
    this.unconfirmedBudget = new SocketMemoryBudget(options.limits().unsentBytes(), OWED_FREE);
    this.byIp = new ClientsByIp(options.limits());
  }

  /// Listens on the first free port, starting at the configured one. Call it from a verticle.
  public static Future<SocketServer> listen(
      Vertx vertx,
      SocketOptions options,
      PlainAnswer plain,
      SocketHandler handler,
      SocketCounters counters) {
    return new SocketServer(vertx, options, plain, handler, counters).listen();
  }

  /// Returns the bound port, which is higher than the requested one if that was in use.
  public int port() {
    return server.actualPort();
  }

  /// Handles the messages that have been received, closes all sockets and stops.
  public Future<Void> close() {
    stopping = true;
    vertx.cancelTimer(looking);
    Promise<Void> all = Promise.promise();
    long timeoutTimer = vertx.setTimer(GOODBYE_MILLIS, _ -> all.tryComplete());
    List<Socket> open = List.copyOf(sockets);
    open.forEach(socket -> socket.finish(GOING_AWAY));
    Future.join(open.stream().map(Socket::ended).toList()).onComplete(_ -> all.tryComplete());
    return all.future().onComplete(_ -> vertx.cancelTimer(timeoutTimer)).eventually(server::close);
  }

  SocketLimits limits() {
    return options.limits();
  }

  SocketCounters counters() {
    return counters;
  }

  SocketMemoryBudget unsent() {
    return unsent;
  }

  SocketMemoryBudget unconfirmedBudget() {
    return unconfirmedBudget;
  }

  NettyContext context() {
    return context;
  }

  long now() {
    return System.nanoTime();
  }

  boolean mayArrive(Visitor visitor, long before, long after) {
    long ofVisitor = visitor.arriving() + arriving.beyond(after) - arriving.beyond(before);
    return arriving.allows(after, before)
        && (after <= ARRIVING_FREE || ofVisitor <= shareOfVisitor());
  }

  void arriving(Visitor visitor, long before, long after) {
    arriving.changed(before, after);
    visitor.changed(arriving.beyond(before), arriving.beyond(after));
  }

  Handled handle(Socket socket, byte[] message) {
    try {
      return handler.received(socket, message);
    } catch (RuntimeException e) {
      LOG.warn("demos message not handled", e);
      return Handled.NOW;
    }
  }

  /// Releases a closed connection's slot in the per-IP limit.
  void left(Visitor visitor) {
    byIp.leave(visitor);
    counters.open.decrement();
  }

  /// Unregisters a closed socket once all its messages are handled.
  void ended(Socket socket) {
    sockets.remove(socket);
    handler.closed(socket);
  }

  /// Returns one IP address's share of the inbound buffer budget: a quarter, but at least one
  /// message.
  private long shareOfVisitor() {
    return Math.max(options.limits().arrivingBytes() / 4, options.limits().messageBytes());
  }

  private Future<SocketServer> listen() {
    return listenFrom(options.port())
        .map(listening -> {
          server = listening;
          looking = vertx.setPeriodic(checkIntervalMillis(), _ -> checkTimeouts());
          return this;
        });
  }

  /// Binds the first free port, beginning with the given one.
  private Future<HttpServer> listenFrom(int number) {
    if (number > LAST_PORT) {
      return Future.failedFuture(new IOException("no port is free"));
    }
    return listenAt(number)
        .recover(failure ->
            number != 0 && number < LAST_PORT
                ? listenFrom(number + 1)
                : Future.failedFuture(failure));
  }

  private Future<HttpServer> listenAt(int number) {
    HttpServer candidate =
        vertx
            .createHttpServer(serverOptions())
            .connectionHandler(this::connected)
            .webSocketHandler(this::upgraded)
            .requestHandler(this::answerPlainly);
    return ExclusiveAddress.listen(vertx, candidate, options.host(), number);
  }

  private HttpServerOptions serverOptions() {
    HttpServerOptions http = new HttpServerOptions();
    http.setAcceptBacklog(BACKLOG).setTcpNoDelay(true);
    http.setMaxHeaderSize(HEADER_BYTES).setHttp2ClearTextEnabled(false);
    http.setMaxWebSocketFrameSize(options.limits().messageBytes());
    http.setMaxWebSocketMessageSize(options.limits().messageBytes());
    http.setPerMessageWebSocketCompressionSupported(false);
    http.setPerFrameWebSocketCompressionSupported(false);
    // Accepts the first offered subprotocol, as the original server does.
    http.setWebSocketSubProtocols(List.of("*"));
    return http;
  }

  private void connected(HttpConnection connection) {
    Channel channel = Channels.of(connection);
    if (stopping || connections >= options.limits().sockets()) {
      refuse(connection, Reason.FULL);
      return;
    }
    if (!options.trustForwardedFor()) {
      Visitor visitor = byIp.enter(ip(connection.remoteAddress()), now());
      if (visitor == null) {
        refuse(connection, Reason.TOO_MANY_FROM_IP);
        return;
      }
      newcomers.put(channel, visitor);
    }
    connections++;
    channel.closeFuture().addListener(_ -> disconnected(channel));
    channel
        .config()
        .setRecvByteBufAllocator(
            new AdaptiveRecvByteBufAllocator(64, 2_048, READ_BYTES).maxMessagesPerRead(1));
    channel
        .eventLoop()
        .schedule(() -> requireUpgrade(channel), UPGRADE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void refuse(HttpConnection connection, Reason reason) {
    counters.cut(reason);
    connection.close();
  }

  private void disconnected(Channel channel) {
    connections--;
    Visitor visitor = newcomers.remove(channel);
    if (visitor != null) {
      byIp.leave(visitor);
    }
  }

  private void requireUpgrade(Channel channel) {
    if (channel.isActive() && channel.pipeline().get(SocketFrames.class) == null) {
      counters.cut(Reason.NEVER_UPGRADED);
      channel.close();
    }
  }

  private void upgraded(ServerWebSocket socket) {
    Channel channel = Channels.of(socket);
    Visitor visitor =
        options.trustForwardedFor()
            ? byIp.enter(forwarded(socket), now())
            : newcomers.remove(channel);
    if (visitor == null) {
      counters.cut(Reason.TOO_MANY_FROM_IP);
      channel.close();
      return;
    }
    Socket client = new Socket(this, channel, visitor);
    SocketFrames.install(channel.pipeline(), client, options.limits().messageBytes());
    sockets.add(client);
    counters.open.increment();
    handler.opened(client);
  }

  private void answerPlainly(HttpServerRequest request) {
    request
        .response()
        .setStatusCode(plain.status())
        .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain;charset=utf-8")
        .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
        .end(plain.text())
        .onComplete(_ -> request.connection().close());
  }

  private void checkTimeouts() {
    long now = now();
    List.copyOf(sockets).forEach(socket -> socket.checkTimeouts(now));
    byIp.forget(now);
    counters.holding(arriving.used(), unsent.used());
  }

  /// Returns the interval of timeout checks, derived from the shortest timeout.
  private long checkIntervalMillis() {
    SocketLimits limits = options.limits();
    long shortest =
        Math.min(
            limits.arrival().toMillis(),
            Math.min(limits.silence().toMillis(), limits.pongTimeout().toMillis()));
    return Math.clamp(shortest / 4, 1, LOOK_MILLIS);
  }

  private static String forwarded(ServerWebSocket socket) {
    MultiMap headers = socket.headers();
    List<String> values = headers.getAll("x-forwarded-for");
    if (!values.isEmpty()) {
      String last = values.getLast();
      String ip = last.substring(last.lastIndexOf(',') + 1).trim();
      if (NetUtil.isValidIpV4Address(ip) || NetUtil.isValidIpV6Address(ip)) {
        return ip;
      }
    }
    return ip(socket.remoteAddress());
  }

  private static String ip(@Nullable SocketAddress remote) {
    return remote == null || remote.hostAddress() == null ? "" : remote.hostAddress();
  }
}
