package dev.parley.compat.demos.bus;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Addresses;
import dev.parley.protocol.records.RandomRecords;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class MailClientTest {

  @Test
  void an_exception_in_the_callback_of_a_change_is_reported(Vertx vertx) {
    Queue<Throwable> reported = new ConcurrentLinkedQueue<>();
    Context context = vertx.getOrCreateContext().exceptionHandler(reported::add);
    MailBus.registerCodecs(vertx.eventBus());
    MailClient mail = new MailClient(vertx, Addresses.of(new RandomRecords(1).peerId()), 100);
    CompletableFuture<Object> second = new CompletableFuture<>();

    context.runOnContext(_ -> {
      mail.delivered("realm", "alice", List.of(1L))
          .onComplete(_ -> {
            throw new IllegalStateException("a bug");
          });
      mail.delivered("realm", "bob", List.of(1L)).onComplete(second::complete);
    });

    await(second);
    assertThat(reported).extracting(Throwable::getMessage).containsExactly("a bug");
  }
}
