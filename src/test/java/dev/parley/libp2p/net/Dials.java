package dev.parley.libp2p.net;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/// Dials for a test, and blocks.
record Dials(VertxLoop loop, Map<String, String> environment, SSLContext tls, long timeoutMillis) {

  static Dials on(Vertx vertx, SSLContext tls) {
    return new Dials(VertxLoop.of(vertx), Map.of(), tls, 20_000);
  }

  Dials withEnvironment(Map<String, String> changed) {
    return new Dials(loop, changed, tls, timeoutMillis);
  }

  Dials withTimeout(long millis) {
    return new Dials(loop, environment, tls, millis);
  }

  /// Dials a URL or a multiaddress, and uses the link on the loop.
  <T> T use(String address, Function<RawConnection, Future<T>> use) {
    Promise<T> done = Promise.promise();
    SocketTransports transports = new SocketTransports(loop, environment, () -> tls);
    Multiaddr target = Multiaddr.parseOrUrl(address);
    loop.execute(() -> transports.dial(target, timeoutMillis).compose(use).onComplete(done));
    return await(done.future());
  }

  Libp2pException failure(String address) {
    return (Libp2pException)
        catchThrowable(() -> use(address, _ -> Future.succeededFuture())).getCause();
  }
}
