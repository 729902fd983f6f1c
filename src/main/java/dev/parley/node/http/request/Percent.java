package dev.parley.node.http.request;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;

/// Decodes percent-encoded text. Rejects invalid escapes.
public final class Percent {

  private Percent() {}

  /// @param plusIsSpace whether a plus is a space, as in a query
  public static String decode(String text, boolean plusIsSpace, String what) {
    if (text.indexOf('%') < 0 && (!plusIsSpace || text.indexOf('+') < 0)) {
      return text;
    }
    byte[] decoded = new byte[text.length()];
    int size = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '%') {
        decoded[size++] = (byte) (digit(text, i + 1, what) << 4 | digit(text, i + 2, what));
        i += 2;
      } else if (c > 0x7e) {
        throw invalid(what);
      } else {
        decoded[size++] = (byte) (c == '+' && plusIsSpace ? ' ' : c);
      }
    }
    try {
      return Utf8.decode(decoded, 0, size, what);
    } catch (MalformedException notUtf8) {
      throw invalid(what);
    }
  }

  private static int digit(String text, int index, String what) {
    char c = index < text.length() ? text.charAt(index) : 0;
    int digit = c > 'f' ? -1 : Character.digit(c, 16);
    if (digit < 0) {
      throw invalid(what);
    }
    return digit;
  }

  private static HttpError invalid(String what) {
    return HttpError.invalid(what, "must be properly percent-encoded");
  }
}
