package dev.parley.compat.demos.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses a server's JSON frames, with limits on their size and nesting.
final class DemosFrameReader {

  /// The token limit per frame, which bounds its parsed size and fits a list of 100 000 peers.
  private static final int MAX_TOKENS = 110_000;

  private static final int MAX_DEPTH = 32;
  private static final JsonFactory JSON = new JsonFactory();

  private DemosFrameReader() {}

  /// Parses a frame; empty if it isn't a JSON object or is too large.
  static Optional<JsonObject> parse(String frame) {
    try {
      return isWithinLimits(frame) ? Optional.of(new JsonObject(frame)) : Optional.empty();
    } catch (IOException | DecodeException _) {
      return Optional.empty();
    }
  }

  /// Counts tokens before parsing, since one byte of JSON can take forty bytes as objects.
  private static boolean isWithinLimits(String frame) throws IOException {
    try (JsonParser parser = JSON.createParser(frame)) {
      int tokens = 0;
      int depth = 0;
      for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
        depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
        if (++tokens > MAX_TOKENS || depth > MAX_DEPTH) {
          return false;
        }
      }
      return true;
    }
  }

  static String type(JsonObject frame) {
    return text(frame, "type");
  }

  static boolean isError(JsonObject frame) {
    return type(frame).equals("error");
  }

  /// Returns a frame's payload, or an empty object.
  static JsonObject payload(JsonObject frame) {
    return object(frame, "payload");
  }

  static JsonObject object(JsonObject json, String name) {
    return json.getValue(name) instanceof JsonObject value ? value : new JsonObject();
  }

  /// Reads a string field; empty if it is absent.
  static String text(JsonObject json, String name) {
    return json.getValue(name) instanceof String value ? value : "";
  }

  /// Reads an integer field, which some servers send as a string.
  static Optional<Long> number(JsonObject json, String name) {
    Object value = json.getValue(name);
    if (value instanceof String text && text.matches("\\d{1,18}")) {
      return Optional.of(Long.valueOf(text));
    }
    return value instanceof Number number ? Optional.of(number.longValue()) : Optional.empty();
  }

  /// Reads the strings of an array field, and skips other elements.
  static List<String> texts(JsonObject json, String name) {
    List<String> texts = new ArrayList<>();
    for (Object value : list(json, name)) {
      if (value instanceof String text) {
        texts.add(text);
      }
    }
    return texts;
  }

  static List<JsonObject> objects(JsonObject json, String name) {
    List<JsonObject> objects = new ArrayList<>();
    for (Object value : list(json, name)) {
      if (value instanceof JsonObject object) {
        objects.add(object);
      }
    }
    return objects;
  }

  private static JsonArray list(JsonObject json, String name) {
    return json.getValue(name) instanceof JsonArray value ? value : new JsonArray();
  }

  /// Reads a list of numbers as bytes; empty if it is invalid.
  static Optional<byte[]> bytes(JsonObject json, String name, int length) {
    JsonArray values = list(json, name);
    if (values.size() != length) {
      return Optional.empty();
    }
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      if (!(values.getValue(i) instanceof Integer value) || value < 0 || value > 255) {
        return Optional.empty();
      }
      bytes[i] = value.byteValue();
    }
    return Optional.of(bytes);
  }
}
