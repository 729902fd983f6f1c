package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.BusCodec;
import dev.parley.protocol.NodeId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.BindException;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Starting and stopping the server, also several in one Vert.x.
class HttpServiceTest {

  private Vertx vertx;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx();
    BusCodec.registerAll(vertx.eventBus());
  }

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void two_nodes_of_one_process_have_ports_of_their_own() {
    HttpService first = open(HttpTestNode.options());
    HttpService second = open(HttpTestNode.options());

    assertThat(first.port()).isPositive().isNotEqualTo(second.port());
    assertThat(first.operationsPort()).isEqualTo(-1);
  }

  @Test
  void a_closed_server_frees_its_port_and_opens_again() throws Exception {
    HttpService first = open(HttpTestNode.options());
    HttpOptions same = HttpTestNode.options().listenOn("127.0.0.1", first.port());
    await(first.close());
    FreePort.awaitRefusal(same.port());

    HttpService second = open(same);
    assertThat(second.port()).isEqualTo(same.port());
    new Socket("127.0.0.1", same.port()).close();
  }

  @Test
  void two_nodes_of_one_process_do_not_share_a_port() {
    HttpOptions options = HttpTestNode.options().listenOn("127.0.0.1", FreePort.next());
    open(options);

    assertThatThrownBy(() -> open(options)).hasStackTraceContaining("the port is in use");
  }

  @Test
  void a_node_does_not_share_a_port_with_a_server_of_the_application() {
    HttpOptions first = HttpTestNode.options().listenOn("127.0.0.1", FreePort.next());
    HttpOptions second = HttpTestNode.options().listenOn("127.0.0.1", FreePort.next());
    await(serveApplication(first));
    open(second);

    assertThatThrownBy(() -> open(first)).hasStackTraceContaining("the port is in use");
    assertThatThrownBy(() -> await(serveApplication(second)))
        .hasRootCauseInstanceOf(BindException.class);
  }

  private Future<HttpServer> serveApplication(HttpOptions at) {
    return vertx
        .createHttpServer()
        .requestHandler(request -> request.response().end())
        .listen(at.port(), at.host());
  }

  @Test
  void a_port_of_another_process_is_refused() throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
      HttpOptions options = HttpTestNode.options().listenOn("127.0.0.1", other.getLocalPort());

      assertThatThrownBy(() -> open(options)).hasStackTraceContaining("BindException");
    }
  }

  private HttpService open(HttpOptions options) {
    NodeId node =
        NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());
    return HttpTestNode.serve(vertx, options, node, InstantSource.system());
  }
}
