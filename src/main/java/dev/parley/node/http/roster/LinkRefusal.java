package dev.parley.node.http.roster;

import dev.parley.node.bus.Refusal;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.codec.JsonWriter;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Why an invite link rejects a join: the `reason` of `invitation_ended`.
enum LinkRefusal {
  EXPIRED(Refusal.INVITATION_EXPIRED),
  USED_UP(Refusal.INVITATION_USED_UP),
  REVOKED(Refusal.INVITATION_REVOKED),
  INVITER_LEFT(Refusal.INVITER_LEFT),
  REMOVED(Refusal.NEWCOMER_REMOVED),
  NEW_KEY_NEEDED(Refusal.NEW_KEY_NEEDED),
  GROUP_FULL(Refusal.GROUP_FULL),
  TOO_MANY_WAITING(Refusal.TOO_MANY_WAITING),
  MEMBERS_ONLY(null);

  private final @Nullable Refusal refusal;

  LinkRefusal(@Nullable Refusal refusal) {
    this.refusal = refusal;
  }

  /// Maps a store refusal to a link refusal; returns null if it does not concern the link.
  static @Nullable LinkRefusal of(@Nullable Refusal refusal) {
    return Stream.of(values())
        .filter(reason -> refusal != null && reason.refusal == refusal)
        .findAny()
        .orElse(null);
  }

  void refuse(AuthenticatedCall call) {
    refuse(call, _ -> {});
  }

  /// @param fields adds fields to the error
  void refuse(AuthenticatedCall call, Consumer<JsonWriter> fields) {
    HttpError error =
        refusal != null
            ? HttpError.by(refusal)
            : HttpError.because(
                ErrorCode.INVITATION_ENDED, "the link is only for people who are in the network");
    JsonWriter json =
        this == NEW_KEY_NEEDED
            ? error.open().field("reason", "removed").field("may_return", true)
            : error.open().field("reason", name().toLowerCase(Locale.ROOT));
    fields.accept(json);
    call.refuse(error, json.end());
  }
}
