package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a chat client does when its node stops, or when it is closed itself.
class OutageTest {

  @TempDir private Path directory;

  @Test
  void a_group_message_that_waits_in_the_stream_survives_a_restart() throws Exception {
    try (ChatUsers chatters = new ChatUsers(directory)) {
      User alice = chatters.user();
      User bob = chatters.user();
      Recipient crew = alice.createsGroup(bob);
      alice.says(crew, "this one makes the key");
      String before = new ChatUsers.Events(bob.chat).ready.cursor();
      alice.says(bob.dialog, "first");
      alice.says(crew, "second");
      // Another program, which has not cached the group. It gets both messages in one chunk.
      ReadStream<ChatEvent> stream = bob.start(bob.storage).events(before);
      BlockingQueue<ChatEvent> events = new LinkedBlockingQueue<>();
      stream.pause().handler(events::add).fetch(1);
      ChatEvent first = Wait.next(events);

      chatters.node.close();
      stream.resume();
      ChatEvent outage = Wait.next(events);
      chatters.node = chatters.node.startAgain();

      assertThat(outage)
          .isInstanceOfSatisfying(
              ChatEvent.Other.class,
              it -> assertThat(it.event()).isInstanceOf(LiveEvent.Interrupted.class));
      assertThat(outage.cursor()).isEqualTo(first.cursor());
      assertThat(Wait.next(events))
          .isInstanceOfSatisfying(
              ChatEvent.Received.class, it -> assertThat(it.message().text()).isEqualTo("second"));
      assertThat(Wait.next(events))
          .isInstanceOfSatisfying(
              ChatEvent.Other.class,
              it -> assertThat(it.event()).isInstanceOf(LiveEvent.Ready.class));
    }
  }

  @Test
  void a_closed_client_says_so() {
    try (ChatUsers chatters = new ChatUsers(directory)) {
      User alice = chatters.user();
      await(alice.chat.close());

      assertIsClosed(alice.chat.send(alice.dialog, "late"));
      assertIsClosed(alice.chat.encrypted().plain().status());
    }
  }

  @Test
  void a_client_whose_vertx_is_closed_says_so() {
    User alice;
    try (ChatUsers chatters = new ChatUsers(directory)) {
      alice = chatters.user();
    }

    assertIsClosed(alice.chat.send(alice.dialog, "late"));
    assertIsClosed(alice.chat.encrypted().plain().status());
  }

  private static void assertIsClosed(Future<?> call) {
    assertThat(failure(call)).hasMessageContaining("the client is closed");
  }
}
