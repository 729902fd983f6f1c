package dev.parley.client.network;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.TestStorage;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UnappliedRosterOpTest {

  @Test
  void a_device_sends_nothing_until_it_has_applied_a_removal_from_the_network(
      @TempDir Path directory) {
    try (PrivateNetworkUsers club = new PrivateNetworkUsers(directory)) {
      ChatClientImpl ada = club.person("Ada", Role.ADMIN);
      ChatClientImpl eve = club.person("Eve", Role.MEMBER);
      ChatStorageImpl storage = PrivateNetworkUsers.storage();
      ChatClientImpl ben = club.chat(club.network.addPerson(Role.MEMBER), storage);
      await(ben.encrypted().keys().check());
      Hash group =
          await(ben.groups().create(ChatKind.GROUP, "Crew", Map.of(eve.address(), Role.MEMBER)))
              .chat();
      Recipient crew = new Recipient.Group(group);
      await(ben.send(crew, "hello"));
      TestStorage.failToStoreOps(storage, await(ada.network().get()).id());

      await(ada.network().remove(eve.address()));

      assertThat(failure(ben.send(crew, "secret"))).hasMessageContaining("cannot apply a change");
      TestStorage.repair(storage);
      await(ben.send(crew, "secret"));
    }
  }
}
