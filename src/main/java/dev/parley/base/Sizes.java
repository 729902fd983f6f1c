package dev.parley.base;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and formats numbers of bytes.
public final class Sizes {

  private static final Pattern SIZE =
      Pattern.compile("(\\d{1,15}(?:\\.\\d{1,3})?) ?(?:([kmgt])(i?))?b?");
  private static final List<String> UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB", "EB");

  private Sizes() {}

  /// Reads a size such as 500MB, 1.5GB or 100MiB. Throws [MalformedException].
  public static long parse(String text) {
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    if (size.matches()) {
      BigDecimal base = BigDecimal.valueOf("i".equals(size.group(3)) ? 1024 : 1000);
      int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
      BigDecimal bytes = new BigDecimal(size.group(1)).multiply(base.pow(power));
      if (bytes.toBigInteger().bitLength() < Long.SIZE) {
        return bytes.longValue();
      }
    }
    throw new MalformedException("write a size such as 500MB or 2GB");
  }

  /// Formats a size, such as `38 GB` or `1.2 MB`.
  public static String text(long bytes) {
    double scaled = bytes;
    int unit = 0;
    for (; scaled >= 999.5 && unit < UNITS.size() - 1; unit++) {
      scaled /= 1000;
    }
    String format = unit > 0 && scaled < 9.95 ? "%.1f %s" : "%.0f %s";
    return String.format(Locale.ROOT, format, scaled, UNITS.get(unit));
  }
}
