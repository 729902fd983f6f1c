package dev.parley.client;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The first node keeps its connections open, and answers nothing any more.
@ExtendWith(VertxExtension.class)
@Tag("slow")
class HangingNodeTest {

  private volatile boolean hangs;

  private URI relay(Vertx vertx, URI to) {
    NetClient client = vertx.createNetClient();
    NetServer server =
        vertx
            .createNetServer()
            .connectHandler(front -> {
              front.pause();
              client
                  .connect(to.getPort(), to.getHost())
                  .onSuccess(back -> {
                    pass(back, front);
                    pass(front, back);
                  });
            });
    return URI.create("http://127.0.0.1:" + await(server.listen(0, "127.0.0.1")).actualPort());
  }

  private void pass(NetSocket from, NetSocket to) {
    from.handler(
            bytes -> {
              if (!hangs) {
                to.write(bytes);
              }
            })
        .resume();
  }

  @Test
  void a_request_finds_the_hang_and_takes_the_stream_to_the_next_node(
      Vertx vertx, @TempDir Path data) throws InterruptedException {
    try (ClientTestNode node = ClientTestNode.start(data)) {
      ClientOptions options = ClientOptions.of(relay(vertx, node.url()), SigningKey.random());
      ParleyClientImpl client = ParleyClientImpl.create(vertx, options);
      client.requests().nodes().learn(Map.of(node.url(), node.peerId()));
      BlockingQueue<LiveEvent> events = new LinkedBlockingQueue<>();
      client.events(null).handler(events::add);
      assertThat(Wait.next(events)).isInstanceOf(LiveEvent.Ready.class);

      hangs = true;
      await(
          client.send(
              new Recipient.Peer(client.address()), Draft.text("hi"), WriteConcern.COMMITTED));

      assertThat(client.requests().nodes().current()).isEqualTo(node.url());
      // The stream's own timeout would give another reason.
      assertThat(Wait.next(events))
          .isInstanceOf(LiveEvent.Interrupted.class)
          .asString()
          .contains("the request timed out");
      await().until(() -> events.poll() instanceof LiveEvent.Ready);
    }
  }
}
