package dev.parley.client.e2ee;

import dev.parley.base.MalformedException;
import dev.parley.client.http.JsonFields;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts a [DeviceState] from and to JSON.
final class DeviceStateJson {

  /// A minimal JSON codec, since Vert.x's default one initializes all of Jackson, which is slow.
  private static final JacksonCodec CODEC = new JacksonCodec();

  private DeviceStateJson() {}

  static Bytes write(DeviceState state) {
    JsonObject contacts = new JsonObject();
    state.contacts().forEach((user, contact) -> contacts.put(user.toString(), contact(contact)));
    JsonObject json =
        new JsonObject()
            .put("secret", secret(state.secret()))
            .put("recovered", state.isRecovered())
            .put("next", secret(state.next()))
            .put("own", contact(state.own()))
            .put("contacts", contacts);
    return Bytes.of(CODEC.toString(json).getBytes(StandardCharsets.UTF_8));
  }

  /// Reads the output of [#write]; empty content gives the state of a new device.
  static DeviceState read(Bytes content) {
    if (content.isEmpty()) {
      return DeviceState.EMPTY;
    }
    try {
      String text = new String(content.view(), StandardCharsets.UTF_8);
      if (!(CODEC.fromString(text) instanceof JsonObject json)) {
        throw new MalformedException("the state is no JSON object");
      }
      Map<Address, Contact> contacts = new LinkedHashMap<>();
      JsonObject byUser = JsonFields.object(json, "contacts");
      for (String user : byUser.fieldNames()) {
        contacts.put(Address.parse(user), contact(JsonFields.object(byUser, user)));
      }
      return new DeviceState(
          secret(json.getJsonObject("secret")),
          json.getBoolean("recovered", false),
          secret(json.getJsonObject("next")),
          contact(JsonFields.object(json, "own")),
          contacts);
    } catch (DecodeException
        | ClassCastException
        | IllegalArgumentException
        | MalformedException _) {
      // The cause is dropped, since a parser's message may quote the secret.
      throw new MalformedException("the stored state of encryption has another format");
    }
  }

  private static @Nullable JsonObject secret(@Nullable UserSecret secret) {
    return secret == null
        ? null
        : JsonObject.of("secret", base64(secret.bytes()), "key", hex(secret.keyDigest()));
  }

  private static @Nullable UserSecret secret(@Nullable JsonObject json) {
    return json == null ? null : UserSecret.of(bytes(json, "secret"), hash(json, "key"));
  }

  private static JsonObject contact(Contact contact) {
    return new JsonObject()
        .put("blob", base64(contact.blob().view()))
        .put("digest", hex(contact.digest()))
        .put("ts", contact.ts())
        .put("checked_at", contact.checkedMs())
        .put("usable", contact.hasKey())
        .put("key", hex(contact.keyDigest()))
        .put("new_secret", contact.newSecretMs())
        .put("recipient", contact.isRecipient());
  }

  private static Contact contact(JsonObject json) {
    return new Contact(
        Bytes.of(bytes(json, "blob")),
        hash(json, "digest"),
        JsonFields.integer(json, "ts"),
        json.getLong("checked_at", 0L),
        json.getBoolean("usable", false),
        hash(json, "key"),
        json.getLong("new_secret", 0L),
        json.getBoolean("recipient", false));
  }

  private static @Nullable String hex(@Nullable Hash hash) {
    return hash == null ? null : hash.toHex();
  }

  private static @Nullable Hash hash(JsonObject json, String field) {
    return json.getString(field) == null ? null : Hash.parse(json.getString(field));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] bytes(JsonObject json, String field) {
    return Base64.getDecoder().decode(JsonFields.text(json, field));
  }
}
