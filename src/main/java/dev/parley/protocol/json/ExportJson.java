package dev.parley.protocol.json;

import dev.parley.base.MalformedException;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;

/// A record as one line of an export file. The fields have the names of the HTTP API.
public final class ExportJson {

  /// The field that tells the kinds of line apart.
  public static final String TYPE = "type";

  private ExportJson() {}

  /// Returns a record's line, without the line feed.
  public static byte[] write(SignedRecord record) {
    JsonWriter json = new JsonWriter(768 + 2 * record.contentBytes()).object();
    json.field(TYPE, record.domain().kind());
    switch (record) {
      case Message message -> writeMessage(json, message);
      case MemberOp op -> writeOp(json, op);
      case Identity identity -> RecordFields.writeBlob(json, identity);
      case ReadMark mark -> writeReadMark(json, mark);
      case FileRecord file -> writeFile(json, file);
    }
    json.field("author", record.author());
    RecordFields.writeTimes(json, record.signed());
    RecordFields.writeSignature(json, record.signed());
    return json.end().toBytes();
  }

  /// Reads a line whose type has been taken. Checks its sizes and ids, but not its signature.
  ///
  /// @throws MalformedException if a field is invalid, missing or unknown
  public static SignedRecord read(Domain domain, StrictFields in) {
    Signed signed = RecordFields.readSigned(in, "author");
    SignedRecord record =
        switch (domain) {
          case MESSAGES -> withId(in, "msg_id", RecordFields.readMessage(in, signed));
          case MEMBERS -> withId(in, "op_id", readOp(in, signed));
          case IDENTITY -> RecordFields.readIdentity(in, signed);
          case READS -> readReadMark(in, signed);
          case FILES -> readFile(in, signed);
        };
    in.end();
    return record;
  }

  private static SignedRecord withId(FieldSource in, String name, SignedRecord record) {
    if (!in.parsed(name, Hash::parse).equals(record.key())) {
      throw new MalformedException(name, "does not match the rest of the line");
    }
    return record;
  }

  private static void writeMessage(JsonWriter json, Message message) {
    json.field("msg_id", message.key()).field("chat_id", message.chat());
    json.field("kind", message.kind().toString());
    RecordFields.writePeer(json, message.peer());
    RecordFields.writeContent(json, message);
  }

  private static void writeOp(JsonWriter json, MemberOp op) {
    json.field("op_id", op.key()).field("chat_id", op.chat()).field("kind", op.kind().toString());
    RecordFields.writeAction(json, op);
    RecordFields.writeDetails(json, op);
  }

  private static MemberOp readOp(FieldSource in, Signed signed) {
    return RecordFields.readOp(in, RecordFields.readChat(in), signed);
  }

  private static void writeReadMark(JsonWriter json, ReadMark mark) {
    json.field("chat_id", mark.chat()).name("position").decimal(mark.position());
  }

  private static ReadMark readReadMark(FieldSource in, Signed signed) {
    return ReadMark.of(
        RecordFields.readChat(in), Hlc.parse(in.text("position"), "position"), signed);
  }

  private static void writeFile(JsonWriter json, FileRecord file) {
    json.field("chat_id", file.chat()).field("kind", file.kind().toString());
    RecordFields.writePeer(json, file.peer());
    json.field("file_id", file.fileId()).field("size", file.size());
  }

  private static FileRecord readFile(FieldSource in, Signed signed) {
    return FileRecord.of(
        RecordFields.readChat(in),
        in.constant("kind", ChatKind.class),
        RecordFields.readPeer(in),
        in.parsed("file_id", Hash::parse),
        in.number("size"),
        signed);
  }
}
