package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message or an invitation that a user has received.
 *
 * @param id the id of the message, null if the user was added to the chat
 * @param hlc the HLC timestamp of the message or op
 */
public record Notification(
    Hash chat, boolean inDialog, Address author, @Nullable Hash id, long hlc) {

  /**
   * An event that should trigger a push notification.
   *
   * @param starter who started the chat; null if the user has accepted it
   */
  public record Notice(Notification notification, @Nullable Address starter) {}

  /** The response to {@link Query.ShouldNotify}. */
  public record Notices(List<Notice> all) {}

  public boolean invites() {
    return id == null;
  }
}
