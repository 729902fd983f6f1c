package dev.parley.protocol.json;

import dev.parley.base.Utf8;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.Terms;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The fields that several JSON forms of a record share. The forms order them differently, so each
/// writes its own sequence of these groups of fields.
final class RecordFields {

  private RecordFields() {}

  /// Writes what a message says. A new field of a message belongs here and in the reader below.
  static void writeContent(JsonWriter json, Message message) {
    json.field("msg_type", message.type()).name("text").utf8(message.textUtf8());
    if (!message.control().isEmpty()) {
      json.name("control").base64(message.control());
    }
    writeDirective(json, message.directive());
  }

  static Message readMessage(FieldSource in, Signed signed) {
    return Message.checked(
        readChat(in),
        in.constant("kind", ChatKind.class),
        readPeer(in),
        in.oneByte("msg_type"),
        Utf8.encode(in.text("text"), "text"),
        in.has("control") ? in.base64("control") : Bytes.EMPTY,
        readDirective(in),
        signed);
  }

  static void writeDirective(JsonWriter json, Directive directive) {
    if (directive.isAddressed()) {
      json.name("to").array();
      directive.to().forEach(json::address);
      json.endArray();
    }
    if (!directive.erases().isEmpty()) {
      json.hashes("erases", directive.erases());
    }
    if (directive.until() != 0) {
      json.field("until", directive.until());
    }
  }

  private static Directive readDirective(FieldSource in) {
    return new Directive(
        in.has("to") ? in.list("to", Address::parse) : List.of(),
        in.has("erases") ? in.list("erases", Hash::parse) : List.of(),
        in.has("until") ? in.number("until") : 0);
  }

  /// Writes what an op does, and to whom.
  static void writeAction(JsonWriter json, MemberOp op) {
    json.field("op", op.type().toString()).field("target", op.target());
    json.field("role", op.role().toString());
  }

  /// Writes those optional fields of an op that are not empty.
  static void writeDetails(JsonWriter json, MemberOp op) {
    writeDetails(json, op, !op.title().isEmpty());
  }

  /// Writes the optional fields of an op, for a form that may have an empty title.
  static void writeDetails(JsonWriter json, MemberOp op, boolean withTitle) {
    if (!op.nonce().isEmpty()) {
      json.field("nonce", op.nonce());
    }
    if (withTitle) {
      json.field("title", op.title());
    }
    if (!op.prev().isEmpty()) {
      json.hashes("prev", op.prev());
    }
    if (!op.terms().isEmpty()) {
      json.name("terms").base64(op.terms().bytes());
    }
  }

  static MemberOp readOp(FieldSource in, Hash chat, Signed signed) {
    return MemberOp.of(
        chat,
        in.parsed("target", Address::parse),
        in.constant("op", OpType.class),
        in.constant("role", Role.class),
        in.constant("kind", ChatKind.class),
        in.has("nonce") ? Bytes.of(in.parsed("nonce", HexFormat.of()::parseHex)) : Bytes.EMPTY,
        in.has("title") ? in.text("title") : "",
        in.has("prev") ? in.list("prev", Hash::parse) : List.of(),
        in.has("terms") ? new Terms(in.base64("terms")) : Terms.NONE,
        signed);
  }

  static void writeBlob(JsonWriter json, Identity identity) {
    json.name("blob").base64(identity.blob());
  }

  static Identity readIdentity(FieldSource in, Signed signed) {
    return Identity.of(in.base64("blob"), signed);
  }

  static Hash readChat(FieldSource in) {
    return in.parsed("chat_id", Hash::parse);
  }

  static void writePeer(JsonWriter json, @Nullable Address peer) {
    if (peer != null) {
      json.field("peer", peer);
    }
  }

  static @Nullable Address readPeer(FieldSource in) {
    return in.has("peer") ? in.parsed("peer", Address::parse) : null;
  }

  /// Writes the signed time and the HLC timestamp.
  static void writeTimes(JsonWriter json, Signed signed) {
    json.field("ts", signed.originTs()).name("hlc").decimal(signed.hlc());
  }

  /// Writes the signature, and the node that it was made for.
  static void writeSignature(JsonWriter json, Signed signed) {
    json.field("origin", signed.origin().toString());
    json.field("sig", signed.requireSignature()).field("sig_version", signed.version());
  }

  /// Reads the author, the times and the signature of a record.
  ///
  /// @param author the name of the author's field
  static Signed readSigned(FieldSource in, String author) {
    return readSignedWithoutHlc(in, author).withHlc(Hlc.parse(in.text("hlc"), "hlc"));
  }

  static Signed readSignedWithoutHlc(FieldSource in, String author) {
    return new Signed(
        in.parsed(author, Address::parse),
        in.number("ts"),
        in.parsed("origin", NodeId::parse),
        in.oneByte("sig_version"),
        in.parsed("sig", Signature::parse),
        0);
  }
}
