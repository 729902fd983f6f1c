package dev.parley.node.bus;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ClientsTest {

  private final RandomRecords random = new RandomRecords(1);
  private final Queue<Message<Submission>> submitted = new ConcurrentLinkedQueue<>();
  private final Queue<Message<Query<?>>> asked = new ConcurrentLinkedQueue<>();
  private Addresses addresses;
  private Vertx vertx;
  private Context context;

  @BeforeEach
  void listen(Vertx vertx) {
    this.vertx = vertx;
    context = vertx.getOrCreateContext();
    addresses = Addresses.of(random.peerId());
    BusCodec.registerAll(vertx.eventBus());
    vertx.eventBus().<Submission>consumer(addresses.writer()).handler(submitted::add);
    vertx.eventBus().<Query<?>>consumer(addresses.reader()).handler(asked::add);
  }

  @Test
  void submissions_of_one_turn_are_sent_as_one_message() throws Exception {
    WriterClient client = writer(100);
    List<SignedRecord> records = List.of(random.message(), random.identity(), random.message());
    List<Future<Outcome>> outcomes =
        onContext(() -> records.stream().map(record -> client.submit(record, false)).toList());
    Message<Submission> message = next(submitted);
    assertThat(message.body()).isEqualTo(new Submission(records, Source.LOCAL, false));
    answer(message);
    assertThat(await(outcomes.get(1)).key()).isEqualTo(records.get(1).key());
    assertThat(await(outcomes.get(2)).status()).isEqualTo(Status.STORED);
    assertThat(submitted).isEmpty();
  }

  @Test
  void durable_submissions_are_batched_separately() throws Exception {
    WriterClient client = writer(100);
    onContext(() ->
        List.of(client.submit(random.message(), true), client.submit(random.message(), false)));
    List<Boolean> durable =
        List.of(next(submitted).body().untilDurable(), next(submitted).body().untilDurable());
    assertThat(durable).containsExactlyInAnyOrder(true, false);
  }

  @Test
  void submissions_above_the_bound_are_refused_until_answers_come() throws Exception {
    WriterClient client = writer(2);
    List<Future<Outcome>> outcomes =
        onContext(() ->
            List.of(
                client.submit(random.message(), false),
                client.submit(random.message(), true),
                client.submit(random.message(), false)));
    assertThat(Refusal.of(failure(outcomes.get(2)))).isEqualTo(Refusal.OVERLOADED);
    answer(next(submitted));
    answer(next(submitted));
    await(Future.all(outcomes.subList(0, 2)));
    Future<Outcome> again = onContext(() -> client.submit(random.message(), false));
    answer(next(submitted));
    assertThat(await(again).status()).isEqualTo(Status.STORED);
  }

  @Test
  void a_refused_submission_fails_each_of_its_records_and_frees_their_slots() throws Exception {
    WriterClient client = writer(2);
    for (int round = 0; round < 2; round++) {
      List<Future<Outcome>> outcomes =
          onContext(() ->
              List.of(
                  client.submit(random.message(), false), client.submit(random.message(), false)));
      next(submitted).fail(Refusal.UNAVAILABLE.ordinal(), "disk full");
      for (Future<Outcome> outcome : outcomes) {
        assertThat(Refusal.of(failure(outcome))).isEqualTo(Refusal.UNAVAILABLE);
      }
    }
  }

  @Test
  void an_exception_in_the_callback_of_a_submission_is_reported() throws Exception {
    Queue<Throwable> reported = new ConcurrentLinkedQueue<>();
    context.exceptionHandler(reported::add);
    WriterClient client = writer(100);
    Handler<Outcome> failing =
        _ -> {
          throw new IllegalStateException("a bug");
        };
    Future<Outcome> second =
        onContext(() -> {
          client.submit(random.message(), false).onSuccess(failing);
          return client.submit(random.message(), false);
        });

    answer(next(submitted));

    await(second);
    assertThat(reported).extracting(Throwable::getMessage).containsExactly("a bug");
  }

  @Test
  void without_a_writer_a_submission_fails_without_a_refusal() throws Exception {
    WriterClient client = new WriterClient(vertx, Addresses.of(random.peerId()), Source.LOCAL, 10);
    Future<Outcome> outcome = onContext(() -> client.submit(random.message(), false));
    assertThat(Refusal.of(failure(outcome))).isNull();
  }

  @Test
  void queries_above_the_bound_are_refused_until_answers_come() throws Exception {
    ReaderClient client = new ReaderClient(vertx, addresses, 1);
    Query.KindOf query = new Query.KindOf(random.hash());
    Future<ChatKind> first = onContext(() -> client.kindOf(query));
    Future<ChatKind> second = onContext(() -> client.kindOf(query));
    assertThat(Refusal.of(failure(second))).isEqualTo(Refusal.OVERLOADED);
    next(asked).reply(new OptionalReply.Kind(ChatKind.GROUP));
    assertThat(await(first)).isEqualTo(ChatKind.GROUP);
    Future<ChatKind> third = onContext(() -> client.kindOf(query));
    next(asked).reply(new OptionalReply.Kind(null));
    assertThat(await(third)).isNull();
  }

  @Test
  void a_failed_query_frees_its_slot_and_gives_the_reason() throws Exception {
    ReaderClient client = new ReaderClient(vertx, addresses, 1);
    for (int round = 0; round < 2; round++) {
      Future<MembersPage> page =
          onContext(() -> client.ask(new Query.Members(random.address(), random.hash(), 1, null)));
      next(asked).fail(Refusal.NOT_MEMBER.ordinal(), "not a member");
      assertThat(Refusal.of(failure(page))).isEqualTo(Refusal.NOT_MEMBER);
    }
  }

  @Test
  void every_refusal_keeps_its_type_across_the_bus() {
    for (Refusal refusal : Refusal.values()) {
      assertThat(Refusal.of(refusal.toException("why"))).isEqualTo(refusal);
    }
    assertThat(Refusal.of(new IllegalStateException())).isNull();
  }

  private WriterClient writer(int maxInFlight) {
    return new WriterClient(vertx, addresses, Source.LOCAL, maxInFlight);
  }

  private static void answer(Message<Submission> message) {
    List<Outcome> outcomes = new ArrayList<>();
    message.body().records().forEach(record -> outcomes.add(Outcome.stored(record.key(), 1)));
    message.reply(new Outcomes(outcomes));
  }

  /// Within one turn of the clients' context.
  private <T> T onContext(Callable<T> action) throws Exception {
    FutureTask<T> task = new FutureTask<>(action);
    context.runOnContext(_ -> task.run());
    return task.get();
  }

  private <T> Message<T> next(Queue<Message<T>> messages) {
    while (messages.isEmpty()) {
      await(vertx.timer(1));
    }
    return messages.remove();
  }
}
