package dev.parley.client.http;

import static dev.parley.client.http.JsonFields.number;
import static dev.parley.client.http.JsonFields.text;
import static dev.parley.client.http.JsonFields.texts;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.client.content.SendConditions;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Converts records from and to the API's JSON. Verifies the id and signature of those it reads. */
public final class RecordJson {

  private static final Signatures SIGNATURES = new Signatures(Secp256k1.load());

  private RecordJson() {}

  public static JsonObject message(Message message) {
    JsonObject json = new JsonObject();
    json.put("msg_id", message.key().toHex()).put("chat_id", message.chat().toHex());
    json.put("kind", message.kind().toString()).put("author", message.author().toString());
    if (message.peer() != null) {
      json.put("peer", message.peer().toString());
    }
    json.put("ts", message.signed().originTs()).put("hlc", Long.toString(message.hlc()));
    json.put("msg_type", message.type()).put("text", message.text());
    if (!message.control().isEmpty()) {
      json.put("control", base64(message.control()));
    }
    put(json, message.directive());
    return putSigned(json, message.signed());
  }

  public static void put(JsonObject json, Directive directive) {
    if (directive.isAddressed()) {
      json.put("to", new JsonArray(directive.to().stream().map(Address::toString).toList()));
    } else if (!directive.erases().isEmpty()) {
      json.put("erases", new JsonArray(directive.erases().stream().map(Hash::toHex).toList()));
    }
    if (directive.until() != 0) {
      json.put("until", directive.until());
    }
  }

  private static Directive directive(JsonObject json) {
    List<String> to = json.containsKey("to") ? texts(json, "to") : List.of();
    return new Directive(
        to.stream().map(Address::parse).toList(),
        json.containsKey("erases") ? hashes(json, "erases") : List.of(),
        json.getLong("until", 0L));
  }

  /** Encodes the versions of cached identities for a conditional request. */
  public static JsonArray versions(Map<Address, Identity.Version> versions) {
    JsonArray json = new JsonArray();
    versions.forEach((user, version) ->
        json.add(
            new JsonObject()
                .put("address", user.toString())
                .put("ts", version.ts())
                .put("digest", version.digest().toHex())));
    return json;
  }

  public static JsonObject identity(Identity identity) {
    JsonObject json = new JsonObject();
    json.put("address", identity.author().toString()).put("blob", base64(identity.blob()));
    json.put("ts", identity.signed().originTs()).put("hlc", Long.toString(identity.hlc()));
    return putSigned(json, identity.signed());
  }

  /** Encodes an op in the format of a client's request. */
  public static JsonObject op(MemberOp op) {
    JsonObject json = new JsonObject();
    json.put("op", op.type().toString()).put("target", op.target().toString());
    json.put("role", op.role().toString()).put("kind", op.kind().toString());
    if (!op.nonce().isEmpty()) {
      json.put("nonce", op.nonce().toHex());
    }
    if (op.type() == OpType.CREATE || op.type() == OpType.SET_TITLE) {
      json.put("title", op.title());
    }
    if (!op.prev().isEmpty()) {
      json.put("prev", new JsonArray(op.prev().stream().map(Hash::toHex).toList()));
    }
    if (!op.terms().isEmpty()) {
      json.put("terms", base64(op.terms().bytes()));
    }
    json.put("ts", op.signed().originTs()).put("sig", op.signed().requireSignature().toHex());
    return json.put("sig_version", op.signed().version());
  }

  /** Encodes an op in the format of a node's listing. */
  public static JsonObject listedOp(MemberOp op) {
    JsonObject json = op(op).put("op_id", op.key().toHex()).put("chat_id", op.chat().toHex());
    json.put("author", op.author().toString()).put("hlc", Long.toString(op.hlc()));
    return putSigned(json, op.signed());
  }

  /**
   * Parses and verifies a message.
   *
   * @throws MalformedException if it is invalid, or not signed by its author
   */
  public static Message readMessage(JsonObject json) {
    Signed signed = signed(json, "author");
    String peer = json.getString("peer");
    Message message =
        Message.checked(
            hash(json, "chat_id"),
            kind(json),
            peer == null ? null : Address.parse(peer),
            number(json, "msg_type").intValue(),
            Utf8.encode(text(json, "text"), "text"),
            control(json),
            directive(json),
            signed);
    if (!message.key().equals(hash(json, "msg_id"))) {
      throw new MalformedException("msg_id", "does not belong to the message");
    }
    return verified(message);
  }

  /** Parses and verifies an op of a group. */
  public static MemberOp readOp(JsonObject json, Hash chat) {
    return verified(readOp(json, chat, signed(json, "author")));
  }

  /** Parses an op and checks its id, but not its signature. */
  public static MemberOp readOp(JsonObject json, Hash chat, Signed signed) {
    String nonce = json.getString("nonce");
    MemberOp op =
        MemberOp.of(
            chat,
            Address.parse(text(json, "target")),
            constant(OpType.class, text(json, "op"), "op"),
            constant(Role.class, text(json, "role"), "role"),
            kind(json),
            nonce == null ? Bytes.EMPTY : Bytes.of(HexFormat.of().parseHex(nonce)),
            json.getString("title", ""),
            json.containsKey("prev") ? hashes(json, "prev") : List.of(),
            json.containsKey("terms") ? new Terms(bytes(json, "terms")) : Terms.NONE,
            signed);
    if (!op.key().equals(hash(json, "op_id"))) {
      throw new MalformedException("op_id", "does not belong to the op");
    }
    return op;
  }

  /** Parses and verifies an identity. */
  public static Identity readIdentity(JsonObject json) {
    return verified(Identity.of(bytes(json, "blob"), signed(json, "address")));
  }

  public static Signal readSignal(JsonObject json) {
    Address peer = json.containsKey("peer") ? Address.parse(text(json, "peer")) : null;
    Signal signal = new Signal(hash(json, "chat_id"), peer, signed(json, "author", 0));
    if (!SIGNATURES.verify(signal)) {
      throw new MalformedException("sig", "is not a valid signature of the author");
    }
    return signal;
  }

  private static <R extends SignedRecord> R verified(R record) {
    Signed signed = record.signed();
    if (Math.abs(Hlc.physicalMs(signed.hlc()) - signed.originTs()) > Limits.MAX_HLC_DISTANCE_MS) {
      throw new MalformedException("hlc", "is too far from the signed time");
    }
    if (!SIGNATURES.verify(record)) {
      throw new MalformedException("sig", "is not a valid signature of the author");
    }
    return record;
  }

  private static Signed signed(JsonObject json, String author) {
    return signed(json, author, Hlc.parse(text(json, "hlc"), "hlc"));
  }

  private static Signed signed(JsonObject json, String author, long hlc) {
    return new Signed(
        Address.parse(text(json, author)),
        number(json, "ts").longValue(),
        NodeId.parse(text(json, "origin")),
        number(json, "sig_version").intValue(),
        Signature.parse(text(json, "sig")),
        hlc);
  }

  private static JsonObject putSigned(JsonObject json, Signed signed) {
    return json.put("origin", signed.origin().toString())
        .put("sig", signed.requireSignature().toHex())
        .put("sig_version", signed.version());
  }

  public static Hash hash(JsonObject json, String field) {
    return Hash.parse(text(json, field));
  }

  public static List<Hash> hashes(JsonObject json, String field) {
    return texts(json, field).stream().map(Hash::parse).toList();
  }

  public static ChatKind kind(JsonObject json) {
    return constant(ChatKind.class, text(json, "kind"), "kind");
  }

  public static <E extends Enum<E>> E constant(Class<E> type, String name, String field) {
    try {
      return Enum.valueOf(type, name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new MalformedException(field, "is unknown");
    }
  }

  /** The control of a message, empty if there is none. */
  public static Bytes control(JsonObject json) {
    return json.getString("control") == null ? Bytes.EMPTY : bytes(json, "control");
  }

  public static Bytes bytes(JsonObject json, String field) {
    try {
      return Bytes.of(Base64.getDecoder().decode(text(json, field)));
    } catch (IllegalArgumentException e) {
      throw new MalformedException(field, "must be base64");
    }
  }

  public static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.view());
  }

  /** Adds the conditions of a message to the body of its request. */
  public static void put(JsonObject body, SendConditions conditions) {
    JsonObject json = new JsonObject();
    if (conditions.opsCursor() != null) {
      json.put("ops", conditions.opsCursor());
    }
    if (conditions.rosterCursor() != null) {
      json.put("roster", conditions.rosterCursor());
    }
    if (conditions.identities() != null) {
      json.put("identities", versions(conditions.identities()));
    }
    if (conditions.record() != null) {
      json.put("record", conditions.record().toHex());
    }
    if (!json.isEmpty()) {
      body.put("if", json);
    }
  }
}
