package dev.parley.node.http.roster;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.IdentitiesSize;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.Address;
import dev.parley.protocol.Signature;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Identity;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The endpoint `POST /recovery`, from which a device without the user's keys fetches that user's
/// identity. Any key signs the request. A bearer token authorizes it: the user's signature of a
/// fixed text.
public final class RecoveryApi {

  private static final byte[] TEXT = "parley/recovery-token/1".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern TOKEN = Pattern.compile("\\p{XDigit}{128}");

  /// The weight of a request in the rate limits.
  private static final int COST = 20;

  private final Signatures signatures;
  private final UserRateLimits rateLimits;
  private final ReaderClient reader;
  private final Members members;
  private final boolean isPrivate;

  public RecoveryApi(
      Signatures signatures,
      UserRateLimits rateLimits,
      ReaderClient reader,
      Members members,
      boolean isPrivate) {
    this.signatures = signatures;
    this.rateLimits = rateLimits;
    this.reader = reader;
    this.members = members;
    this.isPrivate = isPrivate;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.RECOVERY, this::recover);
  }

  private void recover(AuthenticatedCall call) {
    call.validateQuery();
    rateLimits.chargeBatch(call, COST);
    Address user = signatures.signerOf(TEXT, expand(SmallBody.text(call, "token")));
    if (user == null) {
      throw HttpError.invalid("token", "is not a valid signature");
    }
    call.then(
        isPrivate ? members.isOutsider(reader, user) : Future.succeededFuture(false),
        isOutsider -> {
          if (isOutsider) {
            PrivateAccessControl.refuseOutsider(call, reader, user);
          } else {
            call.then(
                reader.identityOf(new Query.IdentityOf(user)), identity -> answer(call, identity));
          }
        });
  }

  /// Parses a compact signature (EIP-2098), which has the recovery id in the top bit of s.
  private static Signature expand(String token) {
    if (!TOKEN.matcher(token).matches()) {
      throw HttpError.invalid("token", "must be 64 bytes in hex");
    }
    byte[] bytes = Arrays.copyOf(HexFormat.of().parseHex(token), Signature.LENGTH);
    bytes[64] = (byte) (bytes[32] < 0 ? 1 : 0);
    bytes[32] = (byte) (bytes[32] & 0x7f);
    try {
      return Signature.of(bytes);
    } catch (MalformedException malformed) {
      throw HttpError.invalid("token", malformed.reason());
    }
  }

  private static void answer(AuthenticatedCall call, @Nullable Identity identity) {
    if (identity == null) {
      throw HttpError.by(Refusal.NOT_FOUND);
    }
    JsonWriter json = new JsonWriter(IdentitiesSize.jsonBytes(identity.contentBytes()));
    ApiJson.writeIdentity(json, identity);
    call.answer(200, json);
  }
}
