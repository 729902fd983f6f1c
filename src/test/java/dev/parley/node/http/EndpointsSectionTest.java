package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.site.EndpointsSection;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class EndpointsSectionTest {

  private static final Pattern ROW = Pattern.compile("^\\| `(.+?)`", Pattern.MULTILINE);

  private final String markdown = new EndpointsSection().markdown();

  @Test
  void the_core_api_is_listed_first() {
    String first = markdown.split("\n## ")[0];

    assertThat(first).startsWith("## The core API\n");
    assertThat(requests(first))
        .containsExactlyInAnyOrder(
            "POST /dialogs/{peer}/messages",
            "GET /dialogs/{peer}/messages",
            "POST /dialogs/{peer}/control",
            "POST /dialogs/{peer}/messages/read",
            "POST /groups/{chat_id}/messages",
            "GET /groups/{chat_id}/messages",
            "POST /groups/{chat_id}/control",
            "POST /groups/{chat_id}/messages/read",
            "POST /groups/{chat_id}/ops",
            "DELETE /groups/{chat_id}/membership",
            "GET /groups/{chat_id}/members",
            "GET /conversations",
            "PUT /identity",
            "GET /identity/{address}");
  }

  @Test
  void every_operation_is_listed_once() throws IOException {
    assertThat(requests(markdown)).doesNotHaveDuplicates().hasSameSizeAs(operations());
  }

  @Test
  void the_description_of_an_operation_says_whether_it_is_in_the_core() throws IOException {
    assertThat(operations())
        .allMatch(operation ->
            operation.getBoolean("x-p2p-mes", false)
                == operation.getString("description", "").startsWith("**Core API.**"));
  }

  private static List<String> requests(String markdown) {
    return ROW.matcher(markdown).results().map(row -> row.group(1)).toList();
  }

  private static List<JsonObject> operations() throws IOException {
    return new JsonObject(Files.readString(Path.of("src/main/resources/openapi.json")))
        .getJsonObject("paths").stream()
            .flatMap(path -> ((JsonObject) path.getValue()).stream())
            .filter(method -> !method.getKey().equals("parameters"))
            .map(method -> (JsonObject) method.getValue())
            .toList();
  }
}
