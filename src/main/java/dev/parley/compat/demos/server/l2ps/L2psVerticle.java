package dev.parley.compat.demos.server.l2ps;

import dev.parley.base.LateInit;
import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.server.DemosVerticle;
import dev.parley.compat.demos.server.SocketHandler;
import dev.parley.compat.demos.server.SocketServer.PlainAnswer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.WorkerExecutor;

/// Runs the L2PS server.
public final class L2psVerticle extends DemosVerticle {

  private static final PlainAnswer PLAIN = new PlainAnswer(426, "WebSocket upgrade required");

  private final L2psServices services;
  @LateInit private L2psServer server;

  public L2psVerticle(L2psServices services) {
    super("l2ps", services.options().sockets(), PLAIN, services.addresses(), services.server());
    this.services = services;
  }

  @Override
  protected SocketHandler server(MailClient mail, WorkerExecutor workers) {
    server = new L2psServer(vertx, services, mail, workers);
    return server;
  }

  @Override
  protected MeterRegistry measure() {
    MeterRegistry meters = services.meters();
    Gauge.builder("parley.demos.l2ps.peers", server, L2psServer::present)
        .description("Addresses that are registered now")
        .register(meters);
    count(meters, "forwarded", "Messages forwarded to online clients", server.letters().forwarded);
    count(meters, "queued", "Messages queued for offline clients", server.letters().queued);
    count(meters, "errors", "Requests answered with an error", server.errors);
    return meters;
  }
}
