package dev.parley.libp2p.net;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.base.netty.Channels;
import dev.parley.libp2p.transport.RawConnection;
import io.netty.buffer.Unpooled;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Connections move from an HTTP server to the loop of a host.
@ExtendWith(VertxExtension.class)
class WebSocketListenerTest {

  private static final InetSocketAddress FORWARDED = new InetSocketAddress("192.0.2.1", 7);

  private final BlockingQueue<RawConnection> links = new LinkedBlockingQueue<>();
  private final List<Socket> sockets = new ArrayList<>();
  private VertxLoop loop;
  private WebSocketListener listener;
  private int port;

  @BeforeEach
  void listen(Vertx vertx) {
    loop = VertxLoop.of(vertx);
    listener = new WebSocketListener(loop, null, links::add);
    port =
        await(
                vertx
                    .createHttpServer()
                    .requestHandler(request ->
                        listener.accept(Channels.detach(request.connection()), FORWARDED, "key"))
                    .listen(0, "127.0.0.1"))
            .actualPort();
  }

  @AfterEach
  void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void upgrade() throws IOException {
    Socket socket = new Socket("127.0.0.1", port);
    sockets.add(socket);
    socket
        .getOutputStream()
        .write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
  }

  private void fillQueue() throws IOException {
    CompletableFuture.runAsync(listener::pause, loop::execute).join();
    for (int i = 0; i < 256; i++) {
      upgrade();
    }
    await().until(listener::isFull);
  }

  @Test
  void upgrades_wait_in_a_bounded_queue_while_the_host_has_no_room() throws IOException {
    fillQueue();
    assertThat(links).isEmpty();

    loop.execute(listener::resume);

    await().until(() -> links.size() == sockets.size());
    assertThat(listener.isFull()).isFalse();
    assertThat(links.peek().remoteAddress()).hasToString("/ip4/192.0.2.1/tcp/7/ws");
  }

  @Test
  void closing_ends_the_upgrades_that_wait() throws IOException {
    fillQueue();

    loop.execute(listener::close);

    for (Socket socket : sockets) {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void a_peer_that_never_reads_stops_the_writer_and_is_closed_above_the_limit() throws Exception {
    upgrade();
    RawConnection link = Wait.next(links);
    CompletableFuture<Throwable> closed = new CompletableFuture<>();
    loop.execute(() -> link.closeHandler(closed::complete));

    boolean wasFull = false;
    for (int i = 0; i < 1_000 && !closed.isDone(); i++) {
      wasFull |=
          CompletableFuture.supplyAsync(
                  () -> {
                    link.write(Unpooled.wrappedBuffer(new byte[64 << 10]));
                    return link.isFull();
                  },
                  loop::execute)
              .join();
    }

    assertThat(wasFull).isTrue();
    assertThat(await(closed)).hasMessageContaining("reads too slowly");
  }
}
