package dev.parley.client.http;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.FieldSource;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Connects the streaming codecs of records to the client, which holds JSON as trees.
public final class JsonTrees {

  private JsonTrees() {}

  /// Returns the object that a codec writes for a value.
  public static <T> JsonObject of(BiConsumer<JsonWriter, T> codec, T value) {
    JsonWriter json = new JsonWriter(1_024);
    codec.accept(json, value);
    return (JsonObject) HttpTransport.JSON.fromString(json.toString());
  }

  /// Lets a codec read an object. Unknown fields are ignored, since a later node may add some.
  public static FieldSource fields(JsonObject json) {
    return new Fields(json);
  }

  private record Fields(JsonObject json) implements FieldSource {

    /// The optional fields that may also be null.
    private static final Set<String> NULLABLE = Set.of("peer", "control", "nonce");

    @Override
    public boolean has(String name) {
      return NULLABLE.contains(name) ? json.getValue(name) != null : json.containsKey(name);
    }

    @Override
    public String text(String name) {
      return JsonFields.text(json, name);
    }

    @Override
    public long number(String name) {
      return JsonFields.integer(json, name);
    }

    /// Leaves the check of the range to the record.
    @Override
    public int oneByte(String name) {
      return JsonFields.number(json, name).intValue();
    }

    @Override
    public Bytes base64(String name) {
      return JsonFields.bytes(json, name);
    }

    @Override
    public <E extends Enum<E>> E constant(String name, Class<E> type) {
      return JsonFields.constant(type, text(name), name);
    }

    @Override
    public <T> T parsed(String name, Function<String, T> parser) {
      return parser.apply(text(name));
    }

    @Override
    public <T> List<T> list(String name, Function<String, T> parser) {
      return JsonFields.texts(json, name).stream().map(parser).toList();
    }
  }
}
