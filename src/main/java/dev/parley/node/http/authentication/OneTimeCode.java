package dev.parley.node.http.authentication;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Locale;

/// A code of 60 random bits that a person copies.
public final class OneTimeCode {

  /// Crockford's Base32, without letters that look like digits.
  private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  private static final int LENGTH = 12;
  private static final int GROUP = 4;

  private final String symbols;

  private OneTimeCode(String symbols) {
    this.symbols = symbols;
  }

  public static OneTimeCode random(SecureRandom random) {
    StringBuilder symbols = new StringBuilder(LENGTH);
    while (symbols.length() < LENGTH) {
      symbols.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return new OneTimeCode(symbols.toString());
  }

  /// Compares in constant time. Ignores case, spaces and dashes; reads O as 0, and I and L as 1.
  public boolean matches(String entered) {
    String plain =
        entered
            .toUpperCase(Locale.ROOT)
            .replaceAll("[\\s-]", "")
            .replace('O', '0')
            .replace('I', '1')
            .replace('L', '1');
    return MessageDigest.isEqual(bytes(symbols), bytes(plain));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /// Formats the code in groups, such as `K7QM-2XHD-94TB`.
  @Override
  public String toString() {
    return symbols.replaceAll("(.{" + GROUP + "})(?=.)", "$1-");
  }
}
