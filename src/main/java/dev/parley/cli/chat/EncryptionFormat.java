package dev.parley.cli.chat;

import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.shell.Failure;
import dev.parley.client.Sent;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.e2ee.Protection;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Formats the encryption state of messages, and advice for when encryption is not possible.
final class EncryptionFormat {

  private EncryptionFormat() {}

  static JsonObject json(KeyStatus status) {
    JsonObject json = new JsonObject();
    return switch (status) {
      case KeyStatus.Ready(var since) ->
          json.put("status", "ready").put("since", since.toEpochMilli());
      case KeyStatus.Elsewhere(var since) ->
          json.put("status", "elsewhere").put("since", since.toEpochMilli());
      case KeyStatus.Unknown _ -> json.put("status", "unknown");
      case KeyStatus.Unpublished _ -> json.put("status", "unpublished");
    };
  }

  /// Adds advice for the user to a failure.
  ///
  /// @param plain the option or command that sends plain text
  static RuntimeException advise(RuntimeException failure, @Nullable String plain) {
    if (failure instanceof MissingKeysException missing) {
      return new Failure("not sent. " + Notices.of(KeyStatus.of(missing)), missing);
    } else if (failure instanceof NoEncryptionException refused) {
      String advice =
          plain == null ? "" : ". With " + plain + " it is sent so that every node can read it.";
      return new Failure(
          "not sent: " + refused.getMessage() + ", and gets one by opening Parley once" + advice,
          refused);
    }
    return failure;
  }

  /// Warnings about a sent message; empty if all its readers can decrypt it.
  static List<String> remarks(Sent sent) {
    List<String> remarks = new ArrayList<>();
    if (!sent.isEncrypted()) {
      remarks.add("It is not encrypted: every node can read it.");
    }
    if (!sent.excluded().isEmpty()) {
      String users =
          sent.excluded().stream().map(Address::toString).collect(Collectors.joining(", "));
      remarks.add("Without a key, and so unable to read it yet:  " + users);
    }
    return remarks;
  }

  static JsonObject put(JsonObject json, Protection protection) {
    return switch (protection) {
      case Protection.Unreadable(var reason) ->
          json.put("encryption", "unreadable").put("reason", reason.toString());
      case Protection.Encrypted(boolean isShared) ->
          json.put("encryption", "encrypted").put("shared", isShared);
      case Protection.None _ -> json.put("encryption", "none");
    };
  }

  static JsonArray list(Collection<Address> users) {
    return new JsonArray(users.stream().map(Address::toString).toList());
  }
}
