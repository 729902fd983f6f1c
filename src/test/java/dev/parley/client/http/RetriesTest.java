package dev.parley.client.http;

import static dev.parley.Wait.await;
import static dev.parley.client.http.RequestLoop.IMMEDIATE_ATTEMPTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.LiveEvent;
import dev.parley.client.LossyProxy;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.ReceivedEvents;
import dev.parley.client.Recipient;
import dev.parley.client.UnreachableException;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A client with retries stores each message once.
@ExtendWith(VertxExtension.class)
class RetriesTest {

  private static final URI ABSENT = URI.create("http://127.0.0.1:1");
  private static final AtomicLong SKIPPED_SECONDS = new AtomicLong();
  private static final InstantSource CLOCK = () -> Instant.now().plusSeconds(SKIPPED_SECONDS.get());

  private static ClientTestNode node;

  private final Recipient bob = new Recipient.Peer(SigningKey.random().address());

  private Vertx vertx;
  private LossyProxy proxy;

  @BeforeAll
  static void startNode(@TempDir Path data) {
    node = ClientTestNode.at(data, CLOCK);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    proxy = new LossyProxy(vertx, node.url());
  }

  private static ClientOptions options(URI url) {
    return ClientOptions.of(url, SigningKey.random())
        .withClock(CLOCK)
        .withMaxClockCorrection(Duration.ZERO)
        .withRetry(Duration.ofMinutes(1));
  }

  @Test
  void a_stream_waits_until_the_clock_is_right() throws Exception {
    AtomicLong errorDays = new AtomicLong(-1);
    ClientOptions options =
        options(node.url()).withClock(() -> CLOCK.instant().plus(Duration.ofDays(errorDays.get())));
    ReceivedEvents events = new ReceivedEvents(ParleyClient.create(vertx, options).events());
    assertThat(events.next(LiveEvent.Interrupted.class).reason()).contains("behind the node's");

    errorDays.set(0);

    events.next(LiveEvent.Ready.class);
  }

  private void assertIsStoredOnce(ParleyClient client) {
    Hash id = await(client.send(bob, Draft.text("once"), WriteConcern.COMMITTED)).key();

    assertThat(await(client.messages(bob, MessageFilter.latest(10))).messages())
        .extracting(SignedMessage::key)
        .containsExactly(id);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 120})
  void a_message_whose_answer_was_lost_is_stored_once(int outageSeconds) {
    proxy.loseNextAnswers(IMMEDIATE_ATTEMPTS, () -> SKIPPED_SECONDS.addAndGet(outageSeconds));
    assertIsStoredOnce(ParleyClient.create(vertx, options(proxy.url())));
  }

  @Test
  void a_lost_message_is_signed_again_after_a_long_outage() {
    proxy.loseNextWrites(IMMEDIATE_ATTEMPTS, () -> SKIPPED_SECONDS.addAndGet(120));
    assertIsStoredOnce(ParleyClient.create(vertx, options(proxy.url())));
  }

  @Test
  void a_lost_op_is_signed_again_after_a_long_outage() {
    ParleyClient client = ParleyClient.create(vertx, options(proxy.url()));
    proxy.loseNextWrites(IMMEDIATE_ATTEMPTS, () -> SKIPPED_SECONDS.addAndGet(120));

    await(client.groups().create(ChatKind.GROUP, "Crew"));

    assertThat(await(client.conversations(10, null)).conversations()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_lost_connection_fails_no_call_with_the_default_options(boolean isBlocking) {
    ClientOptions defaults = ClientOptions.of(proxy.url(), SigningKey.random()).withClock(CLOCK);
    proxy.loseNextWrites(1, () -> proxy.loseNextAnswers(1, () -> {}));

    assertIsStoredOnce(
        isBlocking ? ParleyClient.blocking(defaults) : ParleyClient.create(vertx, defaults));
  }

  @Test
  void a_call_fails_when_its_time_is_over() {
    ParleyClient client = ParleyClient.blocking(options(ABSENT).withRetry(Duration.ofMillis(200)));
    assertThatThrownBy(() -> await(client.status())).hasCauseInstanceOf(UnreachableException.class);
  }

  @Test
  void closing_the_client_ends_its_retries() {
    ParleyClient client = ParleyClient.create(vertx, options(ABSENT));
    Future<Receipt> sent = client.send(bob, Draft.text("never"), WriteConcern.ACCEPTED);
    await(client.close());

    assertThatThrownBy(() -> await(sent)).hasMessageContaining("the client is closed");
  }
}
