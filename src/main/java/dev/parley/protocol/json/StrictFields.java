package dev.parley.protocol.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The fields of an export's line or of a re-uploaded record: a JSON object of strings, integers
/// and short arrays of strings. Each field can be taken once. All methods throw
/// [MalformedException].
public final class StrictFields implements FieldSource {

  /// An upper bound on the fields of a valid line.
  private static final int MAX_FIELDS = 32;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          // Do not intern field names: a malicious file could fill the parser's symbol table.
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(20).maxNameLength(64).build())
          .build();

  private final Map<String, Object> values = new HashMap<>();

  private StrictFields() {}

  public static StrictFields parse(byte[] line) {
    StrictFields fields = new StrictFields();
    try (JsonParser in = JSON.createParser(Utf8.decode(line, 0, line.length, "the line"))) {
      if (in.nextToken() != JsonToken.START_OBJECT) {
        throw notJson();
      }
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        fields.put(name, value(in, name));
      }
      if (in.nextToken() != null) {
        throw notJson();
      }
      return fields;
    } catch (IOException _) {
      throw notJson();
    }
  }

  private void put(String name, Object value) {
    if (values.size() == MAX_FIELDS) {
      throw new MalformedException("it has too many fields");
    }
    // Reject duplicate JSON keys: another parser could read a different value than the verified
    // one.
    if (values.put(name, value) != null) {
      throw new MalformedException(name, "is there twice");
    }
  }

  private static Object value(JsonParser in, String name) throws IOException {
    return switch (in.nextToken()) {
      case VALUE_STRING -> in.getText();
      case VALUE_NUMBER_INT -> in.getLongValue();
      case START_ARRAY -> strings(in, name);
      default -> throw wrongType(name);
    };
  }

  private static String[] strings(JsonParser in, String name) throws IOException {
    List<String> items = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      if (in.currentToken() != JsonToken.VALUE_STRING) {
        throw wrongType(name);
      }
      if (items.size() == Limits.PREV_OPS) {
        throw new MalformedException(name, "has too many entries");
      }
      items.add(in.getText());
    }
    return items.toArray(String[]::new);
  }

  @Override
  public boolean has(String name) {
    return values.containsKey(name);
  }

  @Override
  public String text(String name) {
    return take(name, String.class);
  }

  @Override
  public <T> T parsed(String name, Function<String, T> parser) {
    return convert(name, text(name), parser);
  }

  @Override
  public <T> List<T> list(String name, Function<String, T> parser) {
    return List.of(take(name, String[].class)).stream()
        .map(item -> convert(name, item, parser))
        .toList();
  }

  @Override
  public Bytes base64(String name) {
    return Bytes.of(parsed(name, Base64.getDecoder()::decode));
  }

  @Override
  public <E extends Enum<E>> E constant(String name, Class<E> type) {
    String text = text(name);
    for (E constant : type.getEnumConstants()) {
      if (constant.toString().equals(text)) {
        return constant;
      }
    }
    throw new MalformedException(name, "is unknown");
  }

  @Override
  public long number(String name) {
    return take(name, Long.class);
  }

  @Override
  public int oneByte(String name) {
    long value = number(name);
    if (value < 0 || value > 255) {
      throw new MalformedException(name, "must be 0 to 255");
    }
    return (int) value;
  }

  /// Rejects unread fields, since no signature covers them.
  void end() {
    if (!values.isEmpty()) {
      throw new MalformedException(values.keySet().iterator().next(), "is an unknown field");
    }
  }

  private <T> T take(String name, Class<T> type) {
    Object value = values.remove(name);
    if (value == null) {
      throw new MalformedException(name, "is missing");
    }
    if (!type.isInstance(value)) {
      throw wrongType(name);
    }
    return type.cast(value);
  }

  private static <T> T convert(String name, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (MalformedException | IllegalArgumentException _) {
      throw new MalformedException(name, "is invalid");
    }
  }

  private static MalformedException wrongType(String name) {
    return new MalformedException(name, "has the wrong type");
  }

  private static MalformedException notJson() {
    return new MalformedException("it is not one JSON object");
  }
}
