package dev.parley.compat.demos.server;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import dev.parley.protocol.Bytes;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// A JSON value inside of a message. It is parsed lazily, and forwarded byte for byte.
public final class Json {

  /// The placeholder for a missing JSON field.
  public static final Json ABSENT = new Json(new byte[0], 0, 0);

  private static final int MAX_SHOWN = 256;

  static final int MAX_DEPTH = 128;

  /// Disables Jackson's shared symbol table, which would retain hostile field names. The message
  /// size bounds names and numbers.
  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private final byte[] bytes;
  private final int from;
  private final int to;

  private Json(byte[] bytes, int from, int to) {
    this.bytes = bytes;
    this.from = from;
    this.to = to;
  }

  /// Parses a message.
  ///
  /// @param bytes the message; not copied, so it must not change
  public static Json parse(byte[] bytes) throws InvalidJson {
    // Rejects invalid UTF-8, since strings are forwarded to other clients.
    if (!ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes), StandardCharsets.UTF_8)) {
      throw new InvalidJson("Invalid UTF-8");
    }
    Json message = new Json(bytes, 0, bytes.length);
    try (JsonParser parser = message.parser()) {
      if (parser.nextToken() == null) {
        throw new InvalidJson("Unexpected end");
      }
      Json value = message.currentValue(parser);
      if (parser.nextToken() != null) {
        throw new InvalidJson("Unexpected character after the value at byte " + value.to);
      }
      return value;
    } catch (StreamConstraintsException _) {
      throw new InvalidJson("Nested deeper than " + MAX_DEPTH);
    } catch (JsonEOFException _) {
      throw new InvalidJson("Unexpected end");
    } catch (JsonProcessingException e) {
      throw new InvalidJson("Unexpected character at byte " + e.getLocation().getCharOffset());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Creates a parser that reads each byte as one character, so that its offsets are byte offsets.
  private JsonParser parser() throws IOException {
    return FACTORY.createParser(
        StandardCharsets.ISO_8859_1.decode(ByteBuffer.wrap(bytes, from, length())).array());
  }

  /// Skips the value at the parser's current token, and returns its range.
  private Json currentValue(JsonParser parser) throws IOException {
    int start = from + (int) parser.currentTokenLocation().getCharOffset();
    if (parser.currentToken().isNumeric()) {
      return new Json(bytes, start, start + parser.getTextLength());
    }
    parser.skipChildren().finishToken();
    return new Json(bytes, start, from + (int) parser.currentLocation().getCharOffset());
  }

  public boolean isObject() {
    return first() == '{';
  }

  public boolean isArray() {
    return first() == '[';
  }

  public boolean isText() {
    return first() == '"';
  }

  public boolean isNumber() {
    return first() == '-' || first() >= '0' && first() <= '9';
  }

  public boolean isNull() {
    return first() == 'n';
  }

  /// Whether the value is truthy in JavaScript: not absent, null, "", 0 or false.
  public boolean isTruthy() {
    return switch (first()) {
      case 0, 'n', 'f' -> false;
      case '"' -> to - from > 2;
      case '{', '[', 't' -> true;
      default -> isMoreThanZero();
    };
  }

  /// Returns the value's encoded length in bytes.
  public int length() {
    return to - from;
  }

  public Bytes raw() {
    return Bytes.of(Arrays.copyOfRange(bytes, from, to));
  }

  public String source() {
    return new String(bytes, from, to - from, StandardCharsets.UTF_8);
  }

  /// Returns the value as truncated text, for error messages.
  public String shown() {
    String whole = isText() ? text() : source();
    return whole.length() <= MAX_SHOWN ? whole : whole.substring(0, MAX_SHOWN);
  }

  /// The value of a string; "" for other types.
  public String text() {
    if (!isText()) {
      return "";
    }
    try (JsonParser parser = FACTORY.createParser(source())) {
      return parser.nextTextValue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Extracts an object's fields with these ASCII names, with [#ABSENT] for missing ones. Of
  /// duplicate names the last wins, as in JavaScript.
  public Members members(String... names) {
    Map<String, Json> found = new HashMap<>();
    for (String name : names) {
      found.put(name, ABSENT);
    }
    if (!isObject()) {
      return new Members(found);
    }
    try (JsonParser parser = parser()) {
      parser.nextToken();
      while (parser.nextValue() != JsonToken.END_OBJECT) {
        found.replace(parser.currentName(), currentValue(parser));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Members(found);
  }

  public record Members(Map<String, Json> byName) {

    /// Returns an extracted field, or [Json#ABSENT].
    public Json get(String name) {
      return requireNonNull(byName.get(name), name);
    }
  }

  private byte first() {
    return from == to ? 0 : bytes[from];
  }

  /// Whether a number is non-zero in JavaScript, which rounds numbers too small for a double to
  /// zero.
  private boolean isMoreThanZero() {
    for (int i = from; i < to && bytes[i] != 'e' && bytes[i] != 'E'; i++) {
      if (bytes[i] >= '1' && bytes[i] <= '9') {
        return to - from > 300 || Double.parseDouble(source()) != 0;
      }
    }
    return false;
  }
}
