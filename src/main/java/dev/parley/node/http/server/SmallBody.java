package dev.parley.node.http.server;

import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.codec.JsonReader;

/// Reads request bodies that have at most one field.
public final class SmallBody {

  /// The maximum field length, enough for any peer address or push endpoint.
  private static final int MAX_TEXT = 1_024;

  private SmallBody() {}

  /// Requires the body to be an empty object.
  public static void empty(HttpCall call) {
    try (JsonReader in = JsonReader.open(call.body(), HttpError::invalid)) {
      if (in.nextField() != null) {
        throw in.unknown();
      }
    }
  }

  /// Reads a body that has exactly one string field.
  public static String text(HttpCall call, String field) {
    String value = null;
    try (JsonReader in = JsonReader.open(call.body(), HttpError::invalid)) {
      for (String name = in.nextField(); name != null; name = in.nextField()) {
        if (!name.equals(field)) {
          throw in.unknown();
        }
        value = in.string();
        if (value.length() > MAX_TEXT) {
          throw in.invalid("must have at most " + MAX_TEXT + " characters");
        }
      }
      return in.required(value, field);
    }
  }
}
