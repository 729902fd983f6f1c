package dev.parley.compat.demos.server.signaling;

import dev.parley.compat.demos.server.Json;
import org.jspecify.annotations.Nullable;

/// Reads public keys, which clients send as JSON arrays of numbers.
final class KeyBytes {

  private static final int MOST = 4_096;

  /// The maximum size of a key as JSON. The common Demos client's key has about 4 700 bytes.
  private static final int MAX_JSON = 32 * 1024;

  private KeyBytes() {}

  /// Decodes a key.
  ///
  /// @return null if the array is empty, too long, or has anything but integers from 0 to 255
  static byte @Nullable [] of(Json array) {
    if (!array.isArray() || array.length() > MAX_JSON) {
      return null;
    }
    String inside = array.source();
    String[] numbers = inside.substring(1, inside.length() - 1).split(",", -1);
    if (numbers.length > MOST) {
      return null;
    }
    byte[] bytes = new byte[numbers.length];
    for (int i = 0; i < numbers.length; i++) {
      String number = numbers[i].strip();
      if (number.isEmpty()
          || number.length() > 3
          || !number.chars().allMatch(digit -> digit >= '0' && digit <= '9')
          || Integer.parseInt(number) > 255) {
        return null;
      }
      bytes[i] = (byte) Integer.parseInt(number);
    }
    return bytes;
  }
}
