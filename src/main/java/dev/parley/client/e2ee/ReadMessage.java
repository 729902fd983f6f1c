package dev.parley.client.e2ee;

import dev.parley.protocol.Message;

/**
 * A message as its author wrote it.
 *
 * @param message with the decrypted content, which its id and signature are not about
 * @param record the message as the node carries it
 */
public record ReadMessage(Message message, Message record, Protection protection) {

  private static final int FIRST_SILENT = 1;
  private static final int LAST_SILENT = 9;

  /**
   * Whether there is nothing to show: clients tell each other something, or others who are not this
   * user.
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

  boolean isUnreadable(Protection.Reason reason) {
    return protection instanceof Protection.Unreadable unreadable && unreadable.reason() == reason;
  }
}
