package dev.parley.compat.demos.server.signaling;

import static dev.parley.compat.demos.server.signaling.ErrorType.INVALID_MESSAGE;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.compat.demos.server.Json;

/// Checks client ids.
final class ClientNames {

  /// The longest id of a recipient, as in the original server's database.
  private static final int MAX_TARGET_BYTES = 1_024;

  /// The maximum size of a JSON-escaped character.
  private static final int ESCAPED = 6;

  private ClientNames() {}

  /// Whether a JSON value is a non-empty string of at most `maxBytes` bytes in UTF-8.
  static boolean isOne(Json name, int maxBytes) {
    if (!name.isText() || !name.isTruthy() || name.length() > ESCAPED * maxBytes + 2) {
      return false;
    }
    try {
      String text = name.text();
      return text.indexOf('\0') < 0 && Utf8.encode(text, "name").length <= maxBytes;
    } catch (MalformedException _) {
      return false;
    }
  }

  /// Validates and returns the peer id that a request targets.
  static String target(Json id, String missing) {
    if (!id.isTruthy()) {
      throw INVALID_MESSAGE.because(missing);
    }
    if (!isOne(id, MAX_TARGET_BYTES)) {
      throw INVALID_MESSAGE.because(
          "Target ID must be a storable string of at most " + MAX_TARGET_BYTES + " bytes");
    }
    return id.text();
  }
}
