package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `parley network remove` for people who have more than one key.
@Tag("slow")
class NetworkRemoveTest {
  private PrivateNetworkUsers club;

  @BeforeEach
  void start(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private List<String> remove(Address person) {
    String key = club.network.data("first").resolve("root.key").toString();
    String node = TestNetwork.url(club.network.first()).toString();
    Result result =
        new InProcessCli()
            .run("network", "remove", person.toString(), "--root-key", key, "--node", node);
    assertThat(result.code()).as(result.err()).isZero();
    return result.out().lines().toList();
  }

  @Test
  void an_admin_who_keeps_a_successor_in_reserve_is_removed_under_both_keys() {
    ChatClientImpl ben = club.person("Ben", Role.ADMIN);
    SigningKey next = SigningKey.random();
    club.replace(ben.encrypted().plain(), ben.address(), next);

    assertThat(remove(ben.address()))
        .containsExactly("removed " + ben.address(), "removed " + next.address());
    assertThat(club.people()).isEmpty();
  }

  @Test
  void the_removal_of_a_lost_key_revokes_the_link_that_replaces_it() {
    Address ben = club.network.addPerson(Role.MEMBER).address();
    JoinLink link = await(NetworkClient.of(club.root()).replace(ben)).link();

    assertThat(remove(ben)).containsExactly("revoked " + link.key().address());
    assertThatThrownBy(() -> club.joinAsSuccessor(link)).hasMessageContaining("turned off");
  }
}
