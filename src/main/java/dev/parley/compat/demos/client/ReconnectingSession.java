package dev.parley.compat.demos.client;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Backoff;
import dev.parley.client.UnreachableException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A registered connection with automatic reconnection, and its request queue. Everything runs on
/// one event loop; any thread may call its methods.
final class ReconnectingSession implements ServerConnection.Owner {

  /// The longest frame; a longer one ends the connection. The limit matches the servers', so that
  /// no forwarded message does that.
  private static final int MAX_MESSAGE_BYTES = 16 * 1024 * 1024;

  /// The protocol-specific part of a session: signaling or L2PS.
  interface Protocol {
    /// Registers on a new connection; returns how many requests may be in flight.
    Future<Integer> register(Registration registration);

    /// Handles an unsolicited frame. Reading pauses until the future completes. If it fails, a
    /// message isn't acknowledged.
    Future<Void> pushed(JsonObject frame);

    void connection(ConnectionState state);
  }

  /// Sends the registration requests of a new connection, ahead of all queued ones.
  final class Registration {

    private final ServerConnection on;

    private Registration(ServerConnection on) {
      this.on = on;
    }

    <T> Future<T> ask(DemosCall<T> call) {
      return on == connection ? calls.submitFirst(call) : Future.failedFuture(lostConnection());
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(ReconnectingSession.class);

  private final Vertx vertx;
  private final Context context;
  private final DemosOptions options;
  private final Protocol protocol;
  private final WebSocketClient sockets;
  private final DemosCalls calls;

  private @Nullable ServerConnection connection;
  private boolean started;
  private boolean registered;
  private boolean closed;
  private long registeredAt;
  private int failures;

  ReconnectingSession(Vertx vertx, DemosOptions options, Protocol protocol) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.options = options;
    this.protocol = protocol;
    this.sockets =
        vertx.createWebSocketClient(
            new WebSocketClientOptions()
                .setConnectTimeout((int) options.connectTimeout().toMillis())
                .setMaxFrameSize(MAX_MESSAGE_BYTES)
                .setMaxMessageSize(MAX_MESSAGE_BYTES)
                // Disable Vert.x's closing timeout, since ServerConnection has its own.
                .setClosingTimeout(-1)
                .setTcpNoDelay(true));
    this.calls = new DemosCalls(vertx, options, this::write, this::drop);
  }

  /// Connects and registers. Automatic reconnection starts after the first success.
  Future<Void> connect() {
    return onLoop(() -> {
      if (closed || started) {
        throw new IllegalStateException("a client connects once");
      }
      started = true;
      return dial().onFailure(_ -> started = false);
    });
  }

  <T> Future<T> call(Supplier<Future<DemosCall<T>>> call) {
    return onLoop(() -> call.get().compose(calls::submit));
  }

  /// Runs slow tasks on a worker thread, in order.
  <T> Future<T> compute(Callable<T> work) {
    return context.executeBlocking(work, true);
  }

  Future<Void> close() {
    return onLoop(() -> {
      if (closed) {
        return Future.succeededFuture();
      }
      closed = true;
      calls.failAll(new IllegalStateException("the client is closed"));
      Future<Void> gone = connection == null ? Future.succeededFuture() : connection.close();
      protocol.connection(ConnectionState.CLOSED);
      return gone.otherwiseEmpty().eventually(sockets::close).otherwiseEmpty();
    });
  }

  /// Runs an action and completes its result on the session's event loop, whichever thread
  /// completes the action's future.
  <T> Future<T> onLoop(Supplier<Future<T>> action) {
    Promise<T> promise = Promise.promise();
    context.runOnContext(_ -> {
      try {
        action.get().onComplete(promise);
      } catch (RuntimeException e) {
        promise.fail(e);
      }
    });
    return promise.future();
  }

  private Future<Void> dial() {
    WebSocketConnectOptions target =
        new WebSocketConnectOptions()
            .setHost(options.url().getHost())
            .setPort(options.port())
            .setSsl(options.tls())
            .setURI(options.pathAndQuery());
    target.setTimeout(options.connectTimeout().toMillis());
    return sockets
        .connect(target)
        .recover(failure -> Future.failedFuture(unreachable(failure)))
        .compose(this::opened);
  }

  private UnreachableException unreachable(Throwable failure) {
    return new UnreachableException(
        options.url(),
        failure instanceof UpgradeRejectedException
            ? new IOException(
                "something other than a Demos messaging server answers there", failure)
            : failure);
  }

  private Future<Void> opened(WebSocket socket) {
    ServerConnection opened = new ServerConnection(vertx, context, options, socket, this);
    if (closed) {
      opened.close();
      return Future.failedFuture(new IllegalStateException("the client is closed"));
    }
    connection = opened;
    return protocol
        .register(new Registration(opened))
        .onFailure(_ -> opened.close())
        .map(concurrent -> {
          if (connection != opened) {
            throw lostConnection();
          }
          registered = true;
          registeredAt = System.nanoTime();
          protocol.connection(ConnectionState.REGISTERED);
          calls.open(concurrent);
          return null;
        });
  }

  /// Handles a frame. Messages from a lost connection are still delivered, since the server may not
  /// resend them.
  @Override
  public Future<Void> received(ServerConnection from, JsonObject frame) {
    boolean current = from == connection;
    if (current && calls.take(frame)
        || !current && !DemosFrameReader.type(frame).equals("message")) {
      return Future.succeededFuture();
    }
    String id = DemosFrameReader.text(DemosFrameReader.payload(frame), "ackId");
    Future<Void> done = protocol.pushed(frame);
    return id.isEmpty() ? done : done.onSuccess(_ -> from.write(acknowledgement(id)));
  }

  private static String acknowledgement(String id) {
    return new JsonObject()
        .put("type", "ack")
        .put("payload", new JsonObject().put("ackId", id))
        .put("timestamp", System.currentTimeMillis())
        .encode();
  }

  private void write(String frame) {
    requireNonNull(connection).write(frame);
  }

  @Override
  public void failed(ServerConnection failed, Throwable reason) {
    if (failed == connection) {
      drop(reason);
    }
  }

  private void drop(Throwable reason) {
    ServerConnection dropped = connection;
    LOG.debug("demos_connection_dropped url={}", options.url(), reason);
    if (dropped != null) {
      closed(dropped);
      dropped.close();
    }
  }

  @Override
  public void closed(ServerConnection gone) {
    if (gone != connection) {
      return;
    }
    connection = null;
    boolean was = registered;
    registered = false;
    calls.interrupt(lostConnection());
    if (was && !closed) {
      if (System.nanoTime() - registeredAt >= options.lastRetry().toNanos()) {
        // Reset the backoff only after a stable connection: two programs with one identity
        // would otherwise disconnect each other all the time.
        failures = 0;
      }
      protocol.connection(ConnectionState.LOST);
      retry(Duration.ZERO);
    }
  }

  private UnreachableException lostConnection() {
    return new UnreachableException(options.url(), new IOException("the connection was lost"));
  }

  /// Reconnects with exponential backoff and jitter, which avoids a thundering herd after a server
  /// restart.
  ///
  /// @param least the minimum delay that the server requested
  private void retry(Duration least) {
    Backoff backoff = new Backoff(options.firstRetry().toMillis(), options.lastRetry().toMillis());
    long delay = backoff.jittered(failures++, ThreadLocalRandom.current());
    vertx.setTimer(
        Math.max(1, Math.max(least.toMillis(), delay)),
        _ -> {
          if (!closed) {
            dial()
                .onFailure(failure -> {
                  LOG.debug("demos_reconnect_failed url={}", options.url(), failure);
                  retry(DemosException.retryAfter(failure));
                });
          }
        });
  }
}
