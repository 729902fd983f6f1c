package dev.parley.protocol.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.parley.base.Contract;
import dev.parley.base.MalformedException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads a JSON object from a request body, field by field. Rejects unknown and repeated fields,
/// wrong types, and anything after the object. Errors name the path of the field.
public final class JsonReader implements AutoCloseable {

  private static final int MAX_DEPTH = 4;
  private static final double MAX_EXACT = 1L << 53;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          // Do not intern field names, or clients could exhaust the memory.
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNumberLength(20)
                  .maxNameLength(64)
                  .build())
          .build();

  /// Creates the exception for an invalid field, in the terms of the reader's caller.
  public interface Errors {
    RuntimeException invalid(String path, String reason);
  }

  private final JsonParser parser;
  private final Errors errors;
  private String prefix = "";
  private String name = "body";

  private JsonReader(JsonParser parser, Errors errors) {
    this.parser = parser;
    this.errors = errors;
  }

  /// Opens a body and enters its object.
  public static JsonReader open(byte[] body, Errors errors) {
    // Jackson also accepts UTF-16 and UTF-32; JSON in UTF-8 begins with two ASCII characters.
    if (body.length < 2 || body[0] <= 0 || body[1] == 0) {
      throw errors.invalid("body", "must be a JSON object in UTF-8");
    }
    try {
      JsonReader reader = new JsonReader(JSON.createParser(body), errors);
      reader.expect(reader.next(), JsonToken.START_OBJECT, "must be a JSON object");
      return reader;
    } catch (IOException _) {
      throw notJson(errors);
    }
  }

  /// The name of the next field, null at the end of the object.
  public @Nullable String nextField() {
    JsonToken token = next();
    if (token == JsonToken.FIELD_NAME) {
      name = currentName();
      return name;
    }
    if (prefix.isEmpty() && next() != null) {
      throw errors.invalid("body", "must be one JSON object and nothing else");
    }
    return null;
  }

  /// Reads an object; `fields` reads it field by field.
  public <T> T object(Supplier<T> fields) {
    expect(next(), JsonToken.START_OBJECT, "must be an object");
    String outer = prefix;
    prefix = outer + name + ".";
    T value = fields.get();
    prefix = outer;
    return value;
  }

  /// Reads an array of at most `max` objects; `item` reads one field by field.
  public void objects(int max, Runnable item) {
    String arrayName = name;
    expect(next(), JsonToken.START_ARRAY, "must be an array");
    int index = 0;
    for (JsonToken token = next(); token != JsonToken.END_ARRAY; token = next()) {
      if (index == max) {
        name = arrayName;
        throw invalid("must have at most " + max + " entries");
      }
      name = arrayName + "[" + index + "]";
      expect(token, JsonToken.START_OBJECT, "must be an object");
      String outer = prefix;
      prefix = outer + name + ".";
      item.run();
      prefix = outer;
      index++;
    }
    name = arrayName;
  }

  /// Reads an array of at most `max` strings.
  public <T> List<T> strings(int max, Function<String, T> parser) {
    expect(next(), JsonToken.START_ARRAY, "must be an array");
    List<T> items = new ArrayList<>();
    for (JsonToken token = next(); token != JsonToken.END_ARRAY; token = next()) {
      expect(token, JsonToken.VALUE_STRING, "must have strings only");
      if (items.size() == max) {
        throw invalid("must have at most " + max + " entries");
      }
      try {
        items.add(parser.apply(text()));
      } catch (MalformedException malformed) {
        throw invalid("has an entry that " + malformed.reason());
      }
    }
    return items;
  }

  /// Skips the value of the current field.
  public void skip() {
    next();
    try {
      parser.skipChildren();
    } catch (IOException _) {
      throw notJson(errors);
    }
  }

  /// Returns the byte offset of the current token in the body.
  public int offset() {
    return (int) parser.currentTokenLocation().getByteOffset();
  }

  public boolean bool() {
    JsonToken token = next();
    if (token != JsonToken.VALUE_TRUE && token != JsonToken.VALUE_FALSE) {
      throw invalid("must be true or false");
    }
    return token == JsonToken.VALUE_TRUE;
  }

  public String string() {
    expect(next(), JsonToken.VALUE_STRING, "must be a string");
    return text();
  }

  /// Reads a string, and converts it with `parser`.
  public <T> T parsed(Function<String, T> parser) {
    try {
      return parser.apply(string());
    } catch (MalformedException malformed) {
      throw invalid(malformed.reason());
    }
  }

  private String text() {
    try {
      return parser.getText();
    } catch (IOException _) {
      throw notJson(errors);
    }
  }

  /// The value whose `toString` is the current string.
  public <T> T oneOf(List<T> allowed) {
    String text = string();
    for (T value : allowed) {
      if (value.toString().equals(text)) {
        return value;
      }
    }
    throw invalid("must be one of " + allowed);
  }

  /// Reads an integer, and accepts forms such as `1.0`.
  public long number(long min, long max) {
    JsonToken token = next();
    try {
      if (token == JsonToken.VALUE_NUMBER_FLOAT) {
        double value = parser.getDoubleValue();
        if (Math.rint(value) != value) {
          throw invalid("must be an integer");
        }
        // A double beyond 2^53 is not exact.
        if (Math.abs(value) <= MAX_EXACT && value >= min && value <= max) {
          return (long) value;
        }
      } else {
        expect(token, JsonToken.VALUE_NUMBER_INT, "must be an integer");
        long value = parser.getLongValue();
        if (value >= min && value <= max) {
          return value;
        }
      }
    } catch (IOException beyondLong) {
      // Falls through to the validation error.
    }
    throw invalid("must be " + min + " to " + max);
  }

  /// A number below 2^63 as a decimal string.
  public long decimal() {
    return Hlc.parse(string(), prefix + name);
  }

  /// Base64 in the standard alphabet, padded.
  public Bytes base64(int maxBytes) {
    String text = string();
    if (text.length() > (maxBytes + 2) / 3 * 4) {
      throw invalid("must be at most " + maxBytes + " bytes");
    }
    try {
      byte[] decoded = Base64.getDecoder().decode(text);
      if (text.length() % 4 == 0) {
        return Bytes.of(decoded);
      }
    } catch (IllegalArgumentException notBase64) {
      // Falls through to the validation error.
    }
    throw invalid("must be padded base64");
  }

  public RuntimeException unknown() {
    return invalid("is not a field of this request");
  }

  /// The error for an invalid value of the current field.
  public RuntimeException invalid(String message) {
    return invalid(name, message);
  }

  /// The error for an invalid field of the current object.
  public RuntimeException invalid(String field, String message) {
    return errors.invalid(prefix + field, message);
  }

  /// Returns the value of a required field, or throws if it is null.
  @Contract("null, _ -> fail")
  public <T> T required(@Nullable T value, String field) {
    if (value == null) {
      throw invalid(field, "is required");
    }
    return value;
  }

  /// The path of a field of the current object.
  public String path(String field) {
    return prefix + field;
  }

  @Override
  public void close() {
    try {
      parser.close();
    } catch (IOException impossibleInMemory) {
      throw notJson(errors);
    }
  }

  private @Nullable JsonToken next() {
    try {
      return parser.nextToken();
    } catch (IOException _) {
      throw notJson(errors);
    }
  }

  private String currentName() {
    try {
      return parser.currentName();
    } catch (IOException _) {
      throw notJson(errors);
    }
  }

  private void expect(@Nullable JsonToken token, JsonToken expected, String message) {
    if (token != expected) {
      throw invalid(message);
    }
  }

  private static RuntimeException notJson(Errors errors) {
    return errors.invalid("body", "must be well-formed JSON, without repeated fields");
  }
}
