package dev.parley.protocol.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// Writes JSON into memory with Jackson's generator, in the API's formats for bytes and numbers.
public final class JsonWriter {

  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .build();

  private static final HexFormat HEX = HexFormat.of();

  /// [HexFormat] branches on each digit, which the CPU cannot predict for hashes and signatures.
  private static final byte[] HEX_DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

  private interface Write {
    void run() throws IOException;
  }

  private final ByteArrayOutputStream out;
  private final JsonGenerator generator;
  private boolean keepsUnpairedSurrogates;

  /// The buffer for hex digits, reused for all values.
  private byte[] digits = {};

  public JsonWriter(int expectedSize) {
    out = new ByteArrayOutputStream(expectedSize);
    try {
      generator = FACTORY.createGenerator(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns a writer whose strings are exactly those of JavaScript's JSON.stringify, because that
  /// text is hashed. It escapes unpaired surrogates instead of replacing them.
  public static JsonWriter likeJavaScript(int expectedSize) {
    JsonWriter json = new JsonWriter(expectedSize);
    json.keepsUnpairedSurrogates = true;
    return json;
  }

  public JsonWriter object() {
    return write(generator::writeStartObject);
  }

  public JsonWriter end() {
    return write(generator::writeEndObject);
  }

  public JsonWriter array() {
    return write(generator::writeStartArray);
  }

  public JsonWriter endArray() {
    return write(generator::writeEndArray);
  }

  public JsonWriter name(String name) {
    return write(() -> generator.writeFieldName(name));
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

  /// Writes a field with an array of hashes.
  public JsonWriter hashes(String name, List<Hash> hashes) {
    name(name).array();
    hashes.forEach(this::hex);
    return endArray();
  }

  public JsonWriter string(String value) {
    return keepsUnpairedSurrogates && UNPAIRED_SURROGATE.matcher(value).find()
        ? write(() -> generator.writeRawValue(quoteWithSurrogates(value)))
        : utf8(value.getBytes(StandardCharsets.UTF_8));
  }

  /// Quotes a string, escaping only unpaired surrogates. Uses a character generator, since a byte
  /// generator escapes pairs too.
  private static String quoteWithSurrogates(String value) throws IOException {
    StringWriter quoted = new StringWriter();
    try (JsonGenerator characters = FACTORY.createGenerator(quoted)) {
      characters.writeString(value);
    }
    return UNPAIRED_SURROGATE
        .matcher(quoted.toString())
        .replaceAll(found -> "\\\\u" + HEX.toHexDigits(found.group().charAt(0)));
  }

  /// Writes a string from UTF-8 bytes.
  public JsonWriter utf8(byte[] value) {
    return write(() -> generator.writeUTF8String(value, 0, value.length));
  }

  public JsonWriter hex(Bytes value) {
    return hex("", value);
  }

  public JsonWriter address(Address value) {
    return hex("0x", value);
  }

  /// Writes hex digits without creating a string, since they are half of a page of messages.
  private JsonWriter hex(String prefix, Bytes value) {
    int length = prefix.length() + 2 * value.length();
    if (digits.length < length) {
      digits = new byte[length];
    }
    int at = 0;
    for (; at < prefix.length(); at++) {
      digits[at] = (byte) prefix.charAt(at);
    }
    for (byte one : value.view()) {
      digits[at++] = HEX_DIGITS[one >> 4 & 0xf];
      digits[at++] = HEX_DIGITS[one & 0xf];
    }
    return write(() -> generator.writeRawUTF8String(digits, 0, length));
  }

  public JsonWriter base64(Bytes value) {
    byte[] text = Base64.getEncoder().encode(value.view());
    return write(() -> generator.writeRawUTF8String(text, 0, text.length));
  }

  /// Writes a long as a decimal string, since a JavaScript number would lose precision.
  public JsonWriter decimal(long value) {
    return string(Long.toString(value));
  }

  public JsonWriter number(long value) {
    return write(() -> generator.writeNumber(value));
  }

  public JsonWriter number(BigDecimal value) {
    return write(() -> generator.writeNumber(value.toPlainString()));
  }

  public JsonWriter bool(boolean value) {
    return write(() -> generator.writeBoolean(value));
  }

  public JsonWriter nullValue() {
    return write(generator::writeNull);
  }

  /// Writes a pre-encoded JSON value.
  public JsonWriter json(Bytes value) {
    return write(() -> {
      // The generator takes no raw bytes, so it writes only the separator.
      generator.writeRawValue("");
      generator.flush();
      out.write(value.view());
    });
  }

  public int size() {
    return out.size() + generator.getOutputBuffered();
  }

  /// Returns the output. Nothing may be written after this call.
  public byte[] toBytes() {
    write(generator::close);
    return out.toByteArray();
  }

  /// The output so far.
  @Override
  public String toString() {
    write(generator::flush);
    return out.toString(StandardCharsets.UTF_8);
  }

  private JsonWriter write(Write step) {
    try {
      step.run();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
