package dev.parley.node.store.rows;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A stored message: a CBOR array without chat, HLC timestamp and id, which are in its key. The
/// origin's peer id is kept as its public key, and the signed time as its distance from the HLC
/// timestamp, which is at most a few seconds. A directive is an item of its own at the end.
public final class MessageValue {

  private static final int ITEMS = 10;
  private static final int PUBLIC_KEY = 33;

  /// The length of a value's beginning that contains author, type and kind.
  public static final int HEAD = 32;

  private MessageValue() {}

  public static byte[] encode(Message message) {
    Signed signed = message.signed();
    Directive directive = message.directive();
    CborOutput out =
        new CborOutput(192 + message.contentBytes())
            .array(directive.isNone() ? ITEMS : ITEMS + 1)
            .bytes(signed.author())
            .uint(message.type())
            .uint(message.kind().ordinal());
    if (message.peer() == null) {
      out.nil();
    } else {
      out.bytes(message.peer());
    }
    out.bytes(signed.origin().publicKey())
        .uint(zigzag(signed.originTs() - Hlc.physicalMs(signed.hlc())))
        .uint(signed.version())
        .bytes(signed.requireSignature())
        .text(message.textUtf8())
        .bytes(message.control());
    return (directive.isNone() ? out : out.bytes(directive.encode())).toArray();
  }

  /// Rebuilds the message from its row, and computes its id instead of taking it from the key.
  public static Message decode(byte[] key, byte[] value) {
    Message message = read(key, value);
    return Message.trusted(
        message.chat(),
        message.kind(),
        message.peer(),
        message.type(),
        message.textUtf8(),
        message.control(),
        message.directive(),
        message.signed());
  }

  /// Rebuilds the message without hashing.
  public static Message read(byte[] key, byte[] value) {
    return read(key, value, NodeId::ofPublicKey);
  }

  /// Rebuilds a message in a bulk read: `origins` looks up peer ids by public key.
  public static Message read(byte[] key, byte[] value, Function<byte[], NodeId> origins) {
    long hlc = MessageKeys.hlcOf(key);
    CborReader in = new CborReader(value);
    boolean hasDirective = in.array() > ITEMS;
    Address author = Address.of(in.bytes(Address.LENGTH));
    int type = in.uint(255);
    ChatKind kind = ChatKind.of(in.uint(2));
    Address peer = in.nil() ? null : Address.of(in.bytes(Address.LENGTH));
    NodeId origin = origins.apply(in.bytes(PUBLIC_KEY));
    long originTs = Hlc.physicalMs(hlc) + unzigzag(in.uint());
    int version = in.uint(255);
    Signature signature = Signature.of(in.bytes(Signature.LENGTH));
    byte[] text = in.trustedUtf8(Limits.TEXT_BYTES);
    Bytes control = Bytes.of(in.bytes(Limits.CONTROL_BYTES));
    Directive directive = hasDirective ? Directive.decode(in.bytes(value.length)) : Directive.NONE;
    in.end();
    Signed signed = new Signed(author, originTs, origin, version, signature, hlc);
    return Message.stored(
        MessageKeys.idOf(key),
        MessageKeys.chatOf(key),
        kind,
        peer,
        type,
        text,
        control,
        directive,
        signed);
  }

  /// Whether a stored message contributes to unread counts.
  public static boolean isRegular(byte[] value) {
    CborReader in = new CborReader(value);
    in.array();
    in.bytes(Address.LENGTH);
    return in.uint(255) == 0;
  }

  /// Reads only the author.
  public static Address author(byte[] value) {
    CborReader in = new CborReader(value);
    in.array();
    return Address.of(in.bytes(Address.LENGTH));
  }

  /// The user to whom a dialog's message is addressed.
  public static @Nullable Address peer(byte[] value) {
    CborReader in = new CborReader(value);
    in.array();
    in.bytes(Address.LENGTH);
    in.uint(255);
    in.uint(2);
    return in.nil() ? null : Address.of(in.bytes(Address.LENGTH));
  }

  /// The kind of chat that the author signed.
  public static ChatKind kind(byte[] value) {
    CborReader in = new CborReader(value);
    in.array();
    in.bytes(Address.LENGTH);
    in.uint(255);
    return ChatKind.of(in.uint(2));
  }

  private static long zigzag(long value) {
    return value << 1 ^ value >> 63;
  }

  private static long unzigzag(long value) {
    return value >>> 1 ^ -(value & 1);
  }
}
