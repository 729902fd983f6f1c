package dev.parley.client.history;

import dev.parley.base.Stable;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.ReadMessage;
import java.util.List;

/**
 * A page of messages that a search has found in all chats.
 *
 * @param next the cursor of the next page, null at the end
 */
@Stable
public record SearchPage(List<Found> found, String next) {

  /**
   * A message, and the recipient for a reply.
   *
   * @param chat the other user of a dialog, or the group
   */
  public record Found(Recipient chat, ReadMessage read) {}

  public SearchPage {
    found = List.copyOf(found);
  }
}
