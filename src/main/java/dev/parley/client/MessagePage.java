package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page of messages.
 *
 * @param messages messages whose id and signature this client has verified
 * @param rejected messages that did not verify; do not show them to users
 * @param next the cursor of the next page, null at the end
 * @param peerRead how far the peer of a dialog has read, as the node says; null if unknown and in
 *     groups
 */
@Stable
@NullMarked
public record MessagePage(
    List<Message> messages,
    List<Rejected> rejected,
    @Nullable String next,
    @Nullable ReadPosition peerRead) {

  /**
   * A message that does not verify.
   *
   * @param id the id by which the node sent it
   */
  public record Rejected(String id, String reason) {}

  public MessagePage {
    messages = List.copyOf(messages);
    rejected = List.copyOf(rejected);
  }
}
