package dev.parley.base.failure;

import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.NoRouteToHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketFailuresTest {

  @ParameterizedTest(name = "native transport: {0}")
  @ValueSource(booleans = {false, true})
  void a_closed_port_refuses_in_any_language(boolean isNative) {
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(isNative));
    try {
      Throwable failure = failure(vertx.createNetClient().connect(1, "127.0.0.1"));

      assertThat(SocketFailures.describe(failure)).isEqualTo("connection refused");
      assertThat(SocketFailures.isRefused(new IOException("wrapped", failure))).isTrue();
    } finally {
      Wait.await(vertx.close());
    }
  }

  @Test
  void a_timeout_is_no_refusal() {
    Throwable failure = new ConnectTimeoutException();

    assertThat(SocketFailures.isRefused(failure)).isFalse();
    assertThat(SocketFailures.describe(failure)).isEqualTo("the connection timed out");
  }

  @Test
  void a_missing_route_is_named_although_the_native_transport_gives_no_message() {
    Throwable failure = new NoRouteToHostException("null: chat.example.org/198.51.100.20:443");

    assertThat(SocketFailures.describe(failure)).isEqualTo("no route to the host");
  }

  @Test
  void another_failure_keeps_its_message_without_the_system_call() {
    Throwable failure =
        new IOException("recvAddress(..) failed with error(-104): Bağlantı kesildi");

    assertThat(SocketFailures.describe(failure)).isEqualTo("Bağlantı kesildi");
  }
}
