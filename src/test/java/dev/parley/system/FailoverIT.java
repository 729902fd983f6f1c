package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Resync;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.system.fixtures.JarNetwork;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Two nodes, of which one is killed while two people talk.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class FailoverIT {

  private static final int MESSAGES = 400;
  private static final int KILLED_AFTER = 100;

  private final SigningKey ann = SigningKey.random();
  private final SigningKey bob = SigningKey.random();
  private final Queue<String> heard = new ConcurrentLinkedQueue<>();
  private final Queue<Resync> gaps = new ConcurrentLinkedQueue<>();

  @Test
  void each_message_is_received_once(@TempDir Path directory, Vertx vertx) throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, 2)) {
      network.start(0);
      network.embed(1);
      List<URI> nodes = List.of(network.url(0), network.url(1));
      ParleyClient writer = ParleyClient.create(vertx, ClientOptions.of(nodes, bob));
      await()
          .atMost(Duration.ofSeconds(90))
          .until(() -> await(writer.status()).getInteger("peers") == 1);
      listen(ParleyClient.create(vertx, ClientOptions.of(nodes, ann)));

      Future<Void> written = write(writer, 0);
      await().until(() -> heard.size() > KILLED_AFTER);
      network.kill(0);
      await(written, Wait.LONG);
      // What only the killed node had comes when it is back.
      network.start(0);

      await()
          .atMost(Duration.ofSeconds(90))
          .untilAsserted(() -> assertThat(heard).hasSizeGreaterThanOrEqualTo(MESSAGES));
      assertThat(heard)
          .containsExactlyInAnyOrderElementsOf(
              IntStream.range(0, MESSAGES).mapToObj(Integer::toString).toList());
      assertThat(gaps).isEmpty();
    }
  }

  private void listen(ParleyClient reader) throws InterruptedException {
    CountDownLatch ready = new CountDownLatch(1);
    reader
        .events()
        .handler(event -> {
          switch (event) {
            case NewMessage it -> heard.add(it.message().text());
            case Resync gap -> gaps.add(gap);
            case Ready _ -> ready.countDown();
            default -> {}
          }
        });
    await().until(() -> ready.getCount() == 0);
  }

  private Future<Void> write(ParleyClient writer, int number) {
    if (number == MESSAGES) {
      return Future.succeededFuture();
    }
    return writer
        .send(
            new Recipient.Peer(ann.address()),
            Draft.text(Integer.toString(number)),
            WriteConcern.ACCEPTED)
        .compose(_ -> write(writer, number + 1));
  }
}
