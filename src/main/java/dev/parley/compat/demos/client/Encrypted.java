package dev.parley.compat.demos.client;

import io.vertx.core.json.JsonObject;

/// An encrypted message of an L2PS network.
///
/// @param ciphertext base64
/// @param nonce base64
/// @param ephemeralKey hex, or empty
public record Encrypted(String ciphertext, String nonce, String ephemeralKey) {

  static Encrypted of(JsonObject json) {
    return new Encrypted(
        DemosFrameReader.text(json, "ciphertext"),
        DemosFrameReader.text(json, "nonce"),
        DemosFrameReader.text(json, "ephemeralKey"));
  }

  JsonObject json() {
    JsonObject json = new JsonObject().put("ciphertext", ciphertext).put("nonce", nonce);
    return ephemeralKey.isEmpty() ? json : json.put("ephemeralKey", ephemeralKey);
  }
}
