package dev.parley.compat.demos.server.signaling;

import dev.parley.base.LateInit;
import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.server.DemosVerticle;
import dev.parley.compat.demos.server.SocketHandler;
import dev.parley.compat.demos.server.SocketServer.PlainAnswer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.WorkerExecutor;

/// Runs the signaling server.
public final class SignalingVerticle extends DemosVerticle {

  private static final PlainAnswer PLAIN = new PlainAnswer(500, "Upgrade failed");

  private final SignalingServices services;
  @LateInit private SignalingServer server;

  public SignalingVerticle(SignalingServices services) {
    super(
        "signaling", services.options().sockets(), PLAIN, services.addresses(), services.server());
    this.services = services;
  }

  @Override
  protected SocketHandler server(MailClient mail, WorkerExecutor workers) {
    server = new SignalingServer(vertx, services, mail, workers);
    return server;
  }

  @Override
  protected MeterRegistry measure() {
    MeterRegistry meters = services.meters();
    Gauge.builder("parley.demos.signaling.clients", server.clients(), RegisteredClients::size)
        .description("Client ids that are registered now")
        .register(meters);
    count(meters, "forwarded", "Messages forwarded to online clients", server.letters().forwarded);
    count(meters, "queued", "Messages queued for offline clients", server.letters().queued);
    count(meters, "errors", "Requests answered with an error", server.replies().errors);

    return meters;
  }
}
