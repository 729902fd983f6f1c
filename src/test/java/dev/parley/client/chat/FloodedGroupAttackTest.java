package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.groups.Change;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SigningString;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ops that a hostile node pushes into a group do not break it for the clients of its members.
@Tag("slow")
class FloodedGroupAttackTest {

  private ChatUsers chatters;
  private User ada;
  private Recipient chat;
  private Hash group;

  @BeforeEach
  void start(@TempDir Path directory) {
    chatters = new ChatUsers(directory);
    ada = chatters.user();
    chat = ada.createsGroup();
    group = chat.chat(ada.address);
  }

  @AfterEach
  void stop() {
    chatters.close();
  }

  private MemberOp forge(SigningKey author, long ts, List<Hash> prev, Change change) {
    return new RequestSigner(author, SigningString.PLAIN, chatters.node.peerId())
        .record(ts, signed -> change.toOp(group, ChatKind.GROUP, prev, signed))
        .withHlc(Hlc.of(ts, 0));
  }

  private static Address numbered(int number) {
    return Address.of(ByteBuffer.allocate(Address.LENGTH).putInt(number).array());
  }

  private List<MemberOp> opsOf(ChatClientImpl device) {
    return await(device.groups().ops(group));
  }

  @Test
  void a_backdated_leave_does_not_drag_a_chain_of_unauthorized_ops_to_the_clients() {
    User eve = chatters.user();
    Hash added = await(ada.chat.groups().add(group, eve.address, Role.MEMBER)).key();
    long early = await(ada.chat.groups().setTitle(group, "Rowing")).ts();
    await(ada.chat.groups().remove(group, eve.address));
    List<MemberOp> pushed = new ArrayList<>();
    Hash last = added;
    for (int i = 0; i < 2_000; i++) {
      pushed.add(forge(eve.key, early, List.of(last), Change.title("void " + i)));
      last = pushed.get(i).key();
    }
    MemberOp leave =
        forge(eve.key, early, List.of(added, last), Change.remove(eve.address, Role.MEMBER));
    pushed.add(leave);

    chatters.node.receive(pushed);

    await().until(() -> opsOf(ada.chat).stream().anyMatch(op -> op.key().equals(leave.key())));
    assertThat(opsOf(ada.start(ChatStorageImpl.inMemory()))).hasSize(5);
    assertThat(await(ada.chat.send(chat, "still here")).isEncrypted()).isTrue();
    assertThat(await(ada.chat.group(group)).members()).containsOnlyKeys(ada.address);
  }

  @Test
  void ten_thousand_joins_are_loaded_and_forgotten_once_they_are_removed() {
    SigningKey key = await(ada.chat.links().forGroup(group, LinkOptions.GROUP)).link().key();
    Link link = await(ada.chat.links().list(group)).getFirst();
    long now = System.currentTimeMillis();
    chatters.node.receive(
        IntStream.rangeClosed(1, 10_000)
            .mapToObj(
                i -> forge(key, now, List.of(link.add()), Change.add(numbered(i), Role.MEMBER)))
            .toList());
    await().until(() -> await(ada.chat.links().list(group)).getFirst().used() == 10_000);

    assertThatThrownBy(() -> await(ada.chat.send(chat, "so many")))
        .hasMessageContaining("at most 1200");
    assertThat(await(ada.chat.group(group)).members()).hasSize(10_001);

    await(ada.chat.links().removeInvitees(link));

    assertThat(await(ada.chat.send(chat, "alone again")).isEncrypted()).isTrue();
    assertThat(opsOf(ada.chat)).hasSize(3);
  }

  @Test
  void a_blocked_user_cannot_get_around_the_block_by_signing_with_a_link() {
    User ben = chatters.user();
    await(ben.chat.block(ada.address));
    SigningKey key = await(ada.chat.links().forGroup(group, LinkOptions.GROUP)).link().key();
    List<Hash> add = List.of(await(ada.chat.links().list(group)).getFirst().add());

    chatters.node.receive(
        List.of(forge(key, System.currentTimeMillis(), add, Change.add(ben.address, Role.MEMBER))));

    assertThat(ben.inbox()).isEmpty();
    await(ben.chat.unblock(ada.address));
    assertThat(ben.inbox()).singleElement().matches(line -> !line.accepted());
  }
}
