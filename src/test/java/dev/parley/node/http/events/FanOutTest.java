package dev.parley.node.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.bus.events.LiveEvents.Delivery;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.RandomRecords;
import io.vertx.core.Vertx;
import io.vertx.junit5.Checkpoint;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class FanOutTest {

  private final Event event =
      new Event("c1", new RandomRecords(1).message(), ChatKind.DM, null, null);

  @ParameterizedTest
  @CsvSource({"1, 1000", "1000, 1"})
  void a_thousand_writes_take_several_turns_of_the_event_loop(
      int batches, int streams, Vertx vertx, VertxTestContext test) {
    Delivery delivery = new Delivery(event, LongStream.range(0, streams).boxed().toList());
    FanOut fanOut = new FanOut(vertx, Map.of());
    CountDownLatch written = test.checkpoint().asLatch(batches);
    Checkpoint verified = test.checkpoint();

    vertx.runOnContext(_ -> {
      for (int number = 1; number <= batches; number++) {
        fanOut.write(new LiveEvents(number, List.of(delivery)), written::countDown);
      }
      test.verify(() -> assertThat(fanOut.isDone()).isFalse());
      verified.flag();
    });
  }
}
