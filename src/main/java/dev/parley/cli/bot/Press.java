package dev.parley.cli.bot;

import dev.parley.client.content.Keyboard;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;

/// The press of a callback button, as its author claims it.
///
/// @param time the signed time
/// @param target the id of the message with the button
record Press(Address author, Instant time, Hash target, String data) {

  static final int TYPE = 24;
  static final int ANSWER_TYPE = 25;

  /// Parses the decrypted content of a record; empty if it is malformed.
  static Optional<Press> of(Message record, JsonObject content) {
    return content.getValue("target") instanceof String target
            && target.matches("[0-9a-f]{64}")
            && content.getValue("data") instanceof String data
            && data.length() <= Keyboard.MAX_DATA_BYTES
        ? Optional.of(
            new Press(record.author(), Instant.ofEpochMilli(record.ts()), Hash.parse(target), data))
        : Optional.empty();
  }

  static Press fromJson(JsonObject json) {
    return new Press(
        Address.parse(json.getString("author")),
        Instant.ofEpochMilli(json.getLong("ts")),
        Hash.parse(json.getString("target")),
        json.getString("data"));
  }

  JsonObject toJson() {
    return JsonObject.of(
        "author",
        author.toString(),
        "ts",
        time.toEpochMilli(),
        "target",
        target.toHex(),
        "data",
        data);
  }
}
