package dev.parley.protocol.json;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import java.util.HexFormat;
import java.util.List;

/// An op as its author submits it to a group: `{op, target, role?, kind, nonce?, title?, prev?,
/// terms?, ts, sig, sig_version?}`. The request implies the chat, the author and the origin.
public final class SubmittedOpJson {

  public static final List<ChatKind> GROUP_KINDS =
      List.of(ChatKind.GROUP, ChatKind.CHANNEL, ChatKind.NETWORK);

  private SubmittedOpJson() {}

  public static void write(JsonWriter json, MemberOp op) {
    json.object();
    writeFields(json, op);
    json.end();
  }

  static void writeFields(JsonWriter json, MemberOp op) {
    Signed signed = op.signed();
    RecordFields.writeAction(json, op);
    json.field("kind", op.kind().toString());
    RecordFields.writeDetails(json, op, hasTitle(op.type()));
    json.field("ts", signed.originTs());
    json.field("sig", signed.requireSignature()).field("sig_version", signed.version());
  }

  /// Reads the fields of the current object. Does not verify the signature.
  ///
  /// @throws MalformedException if each field is valid, but together they are no op of this chat
  public static MemberOp read(JsonReader in, Hash chat, Address author, NodeId node) {
    OpType type = null;
    Address target = null;
    Role role = Role.MEMBER;
    ChatKind kind = null;
    Bytes nonce = Bytes.EMPTY;
    String title = "";
    List<Hash> prev = List.of();
    Terms terms = Terms.NONE;
    Long ts = null;
    Signature signature = null;
    int version = SigningString.PLAIN;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      switch (field) {
        case "op" -> type = in.oneOf(List.of(OpType.values()));
        case "target" -> target = in.parsed(Address::parse);
        case "role" -> role = in.oneOf(List.of(Role.values()));
        case "kind" -> kind = in.oneOf(GROUP_KINDS);
        case "nonce" -> nonce = readNonce(in);
        case "title" -> title = in.string();
        case "prev" -> prev = in.strings(Limits.PREV_OPS, Hash::parse);
        case "terms" -> terms = readTerms(in);
        case "ts" -> ts = in.number(0, Long.MAX_VALUE);
        case "sig" -> signature = in.parsed(Signature::parse);
        case "sig_version" -> version = (int) in.number(1, 2);
        default -> throw in.unknown();
      }
    }
    in.required(type, "op");
    in.required(target, "target");
    in.required(kind, "kind");
    if (hasTitle(type) && !target.equals(author)) {
      throw in.invalid("target", "must be yourself in a " + type);
    }
    long time = in.required(ts, "ts");
    Signed signed = new Signed(author, time, node, version, in.required(signature, "sig"), 0);
    return MemberOp.of(chat, target, type, role, kind, nonce, title, prev, terms, signed);
  }

  private static boolean hasTitle(OpType type) {
    return type == OpType.CREATE || type == OpType.SET_TITLE;
  }

  public static Terms readTerms(JsonReader in) {
    try {
      return new Terms(in.base64(Limits.TITLE_TERMS_BYTES));
    } catch (MalformedException malformed) {
      throw in.invalid(malformed.reason());
    }
  }

  public static Bytes readNonce(JsonReader in) {
    String hex = in.string();
    if (hex.length() == 2 * Limits.NONCE_BYTES) {
      try {
        return Bytes.of(HexFormat.of().parseHex(hex));
      } catch (IllegalArgumentException notHex) {
        // Falls through to the validation error.
      }
    }
    throw in.invalid("must be " + 2 * Limits.NONCE_BYTES + " hex digits");
  }
}
