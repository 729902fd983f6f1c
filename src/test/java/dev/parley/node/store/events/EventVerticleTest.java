package dev.parley.node.store.events;

import static dev.parley.Wait.await;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.Wait;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.RunningStore;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class EventVerticleTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final BlockingQueue<LiveEvents> told = new LinkedBlockingQueue<>();
  private Vertx vertx;
  private TestStore store;
  private RunningStore running;

  @BeforeEach
  void open(Vertx vertx) {
    this.vertx = vertx;
    store = new TestStore(directory.resolve("store"));
    running = new RunningStore(vertx, store, store.options, 1);
    vertx
        .eventBus()
        .<LiveEvents>consumer(
            "listener",
            message -> {
              told.add(message.body());
              message.reply(null);
            });
  }

  @AfterEach
  void close() {
    await(vertx.close());
    store.database.close();
  }

  private <T> Future<T> ask(EventQuery query) {
    return vertx
        .eventBus()
        .<T>request(running.addresses.events(), query)
        .map(io.vertx.core.eventbus.Message::body);
  }

  private LiveEvents next() throws InterruptedException {
    return Wait.next(told);
  }

  @Test
  void a_live_stream_gets_what_the_writer_stores() throws Exception {
    EventPage page = await(ask(new EventQuery.Read("listener", 7, bob, null, 0, 1_000)));
    assertThat(page.live()).isTrue();
    Message message = RecordFactory.dialog(alice, bob, "hi", NOW);
    await(running.local(message));
    assertThat(next().deliveries())
        .singleElement()
        .satisfies(delivery -> assertThat(delivery.streams()).containsExactly(7L))
        .returns(message.key(), delivery -> delivery.event().record().key());
    EventQuery.Checked checked = await(ask(new EventQuery.Check("listener")));
    assertThat(checked.session()).isEqualTo(page.session());
    assertThat(checked.sent()).isEqualTo(1);
  }

  @Test
  void without_listeners_the_writer_wakes_the_feed_only_for_its_samples() throws Exception {
    AtomicInteger wakeups = new AtomicInteger();
    vertx
        .eventBus()
        .addOutboundInterceptor(delivery -> {
          if (delivery.message().address().equals(running.addresses.arrivals())) {
            wakeups.incrementAndGet();
          }
          delivery.next();
        });
    long start = System.nanoTime();

    for (int i = 0; i < 50; i++) {
      await(running.local(RecordFactory.dialog(alice, bob, "unheard " + i, NOW)));
    }

    long samples = (System.nanoTime() - start) / 1_000_000 / RecentPositions.SAMPLE_MS;
    assertThat(wakeups).hasValueBetween(1, 1 + (int) samples);
  }

  @Test
  void a_stream_that_opens_between_two_samples_is_woken_by_every_write() throws Exception {
    await(running.local(RecordFactory.dialog(alice, bob, "unheard", NOW)));
    await(ask(new EventQuery.Read("listener", 7, bob, null, 0, 1_000)));

    // A lost wakeup would not be repeated, since the samples do not advance the feed.
    for (int i = 0; i < 50; i++) {
      Message message = RecordFactory.dialog(alice, bob, "heard " + i, NOW);
      await(running.local(message));
      assertThat(next().deliveries().getFirst().event().record().key()).isEqualTo(message.key());
    }
  }

  @Test
  @ExpectedErrors("cannot answer Read")
  void listeners_read_again_if_a_query_fails_to_deliver_their_events() {
    EventPage page = await(ask(new EventQuery.Read("listener", 7, bob, null, 0, 1_000)));
    // Bypasses the writer, so that the next query is the first to see the arrival.
    MemberOp create = RecordFactory.create(bob, 1, ChatKind.GROUP, "Crew", NOW);
    store.local(create);
    store.damage(Column.MEMBERS, GroupKeys.member(create.chat(), bob), new byte[0]);

    Wait.failure(ask(new EventQuery.Read("listener", 8, alice, null, 0, 1_000)));

    EventQuery.Checked checked = await(ask(new EventQuery.Check("listener")));
    assertThat(checked.session()).isNotEqualTo(page.session());
  }
}
