package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.e2ee.DeviceState.GivenKeys;
import dev.parley.client.e2ee.Keyring.Line;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts a {@link DeviceState} from and to JSON. */
final class DeviceStateJson {

  /** Vert.x's default codec initializes all of Jackson, which is slow. */
  private static final JacksonCodec CODEC = new JacksonCodec();

  private DeviceStateJson() {}

  static Bytes write(DeviceState state) {
    JsonArray lines = new JsonArray();
    state.keyring().lines().forEach(line -> lines.add(line(line)));
    JsonObject json =
        new JsonObject()
            .put("lines", lines)
            .put("own", contact(state.own()))
            .put("contacts", map(state.contacts(), DeviceStateJson::contact))
            .put("sent", map(state.sentKeys(), DeviceStateJson::sentKey))
            .put("given", map(state.givenKeys(), DeviceStateJson::givenKeys));
    return Bytes.of(CODEC.toString(json).getBytes(StandardCharsets.UTF_8));
  }

  /** Reads the output of {@link #write}; empty content gives the state of a new device. */
  static DeviceState read(Bytes content) {
    if (content.isEmpty()) {
      return DeviceState.EMPTY;
    }
    try {
      String text = new String(content.view(), StandardCharsets.UTF_8);
      JsonObject json = (JsonObject) CODEC.fromString(text);
      List<Line> lines = new ArrayList<>();
      json.getJsonArray("lines").forEach(line -> lines.add(line((JsonObject) line)));
      return new DeviceState(
          new Keyring(lines),
          contact(json.getJsonObject("own")),
          map(json.getJsonObject("contacts"), Address::parse, DeviceStateJson::contact),
          map(json.getJsonObject("sent"), Hash::parse, DeviceStateJson::sentKey),
          map(json.getJsonObject("given"), Hash::parse, DeviceStateJson::givenKeys));
    } catch (DecodeException
        | ClassCastException
        | IllegalArgumentException
        | NullPointerException e) {
      throw new Malformed("the stored state of encryption has another format");
    }
  }

  private static JsonObject line(Line line) {
    JsonObject replaced = new JsonObject();
    line.replaced().forEach((epoch, ts) -> replaced.put(Long.toString(epoch), ts));
    return new JsonObject()
        .put("epoch", line.oldest().epoch())
        .put("secret", base64(line.oldest().bytes()))
        .put("latest", line.latest())
        .put("replaced", replaced)
        .put("ended", line.endedMs());
  }

  private static Line line(JsonObject json) {
    NavigableMap<Long, Long> replaced = new TreeMap<>();
    for (Map.Entry<String, Object> entry : json.getJsonObject("replaced")) {
      replaced.put(Long.parseLong(entry.getKey()), ((Number) entry.getValue()).longValue());
    }
    return new Line(
        UserSecret.of(json.getLong("epoch"), bytes(json, "secret")),
        json.getLong("latest"),
        replaced,
        json.getLong("ended"));
  }

  private static JsonObject contact(Contact contact) {
    return new JsonObject()
        .put("blob", base64(contact.blob().view()))
        .put("digest", contact.digest() == null ? null : contact.digest().toHex())
        .put("ts", contact.ts())
        .put("checked", contact.checkedMs())
        .put("has_key", contact.hasKey())
        .put("had_key", contact.hadKey())
        .put("plain", contact.plainAllowed())
        .put("recipient", contact.isRecipient());
  }

  private static Contact contact(JsonObject json) {
    return new Contact(
        Bytes.of(bytes(json, "blob")),
        json.getString("digest") == null ? null : Hash.parse(json.getString("digest")),
        json.getLong("ts"),
        json.getLong("checked"),
        json.getBoolean("has_key"),
        json.getBoolean("had_key"),
        json.getBoolean("plain"),
        json.getBoolean("recipient", false));
  }

  private static JsonObject sentKey(SentKey sent) {
    return new JsonObject()
        .put("key", base64(sent.key().bytes()))
        .put("ts", sent.ts())
        .put("uses", sent.uses())
        .put("audience", sent.audience().toHex());
  }

  private static SentKey sentKey(JsonObject json) {
    return new SentKey(
        MessageKey.of(bytes(json, "key")),
        json.getLong("ts"),
        json.getInteger("uses"),
        Hash.parse(json.getString("audience")));
  }

  private static JsonObject givenKeys(GivenKeys given) {
    return new JsonObject()
        .put("keys", base64(given.secrets().view()))
        .put("until", given.untilMs());
  }

  private static GivenKeys givenKeys(JsonObject json) {
    return new GivenKeys(MessageKey.all(Bytes.of(bytes(json, "keys"))), json.getLong("until"));
  }

  private static <K, V> JsonObject map(Map<K, V> map, Function<V, JsonObject> write) {
    JsonObject json = new JsonObject();
    map.forEach((key, value) -> json.put(key.toString(), write.apply(value)));
    return json;
  }

  private static <K, V> Map<K, V> map(
      JsonObject json, Function<String, K> key, Function<JsonObject, V> read) {
    Map<K, V> map = new LinkedHashMap<>();
    json.forEach(
        entry -> map.put(key.apply(entry.getKey()), read.apply((JsonObject) entry.getValue())));
    return map;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] bytes(JsonObject json, String field) {
    return Base64.getDecoder().decode(json.getString(field));
  }
}
