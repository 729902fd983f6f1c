package dev.parley.protocol.json;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.List;
import java.util.function.Function;

/// The add by which a newcomer joins with a link: `{chat_id, kind, role?, prev, terms?, ts, sig,
/// sig_version?}`. The request implies the author, the target and the origin.
public final class JoinOpJson {

  /// The size of a consent with its type and length, which leaves no room for another term.
  private static final int CONSENT_TERM_BYTES = 3 + Signature.LENGTH;

  private JoinOpJson() {}

  /// Writes an add that is signed with [SigningString#PLAIN], the default version.
  public static void write(JsonWriter json, MemberOp add) {
    json.object().field("role", add.role().toString()).field("kind", add.kind().toString());
    RecordFields.writeDetails(json, add);
    json.field("ts", add.signed().originTs()).field("sig", add.signed().requireSignature());
    json.field("chat_id", add.chat()).end();
  }

  /// Reads the fields of the current object. Does not verify the signature.
  ///
  /// @return the add as a function of its author, the link, which may come later in the body
  public static Function<Address, MemberOp> read(JsonReader in, Address newcomer, NodeId node) {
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
        case "kind" -> kind = in.oneOf(SubmittedOpJson.GROUP_KINDS);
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
      throw in.invalid("role", "can be node only in the roster");
    }
    boolean isConsent = kind == ChatKind.NETWORK && terms.has(Term.CONSENT);
    if (!terms.isEmpty() && !isConsent) {
      throw in.invalid("terms", "can have only the consent, in the roster");
    }
    Add add =
        new Add(
            in.required(chat, "chat_id"),
            in.required(kind, "kind"),
            role,
            in.required(prev, "prev"),
            terms,
            in.required(ts, "ts"),
            version,
            in.required(signature, "sig"));
    return link -> add.toOp(link, newcomer, node);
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

    MemberOp toOp(Address link, Address newcomer, NodeId node) {
      Signed signed = new Signed(link, ts, node, version, sig, 0);
      return MemberOp.of(
          chat, newcomer, OpType.ADD, role, kind, Bytes.EMPTY, "", prev, terms, signed);
    }
  }
}
