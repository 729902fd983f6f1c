package dev.parley.client.store;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.parley.client.Procedures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The client's blocking operations refuse to run on an event loop.
class BlockingOnEventLoopTest {

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    await(vertx.close());
  }

  @Test
  void awaiting_throws_even_if_the_future_is_complete() {
    assertRefused(() -> Procedures.await(Future.succeededFuture()));
  }

  @Test
  void the_database_throws() {
    DeviceDatabase database = new DeviceDatabase(null, new RowCipher(new byte[32]));

    assertRefused(() -> database.read(() -> null));
  }

  private void assertRefused(ThrowingCallable operation) {
    Promise<Throwable> thrown = Promise.promise();
    vertx.runOnContext(_ -> thrown.complete(catchThrowable(operation)));
    assertThat(await(thrown.future()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("would block the event loop");
  }
}
