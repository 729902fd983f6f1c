package dev.parley.cli.bot;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The parameters of a call of Telegram's API. Libraries send them in the query, as a form or as
/// JSON, and any value may come as a string.
final class Parameters {

  private static final int MAX_FIELDS = 256;

  /// Limits the JSON tokens, since parsed JSON needs many times the memory of its text.
  private static final int MAX_TOKENS = 20_000;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build())
          .build();

  private static final String ATTACHED = "attach://";

  private final JsonObject values;
  private final Map<String, Body.File> files;

  private Parameters(JsonObject values, Map<String, Body.File> files) {
    this.values = values;
    this.files = files;
  }

  static Parameters of(@Nullable String query, Body body) {
    JsonObject values = new JsonObject();
    parseForm(Objects.requireNonNullElse(query, "")).forEach(values::put);
    if (body.isMultipart()) {
      MultipartForm form = body.form();
      form.fields().forEach(values::put);
      return new Parameters(values, form.files());
    } else if (body.text().stripLeading().startsWith("{")
        || body.hasType("application/json") && !body.text().isBlank()) {
      values.mergeIn(parseObject(body.text()));
    } else {
      parseForm(body.text()).forEach(values::put);
    }
    return new Parameters(values, Map.of());
  }

  /// Parses the response of an outgoing webhook, which may be a call. Any other has no parameters.
  static Parameters ofResponse(String contentType, Buffer body) {
    JsonObject values = new JsonObject();
    String type = contentType.toLowerCase(Locale.ROOT);
    if (type.startsWith("application/json") && body.toString().stripLeading().startsWith("{")) {
      values = parseObject(body.toString());
    } else if (type.startsWith("application/x-www-form-urlencoded")) {
      parseForm(body.toString()).forEach(values::put);
    } else if (type.startsWith("multipart/form-data")) {
      MultipartForm.parse(contentType, body).fields().forEach(values::put);
    }
    return new Parameters(values, Map.of());
  }

  static Map<String, String> parseForm(String form) {
    Map<String, String> fields = new HashMap<>();
    try {
      new QueryStringDecoder(
              "?" + form.replace("#", "%23"), StandardCharsets.UTF_8, true, MAX_FIELDS, true)
          .parameters()
          .forEach((name, all) -> fields.put(name, all.getFirst()));
    } catch (IllegalArgumentException _) {
      throw CallRefused.badRequest("a % in the form is not followed by two hex digits");
    }
    return fields;
  }

  /// Parses a JSON body. Accepts `null`, which Go libraries send for a call without parameters.
  static JsonObject parseObject(String json) {
    Object parsed = parse(json, "the body");
    if (parsed != null && !(parsed instanceof JsonObject)) {
      throw CallRefused.badRequest("the body is not a JSON object");
    }
    return parsed == null ? new JsonObject() : (JsonObject) parsed;
  }

  private static @Nullable Object parse(String json, String what) {
    try {
      return JacksonCodec.fromParser(JSON.createParser(json), Object.class);
    } catch (DecodeException | IOException _) {
      throw CallRefused.badRequest(what + " is not valid JSON, or has too many parts");
    }
  }

  /// Returns a parameter as text; empty if it is absent.
  String text(String name) {
    Object value = values.getValue(name);
    if (value instanceof JsonObject || value instanceof JsonArray) {
      throw CallRefused.badRequest(name + " must be a string");
    }
    return value == null ? "" : value.toString();
  }

  String required(String name) {
    if (text(name).isBlank()) {
      throw CallRefused.badRequest(name + " is empty");
    }
    return text(name);
  }

  long number(String name, long ifAbsent) {
    // Drops a fraction, since Python libraries send a timeout as "10.0".
    String text = text(name).replaceFirst("\\.\\d{1,20}$", "");
    if (!text.isEmpty() && !text.matches("-?\\d{1,18}")) {
      throw CallRefused.badRequest(name + " must be an integer");
    }
    return text.isEmpty() ? ifAbsent : Long.parseLong(text);
  }

  boolean flag(String name) {
    return text(name).equalsIgnoreCase("true") || text(name).equals("1");
  }

  /// Returns a nested object parameter; empty if it is absent.
  Parameters object(String name) {
    return objectOf(name, nested(name));
  }

  static Parameters objectOf(String name, @Nullable Object value) {
    if (value != null && !(value instanceof JsonObject)) {
      throw CallRefused.badRequest(name + " must be a JSON object");
    }
    return new Parameters(value == null ? new JsonObject() : (JsonObject) value, Map.of());
  }

  /// Returns a list parameter as strings, using `field` of elements that are objects; empty if it
  /// is absent.
  List<String> strings(String name, String field) {
    return array(name).stream()
        .map(one -> one instanceof String text ? text : objectOf(name, one).required(field))
        .toList();
  }

  /// Returns a list parameter; empty if it is absent.
  JsonArray array(String name) {
    Object value = nested(name);
    if (value != null && !(value instanceof JsonArray)) {
      throw CallRefused.badRequest(name + " must be a JSON array");
    }
    return value == null ? new JsonArray() : (JsonArray) value;
  }

  /// Returns the names of the parameters that are neither null nor false.
  List<String> names() {
    return values.fieldNames().stream()
        .filter(
            name -> values.getValue(name) != null && !Boolean.FALSE.equals(values.getValue(name)))
        .toList();
  }

  private @Nullable Object nested(String name) {
    Object value = values.getValue(name);
    if (value instanceof String json) {
      return json.isEmpty() ? null : parse(json, name);
    }
    return value;
  }

  /// The file that was sent in this field, or that the field names.
  Optional<Body.File> file(String name) {
    String value = text(name);
    return Optional.ofNullable(
        files.get(value.startsWith(ATTACHED) ? value.substring(ATTACHED.length()) : name));
  }

  /// A text with the styles of `parse_mode`.
  Text styled(String name) {
    String words = text(name);
    return switch (text("parse_mode").toLowerCase(Locale.ROOT)) {
      case "" -> Text.plain(words.strip());
      case "html" -> TelegramHtml.parse(words);
      case "markdown" -> TelegramMarkdown.parse(words, false);
      case "markdownv2" -> TelegramMarkdown.parse(words, true);
      default -> throw CallRefused.badRequest("unsupported parse_mode");
    };
  }
}
