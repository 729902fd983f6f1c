package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientTestNode;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.Markup;
import dev.parley.client.groups.Change;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Xaver has all records and every key that ever reached him, and wants to read what is not for
/// him.
class FormerMemberAttackTest {

  @TempDir private static Path data;
  private static final TestClock CLOCK = new TestClock();
  private static ClientTestNode node;

  private final TestDevice ada = person();
  private final TestDevice ben = person();
  private final TestDevice xaver = person();

  @BeforeAll
  static void start() {
    node = ClientTestNode.keeping(Duration.ofDays(365), data, CLOCK);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static TestDevice person() {
    return TestDevice.published(node.url(), CLOCK);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void what_follows_his_removal_stays_undecryptable_also_from_a_writer_who_has_not_heard_of_it(
      boolean history) {
    Hash group = ada.createsGroup(history, ben, xaver);
    ben.send(group, "before");

    await(ada.groups().remove(group, xaver.address()));
    ben.send(group, "after");

    assertThat(xaver.canOpen(group, ada)).containsExactly("before");
    assertThat(ada.texts(group)).containsExactly("before", "after");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void what_follows_his_join_and_his_leave_or_the_invalidation_of_his_join_stays_undecryptable(
      boolean leaves) {
    Hash group = ada.createsGroup(true, ben);
    JoinLink link = ada.link(group);
    ben.send(group, "before");
    xaver.joins(link);
    ben.visits(group);

    LinkClient links = LinkClient.of(ada.client().plain());
    await(
        leaves
            ? xaver.groups().leave(group).<Void>mapEmpty()
            : links.removeInvitees(await(links.list(group)).getFirst()));
    ben.send(group, "after");

    assertThat(xaver.canOpen(group, ada)).containsExactly("before");
  }

  @Test
  void what_follows_his_departure_from_the_network_stays_undecryptable(@TempDir Path directory) {
    try (PrivateNetworkUsers club = new PrivateNetworkUsers(directory)) {
      URI url = TestNetwork.url(club.network.first());
      List<TestDevice> two =
          Stream.generate(() ->
                  TestDevice.of(
                      url,
                      club.clock,
                      club.network.addPerson(Role.MEMBER),
                      PrivateNetworkUsers.storage().keys()))
              .limit(2)
              .toList();
      two.forEach(TestDevice::check);
      Hash group = two.get(0).createsGroup(true, two.get(1));
      two.get(0).send(group, "before");

      await(NetworkClient.of(club.root()).removeAlone(two.get(1).address()));
      two.get(0).send(group, "after");

      assertThat(two.get(1).canOpen(group, two.get(0))).containsExactly("before");
    }
  }

  @Test
  void nobody_writes_with_a_key_that_he_planted_for_the_state_after_his_leave() {
    Hash group = ada.createsGroup(true, ben, xaver);
    List<MemberOp> ops = new ArrayList<>(await(xaver.groups().ops(group)));
    List<Hash> heads = GroupState.of(ops).heads();
    List<Hash> prev =
        Stream.concat(
                heads.stream(),
                ops.stream().filter(op -> op.target().equals(xaver.address())).map(MemberOp::key))
            .toList();
    MemberOp leave =
        await(
                xaver
                    .client()
                    .plain()
                    .requests()
                    .sign(signed ->
                        Change.remove(xaver.address(), Role.MEMBER)
                            .toOp(group, ChatKind.GROUP, prev, signed)))
            .withHlc(Hlc.of(CLOCK.millis() + 5_000, 0));
    ops.add(leave);
    ChatKey planted =
        ChatKey.random(
            Audience.ofGroup(group, ops, GroupState.of(ops), Roster.NONE).sharedState(),
            CLOCK.millis(),
            true);
    xaver.grants(group, List.of(), List.of(planted), ada, ben, xaver);
    xaver.post(group, SealedControl.seal(planted, group, xaver.address(), Draft.text("bye")));

    node.receive(List.of(leave));
    await().until(() -> ada.audience(group).isCurrent(planted));
    ben.send(group, "after");

    assertThat(ben.texts(group)).containsExactlyInAnyOrder("bye", "after");
    assertThat(xaver.canOpen(group, ada)).containsExactly("bye");
  }

  @Test
  void
      a_member_from_whom_his_removal_is_hidden_gives_him_no_newer_key_even_if_he_reposts_its_box() {
    Hash group = ada.createsGroup(true, ben, xaver);
    ada.send(group, "before");
    Audience outdated = ben.audience(group);
    await(ada.groups().remove(group, xaver.address()));
    ada.send(group, "after");
    UserSecret secret = new Device(ben.store()).state().secret();

    Keyring ring = new Keyring(group);
    for (Message grant : ben.records(group, ben.address())) {
      ByteReader in = new ByteReader(grant.control());
      in.hashes(in.u8());
      Draft withoutSeen =
          Drafts.withDirective(
              Draft.control(KeyGrant.TYPE, new ByteWriter().u8(0).bytes(in.rest()).toBytes()),
              grant.directive());
      for (Address author : List.of(grant.author(), xaver.address())) {
        assertThat(KeyGrant.open(group, author, withoutSeen, ben.address(), secret)).isEmpty();
      }
      KeyGrant opened =
          KeyGrant.open(group, grant.author(), Draft.of(grant), ben.address(), secret)
              .orElseThrow();
      ChatKey key = opened.keys().getFirst();
      ring.add(key, grant.author(), grant.key(), outdated.unknown(opened.seen()));
      ring.note(new Keyring.Use(key.id(group), ada.address()), outdated);
    }

    assertThat(ring.keys).hasSize(2);
    assertThat(ring.keysToShare(xaver.address(), 0, outdated, CLOCK.millis()))
        .containsOnlyKeys(ada.keyIds(group).get(1));
  }

  @Test
  void as_a_newcomer_he_gets_nothing_that_was_written_while_history_was_off_or_with_a_timer() {
    ChatClientImpl writer =
        ChatClientImpl.of(ada.client().plain(), TestStorage.withKeys(ada.store()));
    Hash group = ada.createsGroup(false, ben);
    Recipient to = new Recipient.Group(group);
    Hash hidden = await(writer.send(to, "hidden")).receipt().key();
    await(writer.setHistory(group, true));
    await(writer.edit(to, hidden, "hidden edit", Markup.NONE));
    await(
        writer.edit(
            to, await(writer.send(to, "shared")).receipt().key(), "shared edit", Markup.NONE));
    await(writer.setTimer(to, Duration.ofDays(1)));
    await(
        writer.edit(
            to, await(writer.send(to, "timed")).receipt().key(), "timed edit", Markup.NONE));

    await(writer.groups().add(group, xaver.address(), Role.MEMBER));
    xaver.post(group, new KeyRequest(64, ada.keyIds(group)).toDraft());
    ben.accepts(group).visits(group);

    assertThat(xaver.canOpen(group, ada)).containsExactly("shared", "shared edit");
    assertThat(xaver.texts(group)).containsExactly("shared");
  }

  @Test
  void as_a_newcomer_he_gets_no_edit_of_a_shared_text_that_was_made_while_history_was_off() {
    ChatClientImpl writer =
        ChatClientImpl.of(ada.client().plain(), TestStorage.withKeys(ada.store()));
    Hash group = ada.createsGroup(true, ben);
    Recipient to = new Recipient.Group(group);
    Hash shared = await(writer.send(to, "shared")).receipt().key();
    await(writer.setHistory(group, false));
    await(writer.edit(to, shared, "the door code", Markup.NONE));
    await(writer.setHistory(group, true));

    await(writer.groups().add(group, xaver.address(), Role.MEMBER));

    assertThat(xaver.canOpen(group, ada)).containsExactly("shared");
  }

  @Test
  void copying_a_message_into_a_group_of_his_own_gets_him_no_key_of_the_other() {
    Hash secret = ada.createsGroup(true, ben);
    Hash own = ada.createsGroup(true, xaver);
    ada.send(secret, "not for Xaver");

    xaver.post(own, Draft.of(ada.records(secret, null).getFirst()));
    xaver.post(own, new KeyRequest(1, ada.keyIds(secret)).toDraft());
    ada.visits(own);

    assertThat(ada.records(own, xaver.address())).isEmpty();
  }
}
