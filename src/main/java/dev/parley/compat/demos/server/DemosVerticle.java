package dev.parley.compat.demos.server;

import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.server.SocketServer.PlainAnswer;
import dev.parley.node.bus.Addresses;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a Demos server on one event loop; signatures are verified on worker threads.
public abstract class DemosVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(DemosVerticle.class);
  private static final int IN_FLIGHT = 65_536;

  private final String name;
  private final SocketOptions options;
  private final PlainAnswer plain;
  private final Addresses addresses;
  private final String node;
  private final SocketCounters counters = new SocketCounters();
  private WorkerExecutor workers;
  private @Nullable SocketServer sockets;

  /// @param name the server's name in metrics and in the log
  /// @param plain the response to a request without a WebSocket upgrade
  /// @param node names the worker threads
  protected DemosVerticle(
      String name, SocketOptions options, PlainAnswer plain, Addresses addresses, String node) {
    this.name = name;
    this.options = options;
    this.plain = plain;
    this.addresses = addresses;
    this.node = node;
  }

  protected abstract SocketHandler server(MailClient mail, WorkerExecutor workers);

  /// Registers the server's own metrics, when it listens.
  protected abstract MeterRegistry measure();

  /// Returns the bound port, which is higher than the requested one if that was in use.
  public final int port() {
    return requireNonNull(sockets).port();
  }

  @Override
  public final Future<?> start() {
    workers =
        vertx.createSharedWorkerExecutor(
            "parley-demos-proofs-" + node, Runtime.getRuntime().availableProcessors());
    SocketHandler server = server(new MailClient(vertx, addresses, IN_FLIGHT), workers);
    return SocketServer.listen(vertx, options, plain, server, counters).onSuccess(this::started);
  }

  @Override
  public final Future<?> stop() {
    Future<Void> closed = sockets == null ? Future.succeededFuture() : sockets.close();
    return closed.eventually(workers::close);
  }

  private void started(SocketServer listening) {
    sockets = listening;
    counters.bindTo(measure(), name);
    if (options.port() != 0 && options.port() != port()) {
      LOG.warn("demos {} port={} was taken, listening on port={}", name, options.port(), port());
    }
  }

  protected final void count(
      MeterRegistry meters, String what, String description, LongAdder count) {
    FunctionCounter.builder("parley.demos." + name + "." + what, count, LongAdder::sum)
        .description(description)
        .register(meters);
  }
}
