package dev.parley.client.archive;

import dev.parley.base.Malformed;
import dev.parley.base.Utf8;
import dev.parley.client.RecordJson;
import dev.parley.crypto.InvalidKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.Signed;
import dev.parley.protocol.SigningString;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the members of an archive's JSON. The methods throw {@link Malformed}. */
final class Fields {

  /** Vert.x's default codec initializes all of Jackson, which is slow. */
  static final JacksonCodec CODEC = new JacksonCodec();

  /** An archive has no signatures and no origins. These stand in for them. */
  private static final Signature NO_SIGNATURE = Signature.of(new byte[Signature.LENGTH]);

  private static final NodeId NO_ORIGIN = NodeId.ofPublicKey(Arrays.copyOf(new byte[] {2}, 33));

  private Fields() {}

  /** Parses a body. The error names no cause, since that could quote a secret. */
  static <T> T parse(byte[] body, Function<JsonObject, T> read) {
    try {
      return read.apply((JsonObject) CODEC.fromString(Utf8.decode(body, 0, body.length, "record")));
    } catch (DecodeException
        | ClassCastException
        | IllegalArgumentException
        | NullPointerException
        | InvalidKey e) {
      throw new Malformed("a record has a wrong form");
    }
  }

  static void require(boolean condition, String field) {
    if (!condition) {
      throw new Malformed(field, "is invalid");
    }
  }

  static long integer(Object value, long max, String field) {
    require(value instanceof Integer || value instanceof Long, field);
    long number = ((Number) value).longValue();
    require(number >= 0 && number <= max, field);
    return number;
  }

  static long time(JsonObject json, String field) {
    return integer(json.getValue(field), Hlc.MAX_PHYSICAL_MS, field);
  }

  static long stamp(JsonObject json, String field) {
    require(json.getValue(field) instanceof String, field);
    return Hlc.parse(RecordJson.text(json, field), field);
  }

  static Address address(JsonObject json, String field) {
    return Address.parse(RecordJson.text(json, field));
  }

  /** An absent list is empty. */
  static Stream<Object> items(JsonObject json, String field, int max) {
    JsonArray items = json.getJsonArray(field, new JsonArray());
    require(items.size() <= max, field);
    return items.stream();
  }

  static <T> List<T> list(JsonObject json, String field, int max, Function<JsonObject, T> read) {
    return items(json, field, max).map(item -> read.apply((JsonObject) item)).toList();
  }

  /** A list that must be there, and that only the size of its record limits. */
  static <T> List<T> list(JsonObject json, String field, Function<JsonObject, T> read) {
    require(json.containsKey(field), field);
    return list(json, field, Integer.MAX_VALUE, read);
  }

  static List<Address> addresses(JsonObject json, String field, int max) {
    return items(json, field, max).map(item -> Address.parse((String) item)).toList();
  }

  static Signed unsigned(JsonObject json, Address author) {
    return new Signed(
        author, time(json, "ts"), NO_ORIGIN, SigningString.PLAIN, NO_SIGNATURE, stamp(json, "hlc"));
  }

  static <T> JsonArray array(Collection<T> items, Function<T, Object> write) {
    return new JsonArray(items.stream().map(write).toList());
  }
}
