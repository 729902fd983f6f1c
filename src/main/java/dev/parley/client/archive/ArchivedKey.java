package dev.parley.client.archive;

import dev.parley.client.RecordJson;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;

/** Converts a chat key, with what the device knows about it, from and to an archive's JSON. */
final class ArchivedKey {

  private ArchivedKey() {}

  static StoredKeys.Key read(JsonObject json) {
    return new StoredKeys.Key(
        Bytes.of(HexFormat.of().parseHex(RecordJson.text(json, "key"))),
        Fields.time(json, "used"),
        json.containsKey("grant") ? RecordJson.hash(json, "grant") : null,
        Fields.addresses(json, "readers", Integer.MAX_VALUE),
        Fields.addresses(json, "writers", Integer.MAX_VALUE),
        json.containsKey("awaits")
            ? Fields.items(json, "awaits", StoredKeys.MAX_AWAITED)
                .map(id -> Hash.parse((String) id))
                .toList()
            : null);
  }

  static JsonObject toJson(StoredKeys.Key key) {
    JsonObject json = JsonObject.of("key", key.key().toHex(), "used", key.usedMs());
    if (key.grant() != null) {
      json.put("grant", key.grant().toHex());
    }
    if (!key.readers().isEmpty()) {
      json.put("readers", Fields.array(key.readers(), Address::toString));
    }
    if (!key.writers().isEmpty()) {
      json.put("writers", Fields.array(key.writers(), Address::toString));
    }
    return key.awaits() == null
        ? json
        : json.put("awaits", Fields.array(key.awaits(), Hash::toHex));
  }
}
