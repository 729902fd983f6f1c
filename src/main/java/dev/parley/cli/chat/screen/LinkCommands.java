package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.cli.link.LinkFormat;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.LinkRefusedException.Reason;
import dev.parley.client.network.NewLink;
import dev.parley.crypto.JoinLink;
import io.vertx.core.Future;
import java.util.List;

/** What /link and /join do in both interactive chats. */
public final class LinkCommands {

  private LinkCommands() {}

  /**
   * Makes a link, and returns the lines that show it.
   *
   * @param open the open chat, null for none. The link leads to it if it is a group.
   */
  public static Future<List<String>> link(EncryptedClient client, Recipient open) {
    LinkClient links = LinkClient.of(client.plain());
    if (open instanceof Recipient.Group group) {
      return links
          .forGroup(group.chat(), LinkOptions.GROUP)
          .map(made -> lines("this group", made, "chat group link " + group + " --revoke"));
    }
    return links
        .forPerson(LinkOptions.PERSON)
        .map(made -> lines("the network, and to a chat with you", made, "network remove"));
  }

  private static List<String> lines(String destination, NewLink made, String command) {
    return List.of(
        "A link to " + destination + ":",
        made.link().url(),
        LinkFormat.limits(made),
        "To turn it off: parley " + command + " LINK");
  }

  /** Joins at the node of the chat, which may not be the one that the link names. */
  public static Future<LinkPreview> join(EncryptedClient client, JoinLink link) {
    boolean isOwnNode =
        client.plain().urls().stream()
            .anyMatch(url -> url.getAuthority().equals(link.node().getAuthority()));
    return LinkClient.of(client.plain())
        .join(link)
        .recover(
            failure ->
                Future.failedFuture(
                    !isOwnNode
                            && failure instanceof LinkRefusedException it
                            && it.reason() == Reason.UNKNOWN
                        ? new Malformed(
                            "Your node does not know this link. To try the node that it names: parley chat join LINK")
                        : failure));
  }
}
