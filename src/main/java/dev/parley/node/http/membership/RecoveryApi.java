package dev.parley.node.http.membership;

import dev.parley.base.Malformed;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.http.api.RecordJsonWriter;
import dev.parley.node.http.authentication.Authenticator;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.IdentitiesSize;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.Address;
import dev.parley.protocol.Signature;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Identity;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The endpoint {@code POST /recovery}, from which a device without the user's keys fetches that
 * user's identity. Any key signs the request. A bearer token authorizes it: the user's signature of
 * a fixed text.
 */
public final class RecoveryApi {

  private static final byte[] TEXT = "parley/recovery-token/1".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern TOKEN = Pattern.compile("\\p{XDigit}{128}");

  /** The weight of a request in the rate limits. */
  private static final int COST = 20;

  private final Authenticator authenticator;
  private final ReaderClient reader;
  private final Members members;
  private final boolean isPrivate;

  public RecoveryApi(
      Authenticator authenticator, ReaderClient reader, Members members, boolean isPrivate) {
    this.authenticator = authenticator;
    this.reader = reader;
    this.members = members;
    this.isPrivate = isPrivate;
  }

  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(Endpoint.RECOVERY, this::recover);
  }

  private void recover(HttpCall call) {
    authenticator.requireRequest(call);
    call.query();
    authenticator.chargeBatch(call, COST);
    Address user = authenticator.signerOf(TEXT, expand(SmallBody.text(call, "token")));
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

  /** Parses a compact signature (EIP-2098), which has the recovery id in the top bit of s. */
  private static Signature expand(String token) {
    if (!TOKEN.matcher(token).matches()) {
      throw HttpError.invalid("token", "must be 64 bytes in hex");
    }
    byte[] bytes = Arrays.copyOf(HexFormat.of().parseHex(token), Signature.LENGTH);
    bytes[64] = (byte) (bytes[32] < 0 ? 1 : 0);
    bytes[32] = (byte) (bytes[32] & 0x7f);
    try {
      return Signature.of(bytes);
    } catch (Malformed malformed) {
      throw HttpError.invalid("token", malformed.reason());
    }
  }

  private static void answer(HttpCall call, @Nullable Identity identity) {
    if (identity == null) {
      throw HttpError.by(Refusal.NOT_FOUND);
    }
    JsonWriter json = new JsonWriter(IdentitiesSize.jsonBytes(identity.contentBytes()));
    RecordJsonWriter.identity(json, identity);
    call.answer(200, json);
  }
}
