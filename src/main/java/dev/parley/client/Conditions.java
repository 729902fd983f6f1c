package dev.parley.client;

import dev.parley.base.Internal;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Identity;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * What the sender of a message believes. If the node knows better, it stores nothing and answers
 * {@code moved_on}. Each part may be null.
 *
 * @param opsCursor the group has no ops after this cursor
 * @param rosterCursor the same for the roster
 * @param identities these users, at most two, have no newer identities
 * @param record the chat has the message with this id
 */
@Internal
public record Conditions(
    String opsCursor, String rosterCursor, Map<Address, Identity.Version> identities, Hash record) {

  public static final Conditions NONE = new Conditions(null, null, null, null);

  void addTo(JsonObject body) {
    JsonObject json = new JsonObject();
    if (opsCursor != null) {
      json.put("ops", opsCursor);
    }
    if (rosterCursor != null) {
      json.put("roster", rosterCursor);
    }
    if (identities != null) {
      json.put("identities", RecordJson.versions(identities));
    }
    if (record != null) {
      json.put("record", record.toHex());
    }
    if (!json.isEmpty()) {
      body.put("if", json);
    }
  }
}
