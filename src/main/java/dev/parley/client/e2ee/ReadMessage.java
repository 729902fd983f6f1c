package dev.parley.client.e2ee;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.protocol.Message;

/**
 * A message after decryption.
 *
 * @param message the message with the decrypted content, which its id and signature do not cover
 * @param record the message as the node stores it
 */
@Stable
public record ReadMessage(Message message, Message record, Protection protection) {

  /** The {@code msg_type} of the messages by which a user's devices agree. */
  public static final int SHARED_SETTINGS = 16;

  /** The {@code msg_type} of the messages by which a device is linked and gets the history. */
  public static final int LINKING = 9;

  /** Whether it has that type, in any chat. Neither people nor bots get such a message. */
  @Internal
  public boolean isSharedSettings() {
    return message.type() == SHARED_SETTINGS;
  }

  /** What the message says. */
  public Content content() {
    return protection instanceof Protection.Unreadable
        ? new Content.Unreadable()
        : Content.of(Draft.of(message), protection instanceof Protection.Encrypted);
  }

  /**
   * Whether to hide the message from the user: it is a control message between clients, a change of
   * another message, or a non-text message whose key is missing.
   */
  public boolean isSilent() {
    Content.Type type = content().type();
    boolean isForOthers = lacksKey() && message.type() != Content.Type.TEXT.number();
    boolean isReserved =
        type == Content.Type.UNKNOWN
            && protection instanceof Protection.Encrypted
            && Content.Type.isReserved(message.type());
    boolean isOfOtherFormat =
        type == Content.Type.UNREADABLE
            && Content.Type.isReserved(record.type())
            && Content.Type.sealed(record.type()) != record.type();
    boolean isMalformedChange =
        type == Content.Type.UNKNOWN && Content.Type.of(message.type()).isChange();
    boolean isLinking = record.type() == LINKING && record.author().equals(record.peer());
    return !type.isShown()
        || isLinking
        || isForOthers
        || isReserved
        || isOfOtherFormat
        || isMalformedChange
        || isSharedSettings();
  }

  /** Whether the message can be decrypted once its key arrives. */
  public boolean lacksKey() {
    return isUnreadable(Protection.Reason.NO_KEY) || isUnreadable(Protection.Reason.WAITING);
  }

  /** Whether the message gives this user the keys of earlier messages. */
  public boolean givesKeys() {
    return content() instanceof Content.GivesKeys;
  }

  boolean isUnreadable(Protection.Reason reason) {
    return protection instanceof Protection.Unreadable unreadable && unreadable.reason() == reason;
  }
}
