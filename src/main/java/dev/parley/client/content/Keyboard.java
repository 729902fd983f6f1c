package dev.parley.client.content;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The buttons that a bot offers with a text. They are part of its [Markup], so an edit replaces
/// them, and a forwarded copy has none.
///
/// @param rows none in a reply keyboard that removes the previous one
public record Keyboard(Kind kind, List<List<Button>> rows) {

  public static final int MAX_BYTES = 16 * 1024;
  public static final int MAX_BUTTONS = 100;
  public static final int MAX_ROW_BUTTONS = 12;
  public static final int MAX_LABEL_BYTES = 256;
  public static final int MAX_DATA_BYTES = 64;
  public static final int MAX_URL_BYTES = 2_048;

  private static final Pattern WEB_URL = Pattern.compile("(?i)https?://[^\\s/]\\S*");

  /// The kinds in the order of their numbers in the protocol.
  public enum Kind {
    /// Callback and URL buttons below the text.
    INLINE,
    /// Buttons above the composer, each of which sends its label.
    REPLY,
    /// A reply keyboard that is hidden once the user has written.
    ONE_TIME_REPLY
  }

  /// A button. An inline one has either callback data or a URL, and a reply button has neither.
  public record Button(String label, @Nullable String data, @Nullable String url) {

    public Button {
      requireLength("label", label, MAX_LABEL_BYTES);
      if (data != null) {
        requireLength("callback data", data, MAX_DATA_BYTES);
      }
      if (url != null) {
        requireLength("URL", url, MAX_URL_BYTES);
        require(
            WEB_URL.matcher(url).matches(), "a button's URL must begin with https:// or http://");
      }
    }

    private static void requireLength(String field, String value, int limit) {
      require(
          !value.isEmpty() && Utf8.encode(value, field).length <= limit,
          "a button's " + field + " must have 1 to " + limit + " bytes");
    }
  }

  public Keyboard {
    rows = rows.stream().map(List::copyOf).toList();
    require(
        rows.stream().mapToInt(List::size).sum() <= MAX_BUTTONS,
        "a keyboard has at most " + MAX_BUTTONS + " buttons");
    for (List<Button> row : rows) {
      require(
          !row.isEmpty() && row.size() <= MAX_ROW_BUTTONS,
          "a row has 1 to " + MAX_ROW_BUTTONS + " buttons");
      for (Button button : row) {
        if (kind == Kind.INLINE) {
          require(
              (button.data == null) != (button.url == null),
              "an inline button needs either callback data or a URL");
        } else {
          require(button.data == null && button.url == null, "a reply button has only a label");
        }
      }
    }
    require(jsonOf(rows).length <= MAX_BYTES, "a keyboard has at most " + MAX_BYTES + " bytes");
  }

  private static void require(boolean condition, String rule) {
    if (!condition) {
      throw new MalformedException(rule);
    }
  }

  /// Returns the keyboard of a text or an edit, which is not part of the stable API.
  public static @Nullable Keyboard in(Markup markup) {
    return markup.keyboard();
  }

  /// Returns a copy of a markup with another keyboard, or without one.
  public static Markup set(Markup markup, @Nullable Keyboard keyboard) {
    return markup.withKeyboard(keyboard);
  }

  /// Returns the data of the callback buttons.
  public List<String> callbackData() {
    return rows.stream().flatMap(List::stream).flatMap(one -> Stream.ofNullable(one.data)).toList();
  }

  public Bytes encode() {
    byte[] json = jsonOf(rows);
    return Bytes.of(
        ByteBuffer.allocate(1 + json.length).put((byte) kind.ordinal()).put(json).array());
  }

  private static byte[] jsonOf(List<List<Button>> rows) {
    JsonArray json = new JsonArray();
    for (List<Button> row : rows) {
      json.add(new JsonArray(row.stream().map(Keyboard::jsonOf).toList()));
    }
    return json.encode().getBytes(StandardCharsets.UTF_8);
  }

  private static JsonObject jsonOf(Button button) {
    JsonObject json = JsonObject.of("label", button.label);
    if (button.data != null) {
      json.put("data", button.data);
    }
    return button.url == null ? json : json.put("url", button.url);
  }

  /// Parses a keyboard; empty if it is malformed, or of an unknown kind.
  static Optional<Keyboard> parse(byte[] encoded) {
    int kind = encoded.length == 0 ? -1 : encoded[0];
    if (kind < 0 || kind >= Kind.values().length || encoded.length > 1 + MAX_BYTES) {
      return Optional.empty();
    }
    try {
      Object json = Json.decodeValue(Utf8.decode(encoded, 1, encoded.length - 1, "keyboard"));
      return Optional.of(
          new Keyboard(Kind.values()[kind], listOf(json, row -> listOf(row, Keyboard::buttonOf))));
    } catch (DecodeException | MalformedException | ClassCastException _) {
      return Optional.empty();
    }
  }

  private static <T> List<T> listOf(@Nullable Object json, Function<Object, T> element) {
    if (!(json instanceof JsonArray array)) {
      throw new MalformedException("must be a list");
    }
    return array.stream().map(element).toList();
  }

  private static Button buttonOf(@Nullable Object json) {
    if (!(json instanceof JsonObject button && button.getValue("label") instanceof String label)) {
      throw new MalformedException("a button needs a label");
    }
    return new Button(label, (String) button.getValue("data"), (String) button.getValue("url"));
  }
}
