package dev.parley.cli.chat.screen;

import static dev.parley.client.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.chat.ChatClient;
import dev.parley.client.network.Club;
import dev.parley.client.network.LinkOptions;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole program in a private network. */
@Tag("slow")
class PrivateChatWindowTest {

  @TempDir private Path directory;

  @Test
  void a_stranger_joins_finds_colleagues_and_is_told_of_a_removal() throws Exception {
    try (Club club = new Club(directory)) {
      ChatClient ada = club.person("Ada", Role.ADMIN);
      club.person("Benedikt", Role.MEMBER);
      club.person("Carla", Role.MEMBER);
      Hash group = await(ada.groups().create(ChatKind.GROUP, "Rowing")).chat();
      String link = await(ada.links().forGroup(group, LinkOptions.GROUP)).link().url();
      ChatClient mara = club.stranger();
      TestWindow window = new TestWindow(mara, directory);
      try {
        window.sees("You are not in this private network.");
        window.type("/join " + link + "\r");
        window.sees("You joined with Ada's link.");
        findsColleagues(window);
        window.type("/link\r");
        window.sees("/#join=");
        assertThat(await(mara.links().list(club.network.id()))).hasSize(1);

        await(ada.network().remove(mara.address()));
        window.sees("You are not in this private network.");
      } finally {
        window.close();
      }
    }
  }

  private static void findsColleagues(TestWindow window) throws IOException {
    window.type("/to carla\r");
    window.sees("Carla");
    window.type("\u000bbene");
    window.sees("  Benedikt");
    window.type("\r/people ada\r");
    window.sees("  Ada");
  }
}
