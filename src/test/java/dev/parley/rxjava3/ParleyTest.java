package dev.parley.rxjava3;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.BlockedLoops;
import dev.parley.node.CannotStartException;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpOptions.OperationsListener;
import dev.parley.protocol.SignedMessage;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import io.reactivex.rxjava3.subscribers.TestSubscriber;
import io.vertx.rxjava3.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParleyTest {

  private static final Recipient SOMEBODY = new Recipient.Peer(SigningKey.random().address());

  @TempDir private Path directory;

  private Vertx vertx;
  private BlockedLoops loops;
  private NodeOptions options;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx(BlockedLoops.options());
    loops = BlockedLoops.watch(vertx.getDelegate());
    options =
        NodeOptions.at(directory.resolve("data"))
            .withHttp(HttpOptions.defaults().listenOn("127.0.0.1", 0))
            .withNetwork(
                NetworkOptions.DEFAULT.withListen(
                    List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0"))));
  }

  @AfterEach
  void stop() {
    vertx.close().blockingAwait();
    loops.requireNone();
  }

  private ParleyClient client(Parley node) {
    URI url = URI.create("http://127.0.0.1:" + node.httpPort());
    return ParleyClient.create(vertx, ClientOptions.of(url, SigningKey.random()));
  }

  private Single<Receipt> send(Parley node, String text) {
    return client(node).send(SOMEBODY, Draft.text(text), WriteConcern.COMMITTED);
  }

  private static String metrics(int port) throws IOException {
    URI url = URI.create("http://127.0.0.1:" + port + "/metrics");
    try (InputStream in = url.toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void disposing_the_events_of_a_client_closes_its_stream_at_the_node() throws IOException {
    int port = FreePort.next();
    HttpOptions http = options.http().withOperations(new OperationsListener("127.0.0.1", port));
    Parley node = Parley.create(vertx, options.withHttp(http)).blockingGet();
    TestSubscriber<LiveEvent> events = client(node).events().test().awaitCount(1);
    assertThat(metrics(port)).contains("\nparley_http_streams 1.0");

    events.cancel();

    await().until(() -> metrics(port).contains("\nparley_http_streams 0.0"));
  }

  @Test
  void sent_messages_appear_in_the_stream() {
    Parley node = Parley.create(vertx, options).blockingGet();
    TestSubscriber<String> texts = node.committed().map(SignedMessage::text).take(3).test();

    Completable.concatArray(
            send(node, "one").ignoreElement(),
            send(node, "two").ignoreElement(),
            send(node, "three").ignoreElement())
        .blockingAwait();

    // On this thread: the event loop that the sends end on may be the one that the records come by.
    texts.awaitDone(30, TimeUnit.SECONDS).assertComplete().assertValues("one", "two", "three");
  }

  @Test
  void nothing_starts_before_someone_subscribes() {
    Single<Parley> cold = Parley.create(vertx, options);
    assertThat(options.data()).doesNotExist();

    Parley node = cold.blockingGet();
    Completable end = node.close();
    assertThat(node.httpPort()).isPositive();
    end.blockingAwait();
    end.blockingAwait();
    assertThat(node.httpPort()).isEqualTo(-1);
  }

  @Test
  void a_node_whose_start_is_disposed_is_closed_again() {
    Parley.create(vertx, options).subscribe().dispose();
    // Vert.x lists a deployment only when it has started. The URL is written after most have.
    await().until(() -> Files.exists(options.data().resolve("url")));

    await().until(() -> vertx.deploymentIDs().isEmpty());
  }

  @Test
  void a_node_that_cannot_start_is_an_error_and_may_be_retried() {
    Parley first = Parley.create(vertx, options).blockingGet();

    assertThatThrownBy(() -> Parley.create(vertx, options).blockingGet())
        .isInstanceOfSatisfying(
            CannotStartException.class,
            error ->
                assertThat(error.reason()).isEqualTo(CannotStartException.Reason.ALREADY_RUNNING));

    first.close().blockingAwait();
    Parley.create(vertx, options).blockingGet().close().blockingAwait();
  }
}
