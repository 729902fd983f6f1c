package dev.parley.compat.demos.server.l2ps;

import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INVALID_MESSAGE;

import dev.parley.compat.demos.server.InvalidJson;
import dev.parley.compat.demos.server.Json;
import dev.parley.protocol.Bytes;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A request of a client.
///
/// @param id the request's id, JSON as it was sent. The response repeats it, since the common
///   client recognises responses by it
record Request(Json type, Json payload, Json timestamp, @Nullable Bytes id) {

  private static final int MAX_ID_BYTES = 512;
  private static final Pattern TIME = Pattern.compile("[0-9]{1,15}");

  /// Reads a message.
  ///
  /// @throws L2psError if it is not JSON
  static Request read(byte[] message) {
    try {
      Json.Members members =
          Json.parse(message).members("type", "payload", "timestamp", "requestId");
      Json id = members.get("requestId");
      boolean known = (id.isText() || id.isNumber()) && id.length() <= MAX_ID_BYTES;
      return new Request(
          members.get("type"),
          members.get("payload"),
          members.get("timestamp"),
          known ? id.raw() : null);
    } catch (InvalidJson _) {
      throw INVALID_MESSAGE.because("Invalid JSON");
    }
  }

  /// Returns the request's type; throws if the message is not a well-formed request.
  String requireType() {
    if (!type.isText() || !type.isTruthy() || !payload.isObject() && !payload.isArray()) {
      throw INVALID_MESSAGE.because("Missing or invalid type/payload");
    }
    return type.text();
  }

  L2psError unknownType() {
    return INVALID_MESSAGE.because("Unknown type: " + type.shown());
  }

  Json.Members members(String... names) {
    return payload.members(names);
  }

  /// The timestamp as JavaScript prints it.
  String timestampText() {
    if (timestamp.isText()) {
      return timestamp.text();
    } else if (timestamp.isNumber()) {
      return numberText(Double.parseDouble(timestamp.source()));
    }
    return timestamp == Json.ABSENT ? "undefined" : timestamp.source();
  }

  private static String numberText(double number) {
    boolean plain = number == Math.rint(number) && Math.abs(number) < 1e21;
    return plain ? new BigDecimal(number + 0.0).toPlainString() : Double.toString(number);
  }

  /// The timestamp in milliseconds; -1 if it is invalid.
  long timestampMs() {
    return timestamp.isNumber() ? (long) Double.parseDouble(timestamp.source()) : -1;
  }

  /// Parses a page size, from 1 to `most`.
  static int limit(Json value, int otherwise, int most) {
    if (value == Json.ABSENT || value.isNull()) {
      return otherwise;
    }
    if (!value.isNumber()) {
      throw INVALID_MESSAGE.because("limit must be a number");
    }
    return (int) Math.max(1, Math.min(Double.parseDouble(value.source()), most));
  }

  /// Parses a page's upper time limit from a number or a numeric string; 0 for none.
  static long before(Json value) {
    if (value == Json.ABSENT || value.isNull()) {
      return 0;
    }
    String digits = value.isNumber() ? value.source() : value.text();
    if (!TIME.matcher(digits).matches()) {
      throw INVALID_MESSAGE.because("before must be a time in milliseconds");
    }
    return Long.parseLong(digits);
  }
}
