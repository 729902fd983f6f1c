package dev.parley.client.e2ee;

import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;

/// A message after decryption.
///
/// @param message the message with the decrypted content, which its id and signature do not cover
/// @param record the message as the node stores it
public record ReadMessage(Message message, Message record, Protection protection) {

  /// The `msg_type` of the messages that sync settings between a user's devices.
  public static final int SHARED_SETTINGS = 16;

  /// The `msg_type` of the messages by which a device is linked and gets the history.
  public static final int LINKING = 9;

  /// The `msg_type` of the messages by which a device asks for keys.
  public static final int KEY_REQUEST = KeyRequest.TYPE;

  private static final int SEALED = 3;
  private static final int LAST_RESERVED = 9;

  /// Returns the outer `msg_type` of an encrypted record, which reveals only whether it contains a
  /// text.
  public static int sealedType(int inner) {
    return inner == Content.Type.TEXT.number() ? inner : SEALED;
  }

  /// Whether a `msg_type` is reserved for encryption.
  private static boolean isReserved(int number) {
    return number > Content.Type.TEXT.number() && number <= LAST_RESERVED;
  }

  /// Whether this is an ephemeral message, or one about shared settings or keys, which is delivered
  /// to neither people nor bots.
  public boolean isForDevices() {
    return isSharedSettings()
        || message.type() == KeyRequest.TYPE
        || message.type() == KeyGrant.TYPE
        || message.directive().isEphemeral();
  }

  /// Like [#isForDevices], but includes device linking, and excludes key requests, which a device
  /// stores until it has answered them.
  public boolean isOnlyForDevices() {
    boolean isLinking = record.type() == LINKING && record.author().equals(record.peer());
    return isLinking || isForDevices() && message.type() != KeyRequest.TYPE;
  }

  /// Whether this message has the type of shared settings, regardless of its chat.
  public boolean isSharedSettings() {
    return message.type() == SHARED_SETTINGS;
  }

  /// Returns a copy with the text and the control field removed.
  public ReadMessage withoutContent() {
    Message empty =
        Message.stored(
            message.key(),
            message.chat(),
            message.kind(),
            message.peer(),
            message.type(),
            new byte[0],
            Bytes.EMPTY,
            message.directive(),
            message.signed());
    return new ReadMessage(empty, empty, protection);
  }

  public Content content() {
    return protection instanceof Protection.Unreadable
        ? new Content.Unreadable()
        : Content.of(Draft.of(message));
  }

  /// Whether to hide the message from the user: it is a control message between clients, a change
  /// of another message, or a non-text message whose key is missing.
  public boolean isSilent() {
    Content.Type type = content().type();
    boolean isForOthers = isKeyMissing() && message.type() != Content.Type.TEXT.number();
    boolean isReserved =
        type == Content.Type.UNKNOWN
            && protection instanceof Protection.Encrypted
            && isReserved(message.type());
    boolean isOfOtherFormat =
        type == Content.Type.UNREADABLE
            && isReserved(record.type())
            && sealedType(record.type()) != record.type();
    boolean isMalformedChange =
        type == Content.Type.UNKNOWN && Content.Type.of(message.type()).isChange();
    boolean isLinking = record.type() == LINKING && record.author().equals(record.peer());
    return !type.isShown()
        || isLinking
        || isForOthers
        || isReserved
        || isOfOtherFormat
        || isMalformedChange
        || type == Content.Type.TIMER && protection instanceof Protection.None
        || isForDevices();
  }

  /// Whether the message is undecryptable because its key is missing.
  public boolean isKeyMissing() {
    return isUnreadable(Protection.Reason.NO_KEY) || isUnreadable(Protection.Reason.WAITING);
  }

  /// Whether the message's key is missing, but could still arrive.
  public boolean awaitsKey() {
    return isKeyMissing() && SealedControl.of(record).isPresent();
  }

  /// Whether the message uses a shared key. This is known even if it is undecryptable.
  public boolean isShared() {
    return protection instanceof Protection.Encrypted how
        ? how.isShared()
        : isKeyMissing() && SealedControl.of(record).filter(SealedControl::isShared).isPresent();
  }

  boolean isUnreadable(Protection.Reason reason) {
    return protection instanceof Protection.Unreadable unreadable && unreadable.reason() == reason;
  }
}
