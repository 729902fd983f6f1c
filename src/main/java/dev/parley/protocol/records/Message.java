package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.SignedMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A message in a chat. Nodes don't interpret its content.
public final class Message implements SignedRecord, SignedMessage {

  private static final byte[] NO_PEER = new byte[Address.LENGTH];

  private final Hash chat;
  private final ChatKind kind;
  private final @Nullable Address peer;
  private final int type;
  private final byte[] text;
  private final Bytes control;
  private final Directive directive;
  private final Signed signed;
  private final Hash id;

  /// The content digest, computed lazily, since reading a stored message does not need it.
  private @Nullable Hash digest;

  private Message(
      Hash chat,
      ChatKind kind,
      @Nullable Address peer,
      int type,
      byte[] text,
      Bytes control,
      Directive directive,
      Signed signed,
      @Nullable Hash digest,
      Hash id) {
    this.chat = chat;
    this.kind = kind;
    this.peer = peer;
    this.type = type;
    this.text = text;
    this.control = control;
    this.directive = directive;
    this.signed = signed;
    this.digest = digest;
    this.id = id;
  }

  /// Creates a direct message.
  public static Message dialog(Address peer, int type, String text, Bytes control, Signed signed) {
    return dialog(peer, type, text, control, Directive.NONE, signed);
  }

  public static Message dialog(
      Address peer, int type, String text, Bytes control, Directive directive, Signed signed) {
    Hash chat = Ids.dmChat(signed.author(), peer);
    return checked(
        chat, ChatKind.DM, peer, type, Utf8.encode(text, "text"), control, directive, signed);
  }

  /// Creates a message to a group or channel.
  public static Message group(
      Hash chat, ChatKind kind, int type, String text, Bytes control, Signed signed) {
    return group(chat, kind, type, text, control, Directive.NONE, signed);
  }

  public static Message group(
      Hash chat,
      ChatKind kind,
      int type,
      String text,
      Bytes control,
      Directive directive,
      Signed signed) {
    return checked(chat, kind, null, type, Utf8.encode(text, "text"), control, directive, signed);
  }

  /// Creates and checks a message of any kind. `text` is UTF-8 and isn't copied.
  public static Message checked(
      Hash chat,
      ChatKind kind,
      @Nullable Address peer,
      int type,
      byte[] text,
      Bytes control,
      Directive directive,
      Signed signed) {
    check(type, text, control, directive);
    checkChat(chat, kind, peer, signed.author());
    return trusted(chat, kind, peer, type, text, control, directive, signed);
  }

  /// Rebuilds a message that was checked before it was stored, and hashes it for its id.
  public static Message trusted(
      Hash chat,
      ChatKind kind,
      @Nullable Address peer,
      int type,
      byte[] text,
      Bytes control,
      Directive directive,
      Signed signed) {
    Hash digest = Hash.of(Blake3.hash(content(chat, kind, peer, type, text, control, directive)));
    Hash id = Ids.message(signed.author(), signed.originTs(), digest);
    return new Message(chat, kind, peer, type, text, control, directive, signed, digest, id);
  }

  /// Rebuilds a stored message whose id is known, without hashing it.
  public static Message stored(
      Hash id,
      Hash chat,
      ChatKind kind,
      @Nullable Address peer,
      int type,
      byte[] text,
      Bytes control,
      Directive directive,
      Signed signed) {
    return new Message(chat, kind, peer, type, text, control, directive, signed, null, id);
  }

  private static void check(int type, byte[] text, Bytes control, Directive directive) {
    if (type < 0 || type > 255) {
      throw new MalformedException("msg_type", "must be 0 to 255");
    }
    if (text.length > Limits.TEXT_BYTES) {
      throw new MalformedException(
          "text", "must be at most " + Limits.TEXT_BYTES + " bytes of UTF-8");
    }
    if (control.length() > Limits.CONTROL_BYTES) {
      throw new MalformedException("control", "must be at most " + Limits.CONTROL_BYTES + " bytes");
    }
    if (text.length == 0 && control.isEmpty() && directive.erases().isEmpty()) {
      throw new MalformedException("text", "must not be empty without control");
    }
  }

  static void checkChat(Hash chat, ChatKind kind, @Nullable Address peer, Address author) {
    if (kind == ChatKind.NETWORK) {
      throw new MalformedException("kind", "must not be 3: a network's roster has no messages");
    }
    if ((kind == ChatKind.DM) != (peer != null)) {
      throw new MalformedException("peer", "must be there for a dm and only for a dm");
    }
    if (peer != null && !chat.equals(Ids.dmChat(author, peer))) {
      throw new MalformedException("chat_id", "must derive from author and peer");
    }
  }

  private static byte[] content(
      Hash chat,
      ChatKind kind,
      @Nullable Address peer,
      int type,
      byte[] text,
      Bytes control,
      Directive directive) {
    byte[] end = directive.encode();
    ByteBuffer content =
        ByteBuffer.allocate(
            Hash.LENGTH
                + 1
                + Address.LENGTH
                + 1
                + 4
                + text.length
                + 4
                + control.length()
                + end.length);
    content.put(chat.view()).put((byte) kind.ordinal());
    content.put(peer == null ? NO_PEER : peer.view()).put((byte) type);
    content.putInt(text.length).put(text);
    content.putInt(control.length()).put(control.view()).put(end);
    return content.array();
  }

  @Override
  public byte[] content() {
    return content(chat, kind, peer, type, text, control, directive);
  }

  @Override
  public Address author() {
    return signed.author();
  }

  /// Returns the HLC timestamp, which orders the chat; 0 before a node has assigned one.
  @Override
  public long hlc() {
    return signed.hlc();
  }

  @Override
  public long ts() {
    return signed.originTs();
  }

  @Override
  public Hash chat() {
    return chat;
  }

  @Override
  public ChatKind kind() {
    return kind;
  }

  @Override
  public @Nullable Address peer() {
    return peer;
  }

  @Override
  public int type() {
    return type;
  }

  @Override
  public String text() {
    return new String(text, StandardCharsets.UTF_8);
  }

  /// The text as UTF-8; the caller must not change it.
  public byte[] textUtf8() {
    return text;
  }

  @Override
  public Bytes control() {
    return control;
  }

  /// How nodes treat the message; [Directive#NONE] for most.
  public Directive directive() {
    return directive;
  }

  @Override
  public boolean isAtLeastAsNewAs(SignedRecord other) {
    return true; // The key is a hash of the content.
  }

  @Override
  public int contentBytes() {
    return text.length + control.length() + directive.encodedLength();
  }

  @Override
  public Domain domain() {
    return Domain.MESSAGES;
  }

  @Override
  public Signed signed() {
    return signed;
  }

  @Override
  public Hash digest() {
    if (digest == null) {
      digest = Hash.of(Blake3.hash(content()));
    }
    return digest;
  }

  /// The id of the message.
  @Override
  public Hash key() {
    return id;
  }

  @Override
  public Message withHlc(long hlc) {
    return new Message(
        chat, kind, peer, type, text, control, directive, signed.withHlc(hlc), digest, id);
  }
}
