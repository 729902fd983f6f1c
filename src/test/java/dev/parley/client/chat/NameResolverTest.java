package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.protocol.Role;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NameResolverTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;

  private final User ada = chatters.user();
  private final User zoe = named("Zoë");
  private final Recipient crew = ada.createsGroup(zoe);

  @BeforeAll
  static void start() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stop() {
    chatters.close();
  }

  private static User named(String name) {
    User user = chatters.user();
    await(user.chat.setName(name));
    return user;
  }

  private Recipient find(String name) {
    return await(ada.chat.findChat(name));
  }

  @Test
  void a_whole_name_or_title_is_found_in_any_case() {
    assertThat(find("zoë")).isEqualTo(zoe.dialog);
    assertThat(find("CREW")).isEqualTo(crew);
    assertThatThrownBy(() -> find("Cre")).hasMessageContaining("found no person or group");
    assertThatThrownBy(() -> new NameResolver(ada.chat).user("Crew"))
        .hasMessageContaining("found no person");
  }

  @Test
  void a_member_who_takes_a_similar_name_gets_nothing() {
    User mallory = named("Mallory");
    await(ada.chat.groups().add(crew.chat(ada.address), mallory.address, Role.MEMBER));
    assertThat(find("Mallory")).isEqualTo(mallory.dialog);

    for (String name : List.of("Zoe", "Crew")) {
      await(mallory.chat.setName(name));
      assertThatThrownBy(() -> find(name))
          .hasMessageContainingAll("ambiguous", mallory.address.toString());
    }
    await(mallory.chat.setName(zoe.address.toString()));
    assertThat(find(zoe.address.toString())).isEqualTo(zoe.dialog);
  }

  @Test
  void a_stranger_can_neither_take_a_name_nor_make_one_ambiguous() {
    User stranger = named("Ben");
    stranger.says(ada.dialog, "it is me");
    stranger.createsGroup(ada);

    assertThatThrownBy(() -> find("Ben")).hasMessageContaining("found no");
    assertThat(find("Crew")).isEqualTo(crew);
  }

  @Test
  void known_names_are_found_offline() {
    find("Zoë");

    ChatClient offline =
        ChatClient.create(
            chatters.vertx,
            ClientOptions.of(URI.create("http://127.0.0.1:1"), ada.key),
            ada.storage);

    assertThat(await(offline.findChat("Zoë"))).isEqualTo(zoe.dialog);
    assertThat(await(offline.findChat("Crew"))).isEqualTo(crew);
  }

  @Test
  void the_labels_that_the_client_displays_cannot_be_taken() {
    User bot = named("Weather");
    await(bot.chat.markAsBot());
    ada.says(bot.dialog, "rain?");
    assertThat(find("Weather (bot)")).isEqualTo(bot.dialog);

    await(zoe.chat.setName("Weather (bot)"));
    assertThatThrownBy(() -> find("Weather (bot)")).hasMessageContaining("ambiguous");
    await(zoe.chat.setName("Note to self"));
    assertThat(find("Note to self")).isEqualTo(ada.dialog);
  }
}
