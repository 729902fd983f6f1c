package dev.parley.client.http;

import dev.parley.client.content.SendConditions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Identity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Map;

/// Encodes the fields of requests that are not records.
public final class RequestFields {

  private RequestFields() {}

  public static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.view());
  }

  /// Encodes the versions of cached identities for a conditional request.
  public static JsonArray versions(Map<Address, Identity.Version> versions) {
    JsonArray json = new JsonArray();
    versions.forEach((user, version) ->
        json.add(
            new JsonObject()
                .put("address", user.toString())
                .put("ts", version.ts())
                .put("digest", version.digest().toHex())));
    return json;
  }

  /// Adds the conditions of a message to the body of its request.
  public static void putConditions(JsonObject body, SendConditions conditions) {
    JsonObject json = new JsonObject();
    if (conditions.opsCursor() != null) {
      json.put("ops", conditions.opsCursor());
    }
    if (conditions.rosterCursor() != null) {
      json.put("roster", conditions.rosterCursor());
    }
    if (conditions.identities() != null) {
      json.put("identities", versions(conditions.identities()));
    }
    if (conditions.record() != null) {
      json.put("record", conditions.record().toHex());
    }
    if (!json.isEmpty()) {
      body.put("if", json);
    }
  }
}
