package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.Chatters.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What others write can't become markup in an exported page. */
class ExportInjectionAttackTest {

  @Test
  void names_titles_and_texts_are_escaped(@TempDir Path directory) throws IOException {
    String evil = "</title><img src=x onerror=\"a()\">";
    try (Chatters all = new Chatters(directory)) {
      User ada = all.user();
      User eve = all.user();
      await(eve.chat.encrypted().setName("<img src=y>"));
      Recipient group =
          new Recipient.Group(
              await(
                      eve.chat
                          .groups()
                          .create(ChatKind.GROUP, evil, Map.of(ada.address, Role.MEMBER)))
                  .chat());
      eve.sends(
          group,
          Content.Text.of("**a" + evil + "b**\n```\n" + evil + "\n```")
              .withMarkup(new Markup(true, List.of())));
      ada.says(group, "%s &amp;");

      await(ada.chat.fetchAll(progress -> {}));
      StringWriter page = new StringWriter();

      ChatExport.of(ada.storage, ada.address, group).writePage(page, ZoneOffset.UTC);

      assertThat(page.toString())
          .doesNotContain("<img")
          .contains(
              "<title>&lt;/title&gt;",
              "&lt;img src=y&gt;</bdi>",
              "<strong>a&lt;",
              "%s &amp;amp;",
              "default-src 'none'");
    }
  }
}
