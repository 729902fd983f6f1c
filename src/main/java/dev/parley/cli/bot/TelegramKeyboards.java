package dev.parley.cli.bot;

import dev.parley.client.content.Keyboard;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Converts between Telegram's `reply_markup` and a [Keyboard].
final class TelegramKeyboards {

  /// The members of a button that are supported, or only concern its presentation.
  private static final Set<String> INLINE_MEMBERS =
      Set.of("text", "callback_data", "url", "style", "icon_custom_emoji_id");

  private static final Set<String> REPLY_MEMBERS = Set.of("text", "style", "icon_custom_emoji_id");

  private TelegramKeyboards() {}

  /// Parses a `reply_markup`; null if it shows no buttons and removes none, as ForceReply.
  static @Nullable Keyboard parse(Parameters markup) {
    if (markup.flag("remove_keyboard")) {
      return ReplyKeyboards.REMOVAL;
    }
    List<List<Keyboard.Button>> reply = rowsOf(markup.array("keyboard"), REPLY_MEMBERS);
    if (!reply.isEmpty()) {
      return new Keyboard(
          markup.flag("one_time_keyboard") ? Keyboard.Kind.ONE_TIME_REPLY : Keyboard.Kind.REPLY,
          reply);
    }
    List<List<Keyboard.Button>> inline = rowsOf(markup.array("inline_keyboard"), INLINE_MEMBERS);
    return inline.isEmpty() ? null : new Keyboard(Keyboard.Kind.INLINE, inline);
  }

  /// Skips empty rows, which the builders of libraries leave.
  private static List<List<Keyboard.Button>> rowsOf(JsonArray rows, Set<String> members) {
    List<List<Keyboard.Button>> parsed = new ArrayList<>();
    for (Object row : rows) {
      if (!(row instanceof JsonArray buttons)) {
        throw CallRefused.badRequest("a row of a keyboard must be a JSON array");
      } else if (!buttons.isEmpty()) {
        parsed.add(buttons.stream().map(button -> buttonOf(button, members)).toList());
      }
    }
    return parsed;
  }

  private static Keyboard.Button buttonOf(Object json, Set<String> members) {
    if (json instanceof String label) {
      return new Keyboard.Button(label, null, null);
    }
    Parameters button = Parameters.objectOf("a button", json);
    for (String member : button.names()) {
      if (!members.contains(member)) {
        throw CallRefused.badRequest("unsupported button type " + member + ". " + Gateway.GUIDE);
      }
    }
    return new Keyboard.Button(
        button.text("text"), orNull(button.text("callback_data")), orNull(button.text("url")));
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  /// Adds an inline keyboard to a Message object. Telegram omits a reply keyboard there.
  static JsonObject addTo(JsonObject message, @Nullable Keyboard keyboard) {
    if (keyboard == null || keyboard.kind() != Keyboard.Kind.INLINE) {
      return message;
    }
    JsonArray rows = new JsonArray();
    keyboard
        .rows()
        .forEach(
            row -> rows.add(new JsonArray(row.stream().map(TelegramKeyboards::jsonOf).toList())));
    return message.put("reply_markup", JsonObject.of("inline_keyboard", rows));
  }

  private static JsonObject jsonOf(Keyboard.Button button) {
    return button.url() == null
        ? JsonObject.of("text", button.label(), "callback_data", button.data())
        : JsonObject.of("text", button.label(), "url", button.url());
  }
}
