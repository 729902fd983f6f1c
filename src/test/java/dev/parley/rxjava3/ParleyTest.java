package dev.parley.rxjava3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.bus.Committed;
import dev.parley.client.ClientOptions;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.crypto.SigningKey;
import dev.parley.http.HttpOptions;
import dev.parley.libp2p.Multiaddr;
import dev.parley.node.BlockedLoops;
import dev.parley.node.NetworkOptions;
import dev.parley.node.ParleyOptions;
import dev.parley.protocol.Message;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import io.reactivex.rxjava3.subscribers.TestSubscriber;
import io.vertx.rxjava3.core.Vertx;
import java.net.URI;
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
  private ParleyOptions options;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx(BlockedLoops.options());
    loops = BlockedLoops.watch(vertx.getDelegate());
    options =
        ParleyOptions.at(directory.resolve("data"))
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

  @Test
  void a_subscriber_gets_as_many_events_as_it_asks_for() {
    Parley node = Parley.create(vertx, options).blockingGet();
    ParleyClient alice = client(node);
    Recipient toAlice = new Recipient.Peer(alice.address());
    TestSubscriber<LiveEvent> events = alice.events().test(1);
    events.awaitCount(1).assertValue(Ready.class::isInstance);

    ParleyClient bob = client(node);
    for (String text : List.of("one", "two", "three")) {
      bob.send(toAlice, Draft.text(text), WriteConcern.ACCEPTED).blockingGet();
    }
    events.request(2);
    events.awaitCount(3).cancel();
    events.assertValueAt(2, event -> ((NewMessage) event).message().text().equals("two"));

    String cursor = events.values().get(2).cursor();
    assertThat(((NewMessage) alice.events(cursor).blockingFirst()).message().text())
        .isEqualTo("three");
    Completable.mergeArray(alice.close(), bob.close()).blockingAwait();
  }

  @Test
  void sent_messages_appear_in_the_stream() {
    Parley node = Parley.create(vertx, options).blockingGet();
    TestSubscriber<String> texts =
        node.committed()
            .flatMapIterable(Committed::records)
            .map(record -> ((Message) record).text())
            .take(3)
            .test();

    Completable.concatArray(
            send(node, "one").ignoreElement(),
            send(node, "two").ignoreElement(),
            send(node, "three").ignoreElement())
        .blockingAwait();

    // On this thread: the event loop that the sends end on may be the one that the records come by.
    texts.awaitDone(30, TimeUnit.SECONDS).assertComplete().assertValues("one", "two", "three");
    assertThat(node.peerId()).isEqualTo(node.getDelegate().peerId());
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
  void a_node_that_cannot_start_is_an_error_and_may_be_retried() {
    Parley first = Parley.create(vertx, options).blockingGet();

    String words =
        Parley.create(vertx, options)
            .map(node -> "started")
            .onErrorReturn(Throwable::getMessage)
            .blockingGet();
    assertThat(words).contains("another node with the key");

    first.close().blockingAwait();
    Parley.create(vertx, options).blockingGet().close().blockingAwait();
  }
}
