package dev.parley.base;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// The percent-encoding of URLs (RFC 3986). Unlike in a form, a plus sign is not a space.
public final class PercentEncoding {

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private PercentEncoding() {}

  /// Encodes every byte but letters, digits and `-._~`.
  public static String encode(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (byte each : bytes) {
      if (each > 0 && (Character.isLetterOrDigit(each) || "-._~".indexOf(each) >= 0)) {
        text.append((char) each);
      } else {
        text.append('%').append(HEX.toHexDigits(each));
      }
    }
    return text.toString();
  }

  public static byte[] decode(String text) {
    byte[] source = text.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int i = 0; i < source.length; i++) {
      if (source[i] != '%') {
        bytes.write(source[i]);
      } else if (i + 2 < source.length
          && HexFormat.isHexDigit(source[i + 1])
          && HexFormat.isHexDigit(source[i + 2])) {
        bytes.write(HexFormat.fromHexDigit(source[++i]) << 4 | HexFormat.fromHexDigit(source[++i]));
      } else {
        throw new MalformedException("two hex digits must follow a '%'");
      }
    }
    return bytes.toByteArray();
  }
}
