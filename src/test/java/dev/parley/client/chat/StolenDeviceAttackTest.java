package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.Parents;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NewKey;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.NetworkSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A thief has Dora's key, and tries to keep what it gives.
@Tag("slow")
class StolenDeviceAttackTest {

  @TempDir private Path directory;
  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private ChatClientImpl ben;
  private ChatClientImpl dora;
  private SigningKey doraKey;

  private final SigningKey nextKey = SigningKey.random();
  private ChatClientImpl next;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory.resolve("nodes"));
    ada = club.person("Ada", Role.ADMIN);
    ben = club.person("Ben", Role.MEMBER);
    doraKey = club.network.addPerson(Role.MEMBER);
    dora = club.chat(doraKey, PrivateNetworkUsers.storage());
    await(dora.encrypted().setName("Dora"));
    next = club.chat(nextKey, PrivateNetworkUsers.storage());
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private void lockOut() {
    club.succeed(dora, nextKey);
    await(next.publishKey());
  }

  private static Recipient peer(ChatClientImpl user) {
    return new Recipient.Peer(user.address());
  }

  private static Hash group(ChatClientImpl admin, String title, ChatClientImpl... members) {
    Map<Address, Role> roles = new HashMap<>();
    Stream.of(members).forEach(member -> roles.put(member.address(), Role.MEMBER));
    return await(admin.groups().create(ChatKind.GROUP, title, roles)).chat();
  }

  private static List<String> texts(ChatClientImpl reader, Recipient chat) {
    return await(reader.messages(chat, MessageFilter.latest(20))).page().messages().stream()
        .map(ChatMessage::text)
        .toList();
  }

  private static List<NewKey> newKeys(ChatClientImpl user) {
    await(user.encrypted().readKeyChanges());
    return await(user.keyChanges().list());
  }

  private ChatClientImpl changeKey(ChatClientImpl user) {
    SigningKey key = SigningKey.random();
    club.succeed(user, key);
    return club.chat(key, PrivateNetworkUsers.storage());
  }

  private ChatClientImpl invite(ChatClientImpl inviter) {
    ChatClientImpl helper = club.stranger();
    await(helper.links().join(await(inviter.links().forPerson(LinkOptions.PERSON)).link()));
    return helper;
  }

  @Test
  void a_thief_who_is_first_and_has_helpers_is_undone_by_an_admin() {
    Hash rowing = group(ben, "Rowing", dora);
    await(ada.network().add(dora.address(), Role.ADMIN));
    ChatClientImpl stolen = club.chat(doraKey, PrivateNetworkUsers.storage());
    ChatClientImpl helper = changeKey(invite(stolen));
    ChatClientImpl thief = changeKey(stolen);
    ChatClientImpl secondHelper = invite(thief);
    assertThatThrownBy(this::lockOut).hasMessageContaining("not_invited");
    NewKey claimed =
        newKeys(ben).stream()
            .filter(one -> one.old().equals(dora.address()))
            .findAny()
            .orElseThrow();
    assertThat(claimed).isEqualTo(new NewKey(dora.address(), thief.address(), null));

    JoinLink revoked = await(ada.network().replace(dora.address())).link();
    assertThat(await(ada.network().invitedBy(dora.address())))
        .containsExactlyInAnyOrder(helper.address(), secondHelper.address());
    await(ada.network().removeInvitees(dora.address()));
    assertThatThrownBy(() -> await(next.joinAsSuccessor(revoked)))
        .hasMessageContaining("turned off");
    await(next.joinAsSuccessor(await(ada.network().replace(dora.address())).link()));

    assertThat(club.people())
        .containsExactlyInAnyOrder(ada.address(), ben.address(), next.address());
    NewKey confirmed = new NewKey(dora.address(), next.address(), ada.address());
    assertThat(newKeys(ben)).containsExactly(confirmed);
    assertThatThrownBy(() -> await(ben.keyChanges().replaceInGroup(rowing, claimed)))
        .hasMessageContaining("is not the new key");
    await(ben.keyChanges().replaceInGroup(rowing, confirmed));
    assertThat(await(next.group(rowing)).members()).containsOnlyKeys(ben.address(), next.address());
  }

  @Test
  void a_group_does_not_list_the_key_of_a_lock_out_whose_owner_has_returned_with_another() {
    Hash rowing = group(ben, "Rowing");
    await(ben.groups().add(rowing, dora.address(), Role.ADMIN));
    club.lockOut(dora, SigningKey.random());

    await(next.joinAsSuccessor(await(ada.network().replace(dora.address())).link()));
    club.clock.advance(Duration.ofMinutes(2));

    assertThat(await(ben.group(rowing)).members()).containsOnlyKeys(ben.address());
    assertThat(await(ben.encrypted().members(rowing)).members()).hasSize(1);
  }

  @Test
  void a_group_does_not_list_a_replaced_key_beside_its_successor() {
    Hash rowing = group(ben, "Rowing", dora);
    await(next.joinAsSuccessor(await(ada.network().replace(dora.address())).link()));

    await(ben.groups().add(rowing, next.address(), Role.MEMBER));
    club.clock.advance(Duration.ofMinutes(2));

    assertThat(await(ben.group(rowing)).members()).containsOnlyKeys(ben.address(), next.address());
  }

  @Test
  void a_key_that_is_out_gets_no_new_key_though_its_group_lists_it() {
    Recipient rowing = new Recipient.Group(group(ben, "Rowing", dora, ada));
    await(ben.send(rowing, "before"));
    await(ada.network().replace(dora.address()));
    club.clock.advance(Duration.ofMinutes(2));

    assertThat(await(ben.send(rowing, "after")).excluded()).isEmpty();

    // As if a node had let the thief fetch it.
    await(ada.network().add(dora.address(), Role.MEMBER));
    assertThat(await(dora.messages(rowing, MessageFilter.latest(2))).page().messages())
        .extracting(ChatMessage::text)
        .containsExactly("", "before");
  }

  @Test
  void a_new_key_escapes_neither_a_block_nor_a_removal() {
    await(ben.block(dora.address()));
    lockOut();
    await(next.send(peer(ben), "it is me again"));
    await(ben.encrypted().readKeyChanges());

    assertThat(await(ben.conversations(InboxFilter.ALL, 10, null)).page().conversations())
        .isEmpty();
    await(ada.network().remove(dora.address()));
    assertThat(club.people()).containsExactlyInAnyOrder(ada.address(), ben.address());
  }

  @Test
  void a_block_applies_to_all_keys_of_a_person_and_ends_for_all_of_them() {
    Recipient rowing = new Recipient.Group(group(ben, "Rowing", dora));
    await(dora.send(rowing, "an insult"));
    lockOut();
    await(ben.encrypted().readKeyChanges());

    await(ben.block(next.address()));
    assertThat(texts(ben, rowing)).isEmpty();

    await(ben.unblock(dora.address()));
    assertThat(texts(ben, rowing)).containsExactly("an insult");
    assertThat(await(ben.blocked())).isEmpty();
  }

  @Test
  void a_listed_group_hides_the_texts_of_a_key_only_while_the_roster_has_never_admitted_it()
      throws InterruptedException {
    Hash listed = await(ben.network().createListed(ChatKind.GROUP, "Doors", true, false)).chat();
    Recipient doors = new Recipient.Group(listed);
    String cursor = new ChatUsers.Events(ben).ready.cursor();
    ChatClientImpl helper = club.stranger();
    await(helper.links().join(await(ada.links().forNetwork(LinkOptions.PERSON)).link()));
    await(helper.publishKey());
    await(helper.network().joinListed(listed));
    await(helper.send(doors, "hello"));
    Recipient closed = new Recipient.Group(group(helper, "Rowing", ben));
    await(helper.send(closed, "in private"));
    assertThat(texts(ben, doors)).containsExactly("hello");

    Link link = await(ada.links().list(club.network.id())).getFirst();
    Change undo = Change.remove(link.address(), Role.INVITATION);
    await(
        ada.groups()
            .sender()
            .send(link.chat(), undo, new Parents.Exactly(ChatKind.NETWORK, List.of(link.add()))));
    await(ben.encrypted().readKeyChanges());
    assertThat(texts(ben, doors)).isEmpty();
    assertThat(texts(ben, closed)).containsExactly("in private");
    ChatUsers.Events events = new ChatUsers.Events(ben, cursor);
    assertThat(events.nextMessage().text()).isEqualTo("in private");

    await(ada.network().add(helper.address(), Role.MEMBER));
    assertThat(events.nextMessage().text()).isEqualTo("hello");
    assertThat(texts(ben, doors)).containsExactly("hello");
  }

  @Test
  void a_node_that_makes_up_another_roster_is_not_believed() {
    ChatStorageImpl device = PrivateNetworkUsers.storage();
    SigningKey carla = club.network.addPerson(Role.MEMBER);

    await(
        EncryptedClient.of(club.at(club.network.first(), carla), device.keys(), device.groups())
            .readKeyChanges());
    try (PrivateNetworkUsers fake = new PrivateNetworkUsers(directory.resolve("fake"))) {
      NetworkClient forger = NetworkClient.of(fake.root());
      await(forger.add(carla.address(), Role.MEMBER));
      await(forger.add(dora.address(), Role.MEMBER));
      fake.joinAsSuccessor(await(forger.replace(dora.address())).link());

      EncryptedClient misled =
          EncryptedClient.of(fake.at(fake.network.first(), carla), device.keys(), device.groups());

      assertThat(await(misled.keyChanges()).isOut(dora.address())).isFalse();
      assertThat(await(misled.keyChanges()).all()).isEmpty();
      assertThatThrownBy(() -> await(misled.readKeyChanges()))
          .hasMessageContaining("not of the network");
    }
  }

  @Test
  void a_node_that_denies_the_network_does_not_undo_a_verified_removal() {
    ChatStorageImpl device = PrivateNetworkUsers.storage();
    SigningKey carla = club.network.addPerson(Role.MEMBER);
    await(ada.network().remove(dora.address()));
    await(
        EncryptedClient.of(club.at(club.network.first(), carla), device.keys(), device.groups())
            .readKeyChanges());

    try (PrivateNetworkUsers fake = new PrivateNetworkUsers(directory.resolve("fake"))) {
      await(NetworkClient.of(fake.root()).add(carla.address(), Role.MEMBER));
      EncryptedClient misled =
          EncryptedClient.of(fake.at(fake.network.first(), carla), device.keys(), device.groups());

      assertThat(await(misled.keyChanges()).isOut(dora.address())).isTrue();
    }
  }

  @Test
  void a_thief_who_has_used_up_the_quota_does_not_stop_the_lock_out() {

    await(ada.network().configure(new NetworkSettings(365, 30, 1, 0)));
    for (int size : new int[] {4_000, 1}) {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 1_000; i++) {
                  await(dora.send(peer(ben), "x".repeat(size) + i));
                }
              })
          .hasMessageContaining("used up your storage");
    }

    club.succeed(dora, nextKey);

    assertThat(club.people()).contains(next.address()).doesNotContain(dora.address());
  }
}
