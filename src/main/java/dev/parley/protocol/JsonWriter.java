package dev.parley.protocol;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/** Writes JSON into one growing array; hex, base64 and UTF-8 go straight into it. */
public final class JsonWriter {

  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  /** Whether a byte needs an escape; a lookup table, since every byte of text is checked. */
  private static final boolean[] ESCAPED = new boolean[256];

  static {
    Arrays.fill(ESCAPED, 0, ' ', true);
    ESCAPED['"'] = true;
    ESCAPED['\\'] = true;
  }

  private boolean likeJavaScript;
  private byte[] out;
  private int size;
  private boolean comma;

  public JsonWriter(int expectedSize) {
    out = new byte[expectedSize];
  }

  /**
   * A writer that spells strings exactly as JavaScript's JSON.stringify does, because hashes are
   * made of that text. It has short escapes for \b and \f, and keeps unpaired surrogates.
   */
  public static JsonWriter likeJavaScript(int expectedSize) {
    JsonWriter json = new JsonWriter(expectedSize);
    json.likeJavaScript = true;
    return json;
  }

  public JsonWriter object() {
    return open('{');
  }

  public JsonWriter end() {
    return close('}');
  }

  public JsonWriter array() {
    return open('[');
  }

  public JsonWriter endArray() {
    return close(']');
  }

  /** A member's name, which must need no escapes. */
  public JsonWriter name(String name) {
    openQuote(name.length() + 1);
    ascii(name);
    out[size++] = '"';
    out[size++] = ':';
    comma = false;
    return this;
  }

  public JsonWriter field(String name, String value) {
    return name(name).string(value);
  }

  public JsonWriter field(String name, long value) {
    return name(name).number(value);
  }

  public JsonWriter field(String name, boolean value) {
    return name(name).bool(value);
  }

  public JsonWriter field(String name, Bytes value) {
    return name(name).hex(value);
  }

  public JsonWriter field(String name, Address value) {
    return name(name).address(value);
  }

  public JsonWriter string(String value) {
    if (!likeJavaScript) {
      return utf8(value.getBytes(StandardCharsets.UTF_8));
    }
    openQuote(value.length());
    int from = 0;
    for (int i = 0; i < value.length(); i++) {
      int one = value.codePointAt(i);
      if (Character.isSupplementaryCodePoint(one)) {
        i++;
      } else if (Character.isSurrogate((char) one)) {
        escaped(value.substring(from, i).getBytes(StandardCharsets.UTF_8));
        escape(one);
        from = i + 1;
      }
    }
    escaped(value.substring(from).getBytes(StandardCharsets.UTF_8));
    return closeQuote();
  }

  /** A string that is UTF-8 already. */
  public JsonWriter utf8(byte[] value) {
    openQuote(value.length);
    escaped(value);
    return closeQuote();
  }

  public JsonWriter hex(Bytes value) {
    return hex("", value);
  }

  public JsonWriter address(Address value) {
    return hex("0x", value);
  }

  private JsonWriter hex(String prefix, Bytes value) {
    openQuote(prefix.length() + 2 * value.length());
    ascii(prefix);
    // Uses local variables to avoid a field write for each digit: half of a page of messages is
    // hex.
    byte[] target = out;
    int at = size;
    for (byte b : value.view()) {
      target[at] = HEX[b >> 4 & 15];
      target[at + 1] = HEX[b & 15];
      at += 2;
    }
    size = at;
    return closeQuote();
  }

  public JsonWriter base64(Bytes value) {
    return utf8(Base64.getEncoder().encode(value.view()));
  }

  /** A decimal string: a number in a JavaScript client would lose bits. */
  public JsonWriter decimal(long value) {
    openQuote(20);
    digits(value);
    return closeQuote();
  }

  public JsonWriter number(long value) {
    separate(20);
    digits(value);
    comma = true;
    return this;
  }

  public JsonWriter number(BigDecimal value) {
    return literal(value.toPlainString());
  }

  public JsonWriter bool(boolean value) {
    return literal(value ? "true" : "false");
  }

  public JsonWriter nullValue() {
    return literal("null");
  }

  /** A value that is JSON already. */
  public JsonWriter json(Bytes value) {
    separate(value.length());
    copy(value.view(), 0, value.length());
    comma = true;
    return this;
  }

  public int size() {
    return size;
  }

  /** The output. The array may be the writer's own, so nothing may be written after this call. */
  public byte[] toBytes() {
    return size == out.length ? out : Arrays.copyOf(out, size);
  }

  /** The output so far. */
  @Override
  public String toString() {
    return new String(out, 0, size, StandardCharsets.UTF_8);
  }

  private JsonWriter literal(String text) {
    separate(text.length());
    ascii(text);
    comma = true;
    return this;
  }

  private JsonWriter open(char bracket) {
    separate(1);
    out[size++] = (byte) bracket;
    comma = false;
    return this;
  }

  private JsonWriter close(char bracket) {
    reserve(1);
    out[size++] = (byte) bracket;
    comma = true;
    return this;
  }

  private void openQuote(int content) {
    separate(content + 2);
    out[size++] = '"';
  }

  private JsonWriter closeQuote() {
    out[size++] = '"';
    comma = true;
    return this;
  }

  /**
   * Reserves room for a value of {@code length} bytes, and writes a comma first if one is needed.
   */
  private void separate(int length) {
    reserve(length + 1);
    if (comma) {
      out[size++] = ',';
    }
  }

  /** Writes the escaped content of a string, and reserves room for the closing quote. */
  private void escaped(byte[] value) {
    reserve(value.length + 1);
    int plain = 0;
    for (int i = 0; i < value.length; i++) {
      if (ESCAPED[value[i] & 0xff]) {
        copy(value, plain, i);
        escape(value[i]);
        reserve(value.length - i);
        plain = i + 1;
      }
    }
    copy(value, plain, value.length);
  }

  private void escape(int one) {
    reserve(6);
    int at = (likeJavaScript ? "\"\\\n\r\t\b\f" : "\"\\\n\r\t").indexOf(one);
    if (at >= 0) {
      out[size++] = '\\';
      out[size++] = (byte) "\"\\nrtbf".charAt(at);
      return;
    }
    ascii("\\u");
    for (int shift = 12; shift >= 0; shift -= 4) {
      out[size++] = HEX[one >> shift & 15];
    }
  }

  private void digits(long value) {
    if (value < 0) {
      ascii(Long.toString(value));
      return;
    }
    int length = 1;
    for (long power = 10; length < 19 && value >= power; power *= 10) {
      length++;
    }
    // Two digits per division: a page of messages has hundreds of long numbers.
    byte[] target = out;
    int at = size + length;
    for (long rest = value; at > size; rest /= 100) {
      int two = (int) (rest % 100);
      target[--at] = (byte) ('0' + two % 10);
      if (at > size) {
        target[--at] = (byte) ('0' + two / 10);
      }
    }
    size += length;
  }

  private void copy(byte[] value, int from, int to) {
    System.arraycopy(value, from, out, size, to - from);
    size += to - from;
  }

  @SuppressWarnings("deprecation") // The only way to copy ASCII without allocating.
  private void ascii(String text) {
    text.getBytes(0, text.length(), out, size);
    size += text.length();
  }

  private void reserve(int more) {
    if (out.length - size < more) {
      out = Arrays.copyOf(out, Math.max(out.length * 2, size + more));
    }
  }
}
