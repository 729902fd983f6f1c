package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;

import dev.parley.client.chat.ChatClientImpl;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The bot's commands, which the web client reads from its identity. Thread-safe; the methods
/// block.
final class CommandMenu {

  private static final int MAX_COMMANDS = 100;
  private static final int MAX_DESCRIPTION_CHARS = 256;

  /// The room in an identity, beside its key and its name.
  private static final int MAX_BYTES = 6_000;

  private static final Pattern NAME = Pattern.compile("\\w{1,32}");

  /// The lists of the menu by Telegram's scopes. Other scopes are for fewer people than can read an
  /// identity.
  private static final Map<String, String> LISTS =
      Map.of(
          "", "all", "default", "all", "all_private_chats", "dialogs", "all_group_chats", "groups");

  private final ChatClientImpl client;
  private final TelegramJson json;
  private final Document published;

  CommandMenu(ChatClientImpl client, Document root, TelegramJson json) {
    this.client = client;
    this.json = json;
    this.published = root.child("commands");
  }

  JsonArray get(Parameters given) {
    return listOf(given).map(published.json()::getJsonArray).orElseGet(JsonArray::new);
  }

  /// Replaces a list, or deletes it if there are no commands.
  synchronized boolean set(Parameters given) {
    List<JsonObject> commands =
        given.array("commands").stream().map(CommandMenu::commandOf).toList();
    String list = listOf(given).orElse(null);
    if (list == null) {
      return true;
    }
    JsonObject menu =
        published.json().put("username", json.username()).put(list, new JsonArray(commands));
    if (commands.isEmpty()) {
      menu.remove(list);
    }
    byte[] encoded = menu.encode().getBytes(StandardCharsets.UTF_8);
    if (commands.size() > MAX_COMMANDS || encoded.length > MAX_BYTES) {
      throw CallRefused.badRequest(
          "the menu has at most " + MAX_COMMANDS + " commands and " + MAX_BYTES + " bytes");
    }
    // Programs set the same commands at each start, which must also work while the node is down.
    if (!menu.equals(published.json())) {
      await(client.encrypted().setCommands(Bytes.of(encoded)));
      published.set(menu);
    }
    return true;
  }

  /// Returns the list that a call concerns; empty for a language, or a scope that is ignored.
  private static Optional<String> listOf(Parameters given) {
    return Optional.ofNullable(LISTS.get(given.object("scope").text("type")))
        .filter(_ -> given.text("language_code").isEmpty());
  }

  private static JsonObject commandOf(Object json) {
    Parameters command = Parameters.objectOf("a command", json);
    String name = command.required("command").replaceFirst("^/", "");
    String description = command.required("description");
    if (!NAME.matcher(name).matches()) {
      throw CallRefused.badRequest("a command has 1 to 32 letters, digits and underscores");
    } else if (description.length() > MAX_DESCRIPTION_CHARS) {
      throw CallRefused.badRequest(
          "a description has at most " + MAX_DESCRIPTION_CHARS + " characters");
    }
    return JsonObject.of("command", name, "description", description);
  }
}
