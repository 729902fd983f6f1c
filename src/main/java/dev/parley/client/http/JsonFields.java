package dev.parley.client.http;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Reads the required fields of a JSON object. Each method throws a [MalformedException] that names
/// the field if that is missing, null, or of another type.
public final class JsonFields {

  private JsonFields() {}

  public static String text(JsonObject json, String field) {
    return cast(json.getValue(field), String.class, field);
  }

  public static Number number(JsonObject json, String field) {
    return cast(json.getValue(field), Number.class, field);
  }

  public static long integer(JsonObject json, String field) {
    return number(json, field).longValue();
  }

  public static boolean flag(JsonObject json, String field) {
    return cast(json.getValue(field), Boolean.class, field);
  }

  public static Hash hash(JsonObject json, String field) {
    return Hash.parse(text(json, field));
  }

  public static List<Hash> hashes(JsonObject json, String field) {
    return texts(json, field).stream().map(Hash::parse).toList();
  }

  public static ChatKind kind(JsonObject json) {
    return constant(ChatKind.class, text(json, "kind"), "kind");
  }

  public static <E extends Enum<E>> E constant(Class<E> type, String name, String field) {
    try {
      return Enum.valueOf(type, name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException _) {
      throw new MalformedException(field, "is unknown");
    }
  }

  public static Bytes bytes(JsonObject json, String field) {
    try {
      return Bytes.of(Base64.getDecoder().decode(text(json, field)));
    } catch (IllegalArgumentException _) {
      throw new MalformedException(field, "must be base64");
    }
  }

  public static JsonObject object(JsonObject json, String field) {
    return cast(json.getValue(field), JsonObject.class, field);
  }

  public static List<JsonObject> objects(JsonObject json, String field) {
    return list(json, field, JsonObject.class);
  }

  public static List<String> texts(JsonObject json, String field) {
    return list(json, field, String.class);
  }

  /// Reads an array whose elements all have one type.
  public static <T> List<T> list(JsonObject json, String field, Class<T> type) {
    return cast(json.getValue(field), JsonArray.class, field).stream()
        .map(element -> cast(element, type, field))
        .toList();
  }

  private static <T> T cast(@Nullable Object value, Class<T> type, String field) {
    if (!type.isInstance(value)) {
      throw new MalformedException(field, value == null ? "is missing" : "has another type");
    }
    return type.cast(value);
  }
}
