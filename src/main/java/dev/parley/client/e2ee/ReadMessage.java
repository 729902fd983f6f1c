package dev.parley.client.e2ee;

import dev.parley.protocol.Message;

/**
 * A message after decryption.
 *
 * @param message the message with the decrypted content, which its id and signature do not cover
 * @param record the message as the node stores it
 */
public record ReadMessage(Message message, Message record, Protection protection) {

  private static final int FIRST_SILENT = 1;
  private static final int LAST_SILENT = 9;

  /**
   * Whether to hide the message from the user: it is a control message between clients, a part of a
   * file, or a non-text message for other readers.
   */
  public boolean isSilent() {
    boolean isForOthers = isUnreadable(Protection.Reason.NO_KEY) && message.type() != 0;
    return isForOthers
        || record.isPart()
        || protection instanceof Protection.Encrypted
            && message.type() >= FIRST_SILENT
            && message.type() <= LAST_SILENT
            && KeyRequest.of(this).isEmpty();
  }

  /** Whether the message can be decrypted once its key arrives. */
  public boolean lacksKey() {
    return isUnreadable(Protection.Reason.NO_KEY) || isUnreadable(Protection.Reason.WAITING);
  }

  /** Whether the message gives this user the keys of earlier messages. */
  public boolean givesKeys() {
    return protection instanceof Protection.Encrypted && message.type() == Opener.KEYS;
  }

  boolean isUnreadable(Protection.Reason reason) {
    return protection instanceof Protection.Unreadable unreadable && unreadable.reason() == reason;
  }
}
