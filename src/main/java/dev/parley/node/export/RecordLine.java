package dev.parley.node.export;

import dev.parley.base.MalformedException;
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
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** A record as one line of an export file. The fields have the names of the HTTP API. */
public final class RecordLine {

  static final String TYPE = "type";

  private RecordLine() {}

  static byte[] encode(SignedRecord record) {
    JsonWriter json = new JsonWriter(768 + 2 * record.contentBytes()).object();
    json.field(TYPE, record.domain().kind());
    JsonWriter content =
        switch (record.domain()) {
          case MESSAGES -> write(json, (Message) record);
          case MEMBERS -> write(json, (MemberOp) record);
          case IDENTITY -> json.name("blob").base64(((Identity) record).blob());
          case READS -> write(json, (ReadMark) record);
          case FILES -> write(json, (FileRecord) record);
        };
    Signed signed = record.signed();
    content.field("author", signed.author()).field("ts", signed.originTs());
    content.name("hlc").decimal(signed.hlc()).field("origin", signed.origin().toString());
    content.field("sig", signed.requireSignature()).field("sig_version", signed.version());
    return content.end().toBytes();
  }

  private static JsonWriter write(JsonWriter json, Message message) {
    json.field("msg_id", message.key()).field("chat_id", message.chat());
    json.field("kind", message.kind().toString());
    if (message.peer() != null) {
      json.field("peer", message.peer());
    }
    json.field("msg_type", message.type()).name("text").utf8(message.textUtf8());
    if (!message.control().isEmpty()) {
      json.name("control").base64(message.control());
    }
    return message.directive().writeTo(json);
  }

  private static JsonWriter write(JsonWriter json, MemberOp op) {
    json.field("op_id", op.key()).field("chat_id", op.chat()).field("kind", op.kind().toString());
    json.field("op", op.type().toString()).field("target", op.target());
    json.field("role", op.role().toString());
    if (!op.nonce().isEmpty()) {
      json.field("nonce", op.nonce());
    }
    if (!op.title().isEmpty()) {
      json.field("title", op.title());
    }
    if (!op.prev().isEmpty()) {
      json.name("prev").array();
      op.prev().forEach(json::hex);
      json.endArray();
    }
    return op.terms().isEmpty() ? json : json.name("terms").base64(op.terms().bytes());
  }

  private static JsonWriter write(JsonWriter json, FileRecord file) {
    json.field("chat_id", file.chat()).field("kind", file.kind().toString());
    if (file.peer() != null) {
      json.field("peer", file.peer());
    }
    return json.field("file_id", file.fileId()).field("size", file.size());
  }

  private static JsonWriter write(JsonWriter json, ReadMark mark) {
    return json.field("chat_id", mark.chat()).name("position").decimal(mark.position());
  }

  /**
   * Reads a record as the HTTP API lists it. That is its line without the type.
   *
   * @throws MalformedException if its sizes or ids are wrong. The signature is not checked
   */
  public static SignedRecord decode(Domain domain, byte[] json) {
    return decode(domain.kind(), LineFields.parse(json));
  }

  /** Reads a record and checks its sizes and ids, but not its signature. */
  static SignedRecord decode(String type, LineFields in) {
    Domain domain = Domain.ofKind(type);
    Signed signed =
        new Signed(
            in.parsed("author", Address::parse),
            in.number("ts"),
            in.parsed("origin", NodeId::parse),
            in.oneByte("sig_version"),
            in.parsed("sig", Signature::parse),
            Hlc.parse(in.text("hlc"), "hlc"));
    SignedRecord record =
        switch (domain) {
          case MESSAGES -> withId(in, "msg_id", readMessage(in, signed));
          case MEMBERS -> withId(in, "op_id", readOp(in, signed));
          case IDENTITY -> Identity.of(base64(in, "blob"), signed);
          case READS -> ReadMark.of(chat(in), Hlc.parse(in.text("position"), "position"), signed);
          case FILES -> readFile(in, signed);
        };
    in.end();
    return record;
  }

  private static Message readMessage(LineFields in, Signed signed) {
    return Message.checked(
        chat(in),
        in.oneOf("kind", ChatKind.values()),
        in.has("peer") ? in.parsed("peer", Address::parse) : null,
        in.oneByte("msg_type"),
        Utf8.encode(in.text("text"), "text"),
        in.has("control") ? base64(in, "control") : Bytes.EMPTY,
        new Directive(
            in.has("to") ? in.list("to", Address::parse) : List.of(),
            in.has("erases") ? in.list("erases", Hash::parse) : List.of(),
            in.has("until") ? in.number("until") : 0),
        signed);
  }

  private static FileRecord readFile(LineFields in, Signed signed) {
    return FileRecord.of(
        chat(in),
        in.oneOf("kind", ChatKind.values()),
        in.has("peer") ? in.parsed("peer", Address::parse) : null,
        in.parsed("file_id", Hash::parse),
        in.number("size"),
        signed);
  }

  private static MemberOp readOp(LineFields in, Signed signed) {
    return MemberOp.of(
        chat(in),
        in.parsed("target", Address::parse),
        in.oneOf("op", OpType.values()),
        in.oneOf("role", Role.values()),
        in.oneOf("kind", ChatKind.values()),
        in.has("nonce") ? Bytes.of(in.parsed("nonce", HexFormat.of()::parseHex)) : Bytes.EMPTY,
        in.has("title") ? in.text("title") : "",
        in.has("prev") ? in.list("prev", Hash::parse) : List.of(),
        in.has("terms") ? new Terms(base64(in, "terms")) : Terms.NONE,
        signed);
  }

  private static SignedRecord withId(LineFields in, String name, SignedRecord record) {
    if (!in.parsed(name, Hash::parse).equals(record.key())) {
      throw new MalformedException(name, "does not match the rest of the line");
    }
    return record;
  }

  private static Hash chat(LineFields in) {
    return in.parsed("chat_id", Hash::parse);
  }

  private static Bytes base64(LineFields in, String name) {
    return Bytes.of(in.parsed(name, Base64.getDecoder()::decode));
  }
}
