package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.MembersPage.Member;
import dev.parley.node.bus.Preview;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.signal.Signal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes records, conversations and members as JSON. */
public final class RecordJsonWriter {

  private RecordJsonWriter() {}

  public static void message(JsonWriter json, Message message) {
    Signed signed = message.signed();
    json.object().field("msg_id", message.key()).field("chat_id", message.chat());
    json.field("kind", message.kind().toString()).field("author", signed.author());
    if (message.peer() != null) {
      json.field("peer", message.peer());
    }
    json.field("ts", signed.originTs()).name("hlc").decimal(signed.hlc());
    json.field("msg_type", message.type()).name("text").utf8(message.textUtf8());
    if (!message.control().isEmpty()) {
      json.name("control").base64(message.control());
    }
    proof(message.directive().writeTo(json), signed).end();
  }

  public static void signal(JsonWriter json, Signal signal) {
    json.object().field("chat_id", signal.chat()).field("author", signal.author());
    if (signal.peer() != null) {
      json.field("peer", signal.peer());
    }
    proof(json.field("ts", signal.signed().originTs()), signal.signed()).end();
  }

  public static void identity(JsonWriter json, Identity identity) {
    Signed signed = identity.signed();
    json.object().field("address", signed.author()).name("blob").base64(identity.blob());
    json.field("ts", signed.originTs()).name("hlc").decimal(signed.hlc());
    proof(json, signed).end();
  }

  /**
   * Writes one inbox entry.
   *
   * @param withMessage false to omit the preview of the newest message
   */
  static void conversation(JsonWriter json, Conversation conversation, boolean withMessage) {
    json.object().field("chat_id", conversation.chat());
    json.field("kind", conversation.kind().toString());
    if (conversation.peer() != null) {
      json.field("peer", conversation.peer());
    } else {
      json.field("title", conversation.title());
    }
    json.field("accepted", conversation.accepted());
    Preview last = conversation.last();
    if (last != null) {
      json.name("last_hlc").decimal(last.hlc());
      if (withMessage && last.message() != null) {
        message(json.name("last"), last.message());
      }
    }
    json.field("unread", conversation.unread());
    json.field("unread_capped", conversation.unreadCapped());
    json.name("read_position").decimal(conversation.readPosition());
    read(json, "peer_read", conversation.peerRead());
    json.end();
  }

  /** Writes a read position; nothing if it is null. */
  static void read(JsonWriter json, String name, @Nullable ReadPosition read) {
    if (read != null) {
      json.name(name).object().name("position").decimal(read.position());
      json.field("ts", read.ts()).end();
    }
  }

  public static void op(JsonWriter json, MemberOp op) {
    opFields(json.object(), op).end();
  }

  /**
   * Writes a membership op as an event.
   *
   * @param standing the receiver's role after the op, null if not a member
   */
  public static void op(JsonWriter json, MemberOp op, @Nullable Role standing) {
    opFields(json.object().field("chat_id", op.chat()), op).name("standing");
    (standing == null ? json.nullValue() : json.string(standing.toString())).end();
  }

  private static JsonWriter opFields(JsonWriter json, MemberOp op) {
    Signed signed = op.signed();
    json.field("op_id", op.key()).field("op", op.type().toString());
    json.field("target", op.target()).field("role", op.role().toString());
    json.field("kind", op.kind().toString());
    if (!op.nonce().isEmpty()) {
      json.field("nonce", op.nonce());
    }
    if (!op.title().isEmpty()) {
      json.field("title", op.title());
    }
    if (!op.prev().isEmpty()) {
      hashes(json, "prev", op.prev());
    }
    if (!op.terms().isEmpty()) {
      json.name("terms").base64(op.terms().bytes());
    }
    json.field("author", signed.author()).name("ts").number(signed.originTs());
    json.name("hlc").decimal(signed.hlc());
    return proof(json, signed);
  }

  /**
   * Writes a read mark as an event.
   *
   * @param peer the other user of the dialog
   */
  public static void read(JsonWriter json, ReadMark mark, ChatKind kind, @Nullable Address peer) {
    json.object().field("chat_id", mark.chat()).field("kind", kind.toString());
    if (peer != null) {
      json.field("peer", peer);
    }
    json.field("author", mark.signed().author()).name("position").decimal(mark.position());
    json.name("hlc").decimal(mark.signed().hlc()).end();
  }

  public static void hashes(JsonWriter json, String name, List<Hash> hashes) {
    json.name(name).array();
    hashes.forEach(json::hex);
    json.endArray();
  }

  static void member(JsonWriter json, Member member) {
    json.object().field("address", member.address()).field("role", member.role().toString());
    if (member.rank() > 0) {
      json.name("rank").number(member.rank());
    }
    json.field("added_by", requireNonNull(member.by()));
    if (member.inviter() != null) {
      json.field("inviter", member.inviter());
    }
    json.name("since").decimal(member.since());
    json.field("since_ts", Hlc.physicalMs(member.since()));
    read(json, "read", member.read());
    json.end();
  }

  private static JsonWriter proof(JsonWriter json, Signed signed) {
    json.field("origin", signed.origin().toString()).field("sig", signed.requireSignature());
    return json.field("sig_version", signed.version());
  }
}
