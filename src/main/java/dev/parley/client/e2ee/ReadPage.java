package dev.parley.client.e2ee;

import dev.parley.client.MessagePage;
import dev.parley.client.MessagePage.Rejected;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A page of decrypted messages.
 *
 * @param page the node's response, whose messages may be encrypted
 * @param strangers group messages from unauthorized authors; do not show them to users
 */
public record ReadPage(MessagePage page, List<ReadMessage> messages, List<Rejected> strangers) {

  public ReadPage {
    messages = List.copyOf(messages);
    strangers = List.copyOf(strangers);
  }

  /** All messages that users should not see. */
  public List<Rejected> rejected() {
    return Stream.concat(page.rejected().stream(), strangers.stream()).toList();
  }

  /** The cursor of the next page, null at the end. */
  public @Nullable String next() {
    return page.next();
  }
}
