package dev.parley.protocol.json;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.signal.Signal;
import org.jspecify.annotations.Nullable;

/// Records as the HTTP API lists them, in responses and in events. The readers check sizes and ids,
/// but no signature. The writers are on the node's path of every read and delivery, so they stream.
public final class ApiJson {

  private ApiJson() {}

  public static void writeMessage(JsonWriter json, Message message) {
    json.object().field("msg_id", message.key()).field("chat_id", message.chat());
    json.field("kind", message.kind().toString()).field("author", message.author());
    RecordFields.writePeer(json, message.peer());
    RecordFields.writeTimes(json, message.signed());
    RecordFields.writeContent(json, message);
    RecordFields.writeSignature(json, message.signed());
    json.end();
  }

  public static Message readMessage(FieldSource in) {
    Message message = RecordFields.readMessage(in, RecordFields.readSigned(in, "author"));
    if (!message.key().equals(in.parsed("msg_id", Hash::parse))) {
      throw new MalformedException("msg_id", "does not belong to the message");
    }
    return message;
  }

  /// Writes a directive as an object of its own. A request to send a message has these fields.
  public static void writeDirective(JsonWriter json, Directive directive) {
    json.object();
    RecordFields.writeDirective(json, directive);
    json.end();
  }

  /// Writes an op for the list of its group, without the chat id.
  public static void writeOp(JsonWriter json, MemberOp op) {
    json.object();
    writeOpFields(json, op);
    json.end();
  }

  /// Writes an op as an event.
  ///
  /// @param standing the receiver's role after the op, null if not a member
  public static void writeOpEvent(JsonWriter json, MemberOp op, @Nullable Role standing) {
    json.object().field("chat_id", op.chat());
    writeOpFields(json, op);
    json.name("standing");
    (standing == null ? json.nullValue() : json.string(standing.toString())).end();
  }

  private static void writeOpFields(JsonWriter json, MemberOp op) {
    json.field("op_id", op.key());
    RecordFields.writeAction(json, op);
    json.field("kind", op.kind().toString());
    RecordFields.writeDetails(json, op);
    json.field("author", op.author());
    RecordFields.writeTimes(json, op.signed());
    RecordFields.writeSignature(json, op.signed());
  }

  public static MemberOp readOp(FieldSource in, Hash chat) {
    MemberOp op = RecordFields.readOp(in, chat, RecordFields.readSigned(in, "author"));
    if (!op.key().equals(in.parsed("op_id", Hash::parse))) {
      throw new MalformedException("op_id", "does not belong to the op");
    }
    return op;
  }

  public static void writeIdentity(JsonWriter json, Identity identity) {
    json.object().field("address", identity.author());
    RecordFields.writeBlob(json, identity);
    RecordFields.writeTimes(json, identity.signed());
    RecordFields.writeSignature(json, identity.signed());
    json.end();
  }

  public static Identity readIdentity(FieldSource in) {
    return RecordFields.readIdentity(in, RecordFields.readSigned(in, "address"));
  }

  public static void writeSignal(JsonWriter json, Signal signal) {
    json.object().field("chat_id", signal.chat()).field("author", signal.author());
    RecordFields.writePeer(json, signal.peer());
    json.field("ts", signal.signed().originTs());
    RecordFields.writeSignature(json, signal.signed());
    json.end();
  }

  public static Signal readSignal(FieldSource in) {
    return new Signal(
        RecordFields.readChat(in),
        RecordFields.readPeer(in),
        RecordFields.readSignedWithoutHlc(in, "author"));
  }

  /// Writes a read position as a field of the current object; nothing if it is null.
  public static void writePosition(JsonWriter json, String name, @Nullable ReadPosition read) {
    if (read != null) {
      json.name(name).object().name("position").decimal(read.position());
      json.field("ts", read.ts()).end();
    }
  }

  public static ReadPosition readPosition(FieldSource in) {
    return new ReadPosition(Hlc.parse(in.text("position"), "position"), in.number("ts"));
  }
}
