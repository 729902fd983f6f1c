package dev.parley.node.http.roster;

import dev.parley.node.http.api.OpsBody;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.JsonReader;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /join}. The signatures of its ops are not verified yet.
 *
 * @param link the address of the link's key, which is the author of the ops
 * @param ops in the order of the request
 */
public record JoinBody(Address link, List<MemberOp> ops) {

  /** The size of a consent with its type and length, which leaves no room for another term. */
  private static final int CONSENT_TERM_BYTES = 3 + Signature.LENGTH;

  /**
   * Reads {@code {invitation, ops: [{chat_id, kind, role?, prev, terms?, ts, sig,
   * sig_version?}…]}}.
   */
  public static JoinBody read(AuthenticatedCall call) {
    Address link = null;
    List<Function<Address, MemberOp>> ops = new ArrayList<>();
    try (JsonReader in = JsonReader.open(call.body())) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "invitation" -> link = in.parsed(Address::parse);
          case "ops" -> in.objects(2, () -> ops.add(readOp(call, in)));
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

  /** Returns the op that joins the network's roster. */
  @Nullable MemberOp roster() {
    return ops.stream().filter(op -> op.kind() == ChatKind.NETWORK).findAny().orElse(null);
  }

  /** Returns the op that joins a group or channel. */
  @Nullable MemberOp group() {
    return ops.stream().filter(op -> op.kind() != ChatKind.NETWORK).findAny().orElse(null);
  }

  /** Parses an op into a function of its author, whose field may come later in the body. */
  private static Function<Address, MemberOp> readOp(AuthenticatedCall call, JsonReader in) {
    Hash chat = null;
    ChatKind kind = null;
    Role role = Role.MEMBER;
    List<Hash> prev = null;
    Terms terms = Terms.NONE;
    Long ts = null;
    Signature signature = null;
    int version = SigningString.PLAIN;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      switch (field) {
        case "chat_id" -> chat = in.parsed(Hash::parse);
        case "kind" -> kind = in.oneOf(OpsBody.GROUP_KINDS);
        case "role" -> role = in.oneOf(List.of(Role.MEMBER, Role.NODE));
        case "prev" -> prev = in.strings(1, Hash::parse);
        case "terms" -> terms = new Terms(in.base64(CONSENT_TERM_BYTES));
        case "ts" -> ts = in.number(0, Long.MAX_VALUE);
        case "sig" -> signature = in.parsed(Signature::parse);
        case "sig_version" -> version = (int) in.number(1, 2);
        default -> throw in.unknown();
      }
    }
    if (role == Role.NODE && kind != ChatKind.NETWORK) {
      throw HttpError.invalid(in.path("role"), "can be node only in the roster");
    }
    boolean isConsent = kind == ChatKind.NETWORK && terms.has(Term.CONSENT);
    if (!terms.isEmpty() && !isConsent) {
      throw HttpError.invalid(in.path("terms"), "can have only the consent, in the roster");
    }
    return new Add(
            in.required(chat, "chat_id"),
            in.required(kind, "kind"),
            role,
            in.required(prev, "prev"),
            terms,
            in.required(ts, "ts"),
            version,
            in.required(signature, "sig"))
        .of(call);
  }

  private record Add(
      Hash chat,
      ChatKind kind,
      Role role,
      List<Hash> prev,
      Terms terms,
      long ts,
      int version,
      Signature sig) {

    Function<Address, MemberOp> of(AuthenticatedCall call) {
      Address newcomer = call.user();
      return link -> {
        Signed signed = new Signed(link, ts, call.credentials().node(), version, sig, 0);
        return MemberOp.of(
            chat, newcomer, OpType.ADD, role, kind, Bytes.EMPTY, "", prev, terms, signed);
      };
    }
  }
}
