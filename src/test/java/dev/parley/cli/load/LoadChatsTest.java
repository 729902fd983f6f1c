package dev.parley.cli.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.load.LoadChats.Membership;
import dev.parley.client.Recipient;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadChatsTest {

  private static final int CHATS = 20;

  private final LoadChats chats = new LoadChats(new LoadUsers(12, 1, RecordFactory.node(1)), CHATS);

  private List<Membership> members(int chat) {
    return IntStream.range(0, 30).mapToObj(turn -> chats.member(chat, turn)).distinct().toList();
  }

  private static Hash idOf(Membership member) {
    return member.chat().chat(member.user().address());
  }

  @Test
  void all_members_of_a_chat_write_to_the_same_one() {
    assertThat(IntStream.range(0, CHATS).mapToObj(this::members))
        .allSatisfy(all -> assertThat(all.stream().map(LoadChatsTest::idOf).distinct()).hasSize(1))
        .extracting(all -> idOf(all.getFirst()))
        .doesNotHaveDuplicates();
  }

  @Test
  void every_fifth_chat_is_a_group_of_ten() {
    assertThat(chats.groups()).hasSize(CHATS / 5);
    assertThat(members(0)).hasSize(2);
    assertThat(members(4))
        .allMatch(member -> member.chat() instanceof Recipient.Group)
        .extracting(Membership::user)
        .hasSize(10)
        .isEqualTo(chats.groups().getFirst().members());
  }
}
