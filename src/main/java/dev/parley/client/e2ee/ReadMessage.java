package dev.parley.client.e2ee;

import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;

/**
 * A message after decryption.
 *
 * @param message the message with the decrypted content, which its id and signature do not cover
 * @param record the message as the node stores it
 */
public record ReadMessage(Message message, Message record, Protection protection) {

  /** The {@code msg_type} of the messages by which a user's devices agree. */
  public static final int SHARED_SETTINGS = 16;

  /** The {@code msg_type} of the messages by which a device is linked and gets the history. */
  public static final int LINKING = 9;

  /** The {@code msg_type} of the messages by which a device asks for keys. */
  public static final int KEY_REQUEST = KeyRequest.TYPE;

  private static final int SEALED = 3;
  private static final int LAST_RESERVED = 9;

  /** The {@code msg_type} of an encrypted record. It tells only whether a text is inside. */
  public static int sealedType(int inner) {
    return inner == Content.Type.TEXT.number() ? inner : SEALED;
  }

  /** Whether a {@code msg_type} is reserved for encryption. */
  private static boolean isReserved(int number) {
    return number > Content.Type.TEXT.number() && number <= LAST_RESERVED;
  }

  /**
   * Whether only devices use it: shared settings, or keys. Neither people nor bots get such a
   * message.
   */
  public boolean isForDevices() {
    return isSharedSettings()
        || message.type() == KeyRequest.TYPE
        || message.type() == KeyGrant.TYPE;
  }

  /** The same without key requests, which a device keeps until it has answered them. */
  public boolean isOnlyForDevices() {
    boolean isLinking = record.type() == LINKING && record.author().equals(record.peer());
    return isLinking || isForDevices() && message.type() != KeyRequest.TYPE;
  }

  /** Whether it has the type of shared settings, in any chat. */
  public boolean isSharedSettings() {
    return message.type() == SHARED_SETTINGS;
  }

  /** The same message without its text and its control. */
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

  /** What the message says. */
  public Content content() {
    return protection instanceof Protection.Unreadable
        ? new Content.Unreadable()
        : Content.of(Draft.of(message));
  }

  /**
   * Whether to hide the message from the user: it is a control message between clients, a change of
   * another message, or a non-text message whose key is missing.
   */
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

  /** Whether the message is undecrypted because the device lacks its key. */
  public boolean isKeyMissing() {
    return isUnreadable(Protection.Reason.NO_KEY) || isUnreadable(Protection.Reason.WAITING);
  }

  /** Whether its key is missing, and could still arrive. */
  public boolean awaitsKey() {
    return isKeyMissing() && SealedControl.of(record).isPresent();
  }

  /** Whether its key is one that later members may get, also if it is undecrypted. */
  public boolean isShared() {
    return protection instanceof Protection.Encrypted how
        ? how.isShared()
        : isKeyMissing() && SealedControl.of(record).filter(SealedControl::isShared).isPresent();
  }

  boolean isUnreadable(Protection.Reason reason) {
    return protection instanceof Protection.Unreadable unreadable && unreadable.reason() == reason;
  }
}
