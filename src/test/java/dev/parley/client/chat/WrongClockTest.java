package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.Chatters.User;
import dev.parley.protocol.Hash;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A change of members hides nothing, although the node's clock was ahead and is put back. */
@Tag("slow")
class WrongClockTest {

  private Chatters chatters;
  private User ada;
  private User ben;
  private Recipient group;
  private Hash chat;

  @BeforeEach
  void start(@TempDir Path directory) {
    chatters = new Chatters(directory);
    ada = chatters.user();
    ben = chatters.user();
    group = ada.createsGroup(ben);
    chat = group.chat(ada.address);
  }

  @AfterEach
  void stop() {
    chatters.close();
  }

  private void benWritesAhead(Duration error) {
    chatters.clock.advance(error);
    ben.says(group, "last words");
    ada.reads(group);
    chatters.clock.advance(error.negated());
  }

  @Test
  void a_removal_waits_until_the_node_has_passed_the_last_text_of_the_member() {
    // Within ten seconds, the node's HLC orders the removal after the text by itself.
    benWritesAhead(Duration.ofSeconds(12));

    await(ada.chat.groups().remove(chat, ben.address));

    assertThat(ada.reads(group)).map(ChatMessage::text).containsExactly("last words");
  }

  @Test
  void a_removal_or_a_leave_long_before_the_last_text_of_the_member_is_refused() {
    benWritesAhead(Duration.ofMinutes(5));

    assertThat(failure(ada.chat.groups().remove(chat, ben.address)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("clock");
    assertThat(failure(ben.chat.groups().leave(chat))).isInstanceOf(RefusedException.class);

    chatters.clock.advance(Duration.ofMinutes(5));
    await(ada.chat.groups().remove(chat, ben.address));
    assertThat(ada.reads(group)).map(ChatMessage::text).containsExactly("last words");
  }
}
