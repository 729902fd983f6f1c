package dev.parley.client.http;

import dev.parley.base.MalformedException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the required fields of a JSON object. Each method throws a {@link MalformedException} that
 * names the field if that is missing, null, or of another type.
 */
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

  public static JsonObject object(JsonObject json, String field) {
    return cast(json.getValue(field), JsonObject.class, field);
  }

  public static List<JsonObject> objects(JsonObject json, String field) {
    return list(json, field, JsonObject.class);
  }

  public static List<String> texts(JsonObject json, String field) {
    return list(json, field, String.class);
  }

  /** Reads an array whose elements all have one type. */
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
