package dev.parley.cli.demos;

import dev.parley.cli.demos.DemosOutput.Line;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.demos.client.Encrypted;
import dev.parley.compat.demos.client.L2psLetter;
import dev.parley.compat.demos.client.L2psListener.Arrival;
import dev.parley.compat.demos.proof.NetworkKey;
import dev.parley.compat.demos.proof.Undecryptable;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Formats a message of an L2PS network.
///
/// @param failure why the message can't be decrypted, otherwise empty
record L2psLine(String from, L2psLetter letter, String failure) {

  static L2psLine of(Encrypted encrypted, String from, String to, NetworkKey key) {
    try {
      return new L2psLine(from, L2psLetter.open(encrypted, from, to, key), "");
    } catch (Undecryptable e) {
      return new L2psLine(from, new L2psLetter("", false), String.valueOf(e.getMessage()));
    }
  }

  /// A message for the inbox, still encrypted, since not every command has the key.
  static JsonObject sealed(Arrival message) {
    return new JsonObject()
        .put("from", message.from())
        .put("ciphertext", message.encrypted().ciphertext())
        .put("nonce", message.encrypted().nonce())
        .put("time", message.time().toString())
        .put("offline", message.offline());
  }

  /// Decrypts a stored message.
  ///
  /// @param key null if unknown: then the ciphertext is shown
  static Line arrived(JsonObject sealed, String to, @Nullable NetworkKey key) {
    if (key == null) {
      return new Line(sealed.encode(), sealed);
    }
    Encrypted encrypted =
        new Encrypted(sealed.getString("ciphertext"), sealed.getString("nonce"), "");
    Instant time = Instant.parse(sealed.getString("time"));
    L2psLine line = of(encrypted, sealed.getString("from"), to, key);
    return new Line(line.text(time), line.json(time).put("offline", sealed.getBoolean("offline")));
  }

  String text(Instant time) {
    String who = "[" + time + "] " + Printable.of(from);
    if (!failure.isEmpty()) {
      return who + " !! cannot be read: " + failure;
    }
    return who + (letter.signed() ? "> " : " (unsigned)> ") + Printable.of(letter.text());
  }

  JsonObject json(Instant time) {
    JsonObject json = new JsonObject().put("from", from).put("time", time.toString());
    return failure.isEmpty()
        ? json.put("text", letter.text()).put("signed", letter.signed())
        : json.put("unreadable", failure);
  }
}
