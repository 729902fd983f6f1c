package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.ParleyClient;
import dev.parley.client.WriteConcern;
import dev.parley.protocol.Hash;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.TcpProxy;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A client listens while its node is killed, the network fails, and the client itself restarts.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class EventsIT {

  private static final int ROUNDS = Integer.getInteger("parley.kills", 1);
  private static final int MESSAGES_PER_ROUND = Integer.getInteger("parley.events", 600) / ROUNDS;

  @TempDir private Path directory;

  private final List<Hash> told = Collections.synchronizedList(new ArrayList<>());

  /// The client that listens now.
  private ParleyClient listener;

  /// What a program saves to go on after a restart.
  private String cursor;

  @Test
  void every_message_is_delivered_once_and_in_order_despite_failures(Vertx vertx) throws Exception {
    int port = FreePort.next();
    TcpProxy cable = await(TcpProxy.lay(vertx, port));
    CountDownLatch enough = new CountDownLatch(Integer.MAX_VALUE);
    ContinuousWriter writing = new ContinuousWriter(vertx, WriteConcern.ACCEPTED, 100, enough);
    URI throughCable = URI.create("http://127.0.0.1:" + cable.port());

    for (int round = 1; round <= ROUNDS; round++) {
      try (JarNode node = start(port)) {
        if (round == 1) {
          restartListener(writing.client(throughCable));
        }
        var written = writing.until(node.url());
        int end = round * MESSAGES_PER_ROUND;
        awaitCount(writing, end - MESSAGES_PER_ROUND * 3 / 4);
        restartListener(writing.client(throughCable));
        awaitCount(writing, end - MESSAGES_PER_ROUND / 2);
        cable.cut();
        awaitCount(writing, end - MESSAGES_PER_ROUND / 4);
        cable.mend();
        awaitCount(writing, end);
        node.kill();
        await(written, Wait.LONG);
      }
    }
    try (JarNode node = start(port)) {
      List<Hash> stored = writing.storedOn(node.url());
      assertThat(stored).hasSizeGreaterThanOrEqualTo(ROUNDS * MESSAGES_PER_ROUND);
      await().until(() -> told.size() >= stored.size());
      assertThat(told).isEqualTo(stored);
    }
    await(listener.close());
  }

  private JarNode start(int port) throws IOException {
    return JarNode.at("127.0.0.1:" + port, directory.resolve("data"), JarNode.UNLIMITED);
  }

  /// Replaces the listener by one that knows only the cursor, and waits for its first event.
  private void restartListener(ParleyClient next) throws InterruptedException {
    CountDownLatch connected = new CountDownLatch(1);
    synchronized (this) {
      if (listener != null) {
        listener.close();
      }
      listener = next;
      next.events(cursor)
          .handler(event -> {
            handle(next, event);
            connected.countDown();
          });
    }
    await().until(() -> connected.getCount() == 0);
  }

  private synchronized void handle(ParleyClient client, LiveEvent event) {
    if (client == listener) {
      cursor = event.cursor();
      if (event instanceof NewMessage message) {
        told.add(message.message().key());
      }
    }
  }

  private static void awaitCount(ContinuousWriter writing, int count) {
    await().until(() -> writing.count() >= count);
  }
}
