package dev.parley.libp2p.sim;

import dev.parley.Wait;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.net.TcpTransport;
import dev.parley.libp2p.net.VertxLoop;
import dev.parley.libp2p.transport.Transport;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// Real sockets on this machine.
final class TcpWiring implements Wiring {

  private static final long SETTLE_MILLIS = 50;

  private final Vertx vertx = Vertx.vertx();
  private final VertxLoop loop = VertxLoop.of(vertx);
  private final Transport transport;

  TcpWiring() {
    this(TcpTransport::new);
  }

  TcpWiring(Function<VertxLoop, Transport> transport) {
    this.transport = transport.apply(loop);
  }

  @Override
  public Loop loop() {
    return loop;
  }

  @Override
  public Transport transport() {
    return transport;
  }

  @Override
  public Transport dialler() {
    return transport;
  }

  @Override
  public Multiaddr somewhere() {
    return Multiaddr.parse("/ip4/127.0.0.1/tcp/0");
  }

  @Override
  public <T> T on(Supplier<T> task) {
    return Wait.await(CompletableFuture.supplyAsync(task, loop));
  }

  @Override
  public void until(String what, BooleanSupplier condition) {
    Wait.await().alias(what).until(() -> on(condition::getAsBoolean));
  }

  @Override
  public void settle() {
    CompletableFuture<Void> later = new CompletableFuture<>();
    loop.schedule(SETTLE_MILLIS, () -> later.complete(null));
    Wait.await(later);
  }

  @Override
  public void close() {
    Wait.await(vertx.close());
  }
}
