package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.Decrypted;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An admin's device signs the deletes again that a purge has taken off the nodes.
@Tag("slow")
class PurgedDeletesTest {

  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private ChatClientImpl ben;
  private ChatClientImpl cem;
  private SigningKey cemsKey;
  private Recipient.Group group;

  @BeforeEach
  void start(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    ada = club.person("Ada", Role.ADMIN);
    ben = club.person("Ben", Role.MEMBER);
    cemsKey = club.network.addPerson(Role.MEMBER);
    cem = club.chat(cemsKey, PrivateNetworkUsers.storage());
    await(cem.publishKey());
    Map<Address, Role> members = Map.of(ben.address(), Role.ADMIN, cem.address(), Role.MEMBER);
    group = new Recipient.Group(await(ada.groups().create(ChatKind.GROUP, "Crew", members)).chat());
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private Hash deletedByBen(ChatClientImpl author, String text) {
    Outgoing message = Outgoing.of(text).withConcern(WriteConcern.COMMITTED);
    Hash id = await(author.send(group, message)).receipt().key();
    await(ben.delete(group, List.of(id)));
    return id;
  }

  private void purgeBen() {
    await(ada.network().removeWithData(ben.address(), await(ada.network().dataOf(ben.address()))));
    await()
        .until(() ->
            await(ada.encrypted().plain().recordPage(group, MessageFilter.latest(50)))
                .records()
                .stream()
                .noneMatch(record -> record.author().equals(ben.address())));
  }

  private List<ChatMessage> read(ChatClientImpl device) {
    return await(device.messages(group, MessageFilter.latest(20))).page().messages();
  }

  private ChatClientImpl newDevice() {
    return club.chat(cemsKey, TestStorage.withKeys(cem.storage().keys()));
  }

  private List<Content> deletesAtNode() {
    return Decrypted.latest(ada.encrypted(), group, 50).stream()
        .map(message -> message.content())
        .filter(Content.Delete.class::isInstance)
        .toList();
  }

  @Test
  void a_listening_admin_keeps_hidden_and_erased_texts_deleted_for_new_devices() throws Exception {
    deletedByBen(cem, "erased");
    read(ada);
    club.clock.advance(Duration.ofDays(8));
    read(ada);
    new ChatUsers.Events(ada);
    deletedByBen(cem, "hidden");
    read(ada);

    purgeBen();

    await()
        .untilAsserted(() ->
            assertThat(read(newDevice()))
                .map(ChatMessage::deletedBy)
                .containsExactly(ada.address(), ada.address()));
  }

  @Test
  void only_an_admin_copies_once_and_not_for_a_restored_text_or_her_own() {
    Hash insult = deletedByBen(cem, "insult");
    Hash restored = deletedByBen(cem, "restored");
    deletedByBen(ada, "own");
    read(ada);
    read(cem);
    await(ada.groups().remove(group.chat(), ben.address()));
    Content restore = new Content.Restore(List.of(restored));
    await(ada.encrypted().send(group, restore.toDraft(), WriteConcern.COMMITTED));
    purgeBen();

    for (ChatClientImpl device : List.of(cem, ada)) {
      await(device.encrypted().readKeyChanges());
      await(device.runHousekeepingIfDue());
    }
    await(ChatClientImpl.of(ada.encrypted().plain(), ada.storage()).runHousekeepingIfDue());

    assertThat(deletesAtNode()).containsExactly(new Content.Delete(List.of(insult), true));
  }
}
