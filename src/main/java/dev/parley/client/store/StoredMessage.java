package dev.parley.client.store;

import static java.util.Objects.requireNonNull;

import dev.parley.client.content.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A verified message in the local store. It is decrypted if its key is available, or a tombstone
/// if it was erased.
public final class StoredMessage {

  private static final int NOT_ENCRYPTED = 0;
  private static final int ENCRYPTED = 1;
  private static final int SHARED = 2;
  private static final int FIRST_REASON = 3;

  /// The category of a row. The ordinals are persisted, so do not reorder the constants.
  enum Kind {
    /// A user-visible message.
    SHOWN,
    /// A change of a dialog's timer, which is also user-visible.
    TIMER,
    /// A control message between clients, or an undecryptable message that may turn out to be a
    /// change.
    CONTROL,
    CHANGE,
    KEY_REQUEST
  }

  private final ReadMessage read;
  private final Posted posted;

  /// The id of the first attempt, if this message is a repeat; see [Repeats].
  private final @Nullable Hash firstAttempt;

  private final boolean isLate;

  private StoredMessage(
      ReadMessage read,
      long receivedAt,
      Posted.@Nullable Erased erased,
      @Nullable Hash firstAttempt,
      boolean isLate) {
    boolean isEncrypted = !(read.protection() instanceof Protection.None);
    Posted whole =
        Posted.of(read.message(), read.content(), isEncrypted, read.isShared(), receivedAt);
    this.read = read;
    this.posted = erased == null ? whole : whole.erase(erased);
    this.firstAttempt = firstAttempt;
    this.isLate = isLate;
  }

  /// Wraps a newly arrived message. The ciphertext is kept only if it could not be decrypted.
  public static StoredMessage of(ReadMessage read, long nowMs) {
    Message message = read.message();
    Hash first =
        read.protection() instanceof Protection.Unreadable ? null : Repeats.firstAttemptOf(message);
    return new StoredMessage(
        new ReadMessage(message, message, read.protection()), nowMs, null, first, false);
  }

  public ReadMessage read() {
    return read;
  }

  public Posted posted() {
    return posted;
  }

  public Hash id() {
    return posted.id();
  }

  public Hash chat() {
    return read.message().chat();
  }

  public Position position() {
    return Position.of(read.message());
  }

  @Nullable Hash firstAttempt() {
    return firstAttempt;
  }

  /// Whether the message arrived after the user had already read past its position.
  public boolean isLate() {
    return isLate;
  }

  /// Whether this message modifies another, as a reaction, an edit or a delete does.
  public boolean isChange() {
    return kind() == Kind.CHANGE;
  }

  public boolean isShown() {
    return kind() == Kind.SHOWN || kind() == Kind.TIMER;
  }

  Kind kind() {
    Content.Type type = posted.content().type();
    if (read.message().type() == ReadMessage.KEY_REQUEST) {
      return Kind.KEY_REQUEST;
    } else if (type.isChange()) {
      return Kind.CHANGE;
    } else if (type == Content.Type.TIMER) {
      // Timer messages apply only in dialogs, since a group's timer is set by ops.
      return read.isSilent() || read.message().kind() != ChatKind.DM ? Kind.CONTROL : Kind.TIMER;
    }
    return read.isSilent() ? Kind.CONTROL : Kind.SHOWN;
  }

  /// Whether this message is waiting for its key, or is a key request.
  boolean needsKeys() {
    return read.awaitsKey() || kind() == Kind.KEY_REQUEST;
  }

  public StoredMessage asLate() {
    return new StoredMessage(read, posted.receivedAt(), posted.erased(), firstAttempt, true);
  }

  /// Returns the tombstone of this message, without its text and control field.
  public StoredMessage erase(Posted.Erased rest) {
    return new StoredMessage(
        read.withoutContent(), posted.receivedAt(), rest, firstAttempt, isLate);
  }

  /// Merges a duplicate of this message: prefers the decrypted form, adopts the new HLC timestamp,
  /// and never restores erased content. Returns this instance if nothing changes.
  StoredMessage mergedWith(StoredMessage again) {
    boolean isOpened =
        read.protection() instanceof Protection.Unreadable
            && !again.read.protection().equals(read.protection());
    StoredMessage best =
        posted.erased() == null && (isOpened || again.posted.erased() != null) ? again : this;
    if (best == this && again.posted.hlc() == posted.hlc()) {
      return this;
    }
    Message stamped = best.read.message().withHlc(again.posted.hlc());
    return new StoredMessage(
        new ReadMessage(stamped, stamped, best.read.protection()),
        posted.receivedAt(),
        best.posted.erased(),
        best.firstAttempt,
        isLate);
  }

  byte[] encode() {
    Message message = read.message();
    Signed signed = message.signed();
    CborOutput out = new CborOutput(320 + message.contentBytes());
    out.bytes(message.key()).bytes(message.chat()).uint(message.kind().ordinal());
    out.bytes(Objects.requireNonNullElse(message.peer(), Bytes.EMPTY));
    out.uint(message.type()).text(message.textUtf8()).bytes(message.control());
    out.bytes(message.directive().encode());
    out.bytes(signed.author()).uint(signed.originTs()).bytes(signed.origin());
    out.uint(signed.version()).bytes(signed.requireSignature()).uint(signed.hlc());
    out.uint(numberOf(read.protection())).uint(posted.receivedAt());
    out.bytes(Objects.requireNonNullElse(firstAttempt, Bytes.EMPTY)).bool(isLate);
    Posted.Erased erased = posted.erased();
    if (erased != null) {
      out.bool(erased.hasDisappeared())
          .bytes(Objects.requireNonNullElse(erased.admin(), Bytes.EMPTY));
      out.uint(erased.disappearsAt());
    }
    return out.toArray();
  }

  static StoredMessage decode(byte[] content) {
    CborReader in = new CborReader(content);
    Message message =
        Message.stored(
            Hash.of(in.bytes(Hash.LENGTH)),
            Hash.of(in.bytes(Hash.LENGTH)),
            ChatKind.of(in.uint(255)),
            address(in),
            in.uint(255),
            in.trustedUtf8(Limits.TEXT_BYTES),
            Bytes.of(in.bytes(Limits.CONTROL_BYTES)),
            Directive.decode(in.bytes(Limits.CONTROL_BYTES)),
            new Signed(
                requireNonNull(address(in)),
                in.uint(),
                NodeId.of(in.bytes(NodeId.LENGTH)),
                in.uint(255),
                Signature.of(in.bytes(Signature.LENGTH)),
                in.uint()));
    ReadMessage read = new ReadMessage(message, message, protectionOf(in.uint(255)));
    long receivedAt = in.uint();
    byte[] first = in.bytes(Hash.LENGTH);
    boolean isLate = in.bool();
    Posted.Erased erased = in.atEnd() ? null : new Posted.Erased(in.bool(), address(in), in.uint());
    return new StoredMessage(
        read, receivedAt, erased, first.length == 0 ? null : Hash.of(first), isLate);
  }

  private static @Nullable Address address(CborReader in) {
    byte[] bytes = in.bytes(Address.LENGTH);
    return bytes.length == 0 ? null : Address.of(bytes);
  }

  private static int numberOf(Protection protection) {
    return switch (protection) {
      case Protection.None _ -> NOT_ENCRYPTED;
      case Protection.Encrypted(boolean isShared) -> isShared ? SHARED : ENCRYPTED;
      case Protection.Unreadable(var reason) -> FIRST_REASON + reason.ordinal();
    };
  }

  private static Protection protectionOf(int number) {
    return switch (number) {
      case NOT_ENCRYPTED -> new Protection.None();
      case ENCRYPTED, SHARED -> new Protection.Encrypted(number == SHARED);
      default -> new Protection.Unreadable(Protection.Reason.values()[number - FIRST_REASON]);
    };
  }
}
