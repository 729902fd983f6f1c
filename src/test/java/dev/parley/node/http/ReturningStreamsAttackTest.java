package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// All clients come back at the same moment, as after a restart, and some are gone again.
@Tag("slow")
class ReturningStreamsAttackTest {

  private static final int CLIENTS = 500;

  private final RandomRecords random = new RandomRecords(1);
  private final HttpTestNode node = HttpTestNode.with(new FaultyStore(), HttpTestNode.options());
  private final FakeFeed feed = node.feed();
  private final List<TestStream> streams = new ArrayList<>();

  @AfterEach
  void stop() {
    streams.forEach(TestStream::close);
    node.close();
  }

  private Message[] messages(int count) {
    return Stream.generate(random::message).limit(count).toArray(Message[]::new);
  }

  private void requireNext(TestStream stream, Message... messages) {
    for (Message message : messages) {
      assertThat(stream.next().data().getString("msg_id")).isEqualTo(message.key().toString());
    }
  }

  @Test
  void many_clients_that_return_at_once_get_what_they_missed_while_sends_continue() {
    Message[] missed = messages(25);
    feed.add(missed);
    List<HttpTestUser> users =
        Stream.generate(() -> new HttpTestUser(node)).limit(CLIENTS).toList();

    users.forEach(user -> streams.add(TestStream.open(user, "c0")));

    assertThat(users.get(0).send(users.get(1).address(), "hi").status()).isEqualTo(202);
    for (TestStream stream : streams) {
      requireNext(stream, missed);
      assertThat(stream.next().kind()).isEqualTo("ready");
    }
    Message[] one = messages(1);
    feed.add(one);
    streams.forEach(stream -> requireNext(stream, one));
  }

  @Test
  void clients_that_leave_before_their_stream_begins_leave_nothing_behind() {
    feed.add(messages(5));
    for (int i = 0; i < CLIENTS; i++) {
      TestStream.open(new HttpTestUser(node), "c0").close();
    }

    for (String gauge : List.of("connections", "streams", "in.flight", "memory")) {
      await()
          .alias(gauge)
          .until(() -> node.meters.get("parley.http." + gauge).gauge().value() == 0);
    }
    await().until(() -> feed.live() == 0);
  }
}
