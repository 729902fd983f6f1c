package dev.parley.protocol.json;

import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;

/// A message or an op in the body of `POST /records`. It has the fields of an export's line, except
/// for the type.
public final class ReuploadJson {

  private ReuploadJson() {}

  public static void writeMessage(JsonWriter json, Message message) {
    ApiJson.writeMessage(json, message);
  }

  /// Writes an op as its author has submitted it, and adds what that request only implied.
  public static void writeOp(JsonWriter json, MemberOp op) {
    json.object();
    SubmittedOpJson.writeFields(json, op);
    json.field("op_id", op.key()).field("chat_id", op.chat()).field("author", op.author());
    json.name("hlc").decimal(op.hlc()).field("origin", op.signed().origin().toString()).end();
  }

  /// Reads a record. Checks its sizes and ids, but not its signature.
  ///
  /// @throws MalformedException if a field is invalid, missing or unknown
  public static SignedRecord read(Domain domain, byte[] json) {
    return ExportJson.read(domain, StrictFields.parse(json));
  }
}
