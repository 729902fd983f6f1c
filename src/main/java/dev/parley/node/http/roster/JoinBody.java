package dev.parley.node.http.roster;

import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.json.JoinOpJson;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The body of `POST /join`. The signatures of its ops are not verified yet.
///
/// @param link the address of the link's key, which is the author of the ops
/// @param ops in the order of the request
public record JoinBody(Address link, List<MemberOp> ops) {

  /// Reads `{invitation, ops: […]}`, where each op is a [JoinOpJson].
  public static JoinBody read(AuthenticatedCall call) {
    NodeId node = call.credentials().node();
    Address link = null;
    List<Function<Address, MemberOp>> ops = new ArrayList<>();
    try (JsonReader in = JsonReader.open(call.body(), HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "invitation" -> link = in.parsed(Address::parse);
          case "ops" -> in.objects(2, () -> ops.add(JoinOpJson.read(in, call.user(), node)));
          default -> throw in.unknown();
        }
      }
      Address author = in.required(link, "invitation");
      JoinBody body = new JoinBody(author, ops.stream().map(op -> op.apply(author)).toList());
      if (ops.isEmpty() || ops.size() == 2 && (body.roster() == null || body.group() == null)) {
        throw HttpError.invalid("ops", "must have one op for the roster, one for a group, or both");
      }
      return body;
    }
  }

  /// Returns the op that joins the network's roster.
  @Nullable MemberOp roster() {
    return ops.stream().filter(op -> op.kind() == ChatKind.NETWORK).findAny().orElse(null);
  }

  /// Returns the op that joins a group or channel.
  @Nullable MemberOp group() {
    return ops.stream().filter(op -> op.kind() != ChatKind.NETWORK).findAny().orElse(null);
  }
}
