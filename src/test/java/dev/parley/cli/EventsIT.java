package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.parley.FreePort;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.ParleyClient;
import dev.parley.client.WriteConcern;
import dev.parley.protocol.Hash;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client listens while its node is killed and while the network fails. */
class EventsIT {

  private static final int ROUNDS = Integer.getInteger("parley.kills", 1);
  private static final int MESSAGES = 1_500;

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() throws Exception {
    Writing.await(vertx.close());
  }

  @Test
  void every_message_is_told_once_and_in_order_whatever_fails() throws Exception {
    int port = FreePort.next();
    Cable cable = Writing.await(Cable.lay(vertx, port));
    CountDownLatch enough = new CountDownLatch(Integer.MAX_VALUE);
    Writing writing = new Writing(vertx, WriteConcern.ACCEPTED, 100, enough);
    ParleyClient listener = writing.client(URI.create("http://127.0.0.1:" + cable.port()));
    List<Hash> told = new CopyOnWriteArrayList<>();

    for (int round = 1; round <= ROUNDS; round++) {
      try (JarNode node =
          JarNode.small(directory.resolve("data"), JarNode.UNLIMITED, "127.0.0.1:" + port)) {
        if (round == 1) {
          listen(listener, told);
        }
        var written = writing.until(node.url());
        awaitCount(writing, round * MESSAGES - MESSAGES / 2);
        cable.cut();
        awaitCount(writing, round * MESSAGES);
        cable.mend();
        node.kill();
        Writing.await(written);
      }
    }
    try (JarNode node =
        JarNode.small(directory.resolve("data"), JarNode.UNLIMITED, "127.0.0.1:" + port)) {
      List<Hash> stored = writing.storedOn(node.url());
      assertThat(stored).hasSizeGreaterThanOrEqualTo(ROUNDS * MESSAGES);
      await().atMost(Duration.ofMinutes(1)).until(() -> told.size() >= stored.size());
      assertThat(told).isEqualTo(stored);
    }
    Writing.await(listener.close());
  }

  private static void listen(ParleyClient client, List<Hash> told) throws InterruptedException {
    CountDownLatch ready = new CountDownLatch(1);
    client
        .events()
        .handler(
            event -> {
              ready.countDown();
              if (event instanceof NewMessage message) {
                told.add(message.message().key());
              }
            });
    assertThat(ready.await(30, TimeUnit.SECONDS)).isTrue();
  }

  private static void awaitCount(Writing writing, int count) {
    await().atMost(Duration.ofMinutes(1)).until(() -> writing.count() >= count);
  }
}
