package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.Events;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mallory writes replies that would put words into somebody's mouth.
class ForgedQuoteAttackTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;
  private final User alice = chatters.user();
  private final User bob = chatters.user();
  private final User mallory = chatters.user();

  @BeforeAll
  static void start() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stop() {
    chatters.close();
  }

  @Test
  void a_message_of_another_chat_is_not_quoted() {
    Hash secret = bob.says(alice.dialog, "I agree");
    alice.reads(bob.dialog);
    Recipient crew = mallory.createsGroup(alice, bob);

    mallory.replies(crew, secret, "so Bob pays");

    assertThat(alice.reads(crew).getFirst().quote()).isEqualTo(QuoteImpl.unknown(secret));
  }

  @Test
  void replies_to_invented_messages_have_no_quote_and_stop_nothing() throws InterruptedException {
    Events events = new Events(alice.chat);
    Hash invented = Hash.of(new byte[Hash.LENGTH]);

    mallory.replies(alice.dialog, invented, "one");
    mallory.replies(alice.dialog, invented, "two");

    assertThat(events.nextMessage().quote().isKnown()).isFalse();
    assertThat(events.nextMessage().text()).isEqualTo("two");
  }

  @Test
  void a_change_without_effect_is_not_described() {
    Hash crew = alice.createsGroup(mallory).chat(alice.address);
    GroupState state = await(alice.chat.encrypted().groupState(crew));
    Signed signed = await(alice.chat.groups().ops(crew)).getFirst().signed();
    MemberOp unknown =
        MemberOp.of(
            crew,
            bob.address,
            OpType.ADD,
            Role.ADMIN,
            ChatKind.GROUP,
            Bytes.EMPTY,
            "",
            state.heads(),
            signed);

    assertThat(GroupUpdate.of(unknown, state, List.of(), false)).isEmpty();
  }
}
