package dev.parley.cli.chat.interactive;

import dev.parley.cli.link.LinkFormat;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.LinkRefusedException.Reason;
import dev.parley.client.network.NewLink;
import dev.parley.crypto.JoinLink;
import java.util.List;

/** Makes links, and joins by them. */
final class LinkCommands {

  private final InteractiveModel model;
  private final ChatClient client;

  LinkCommands(InteractiveModel model) {
    this.model = model;
    this.client = model.core.client();
  }

  /** Makes a link to the open chat if that is a group, and otherwise to the user. */
  void make() {
    Chat open = model.chats.open();
    if (open != null && open.recipient() instanceof Recipient.Group group) {
      model.core.use(
          client.links().forGroup(group.chat(), LinkOptions.GROUP),
          made -> model.show(lines("this group", made, "chat group link " + group + " --revoke")));
    } else {
      model.core.use(
          client.links().forPerson(LinkOptions.PERSON),
          made -> model.show(lines("the network, and to a chat with you", made, "network remove")));
    }
  }

  private static List<String> lines(String destination, NewLink made, String command) {
    return List.of(
        "A link to " + destination + ":",
        made.link().url(),
        LinkFormat.limits(made),
        "To turn it off: parley " + command + " LINK");
  }

  /** Joins at the node of the chat, which may not be the one that the link names. */
  void join(String typed) {
    model.leaving();
    JoinLink link = JoinLink.parse(typed);
    model.core.use(
        client.links().join(link),
        joined -> {
          // If the user must wait for approval, the new connection says so.
          model.core.admitted();
          LinkFormat.chat(link, joined).ifPresent(chat -> model.open(model.core.joined(chat)));
          if (!joined.needsApproval()) {
            model.tell("You joined " + LinkFormat.destination(joined) + '.');
          }
        },
        failure -> refused(link, failure));
  }

  private void refused(JoinLink link, Throwable failure) {
    boolean isOwnNode =
        client.encrypted().plain().urls().stream()
            .anyMatch(url -> url.getAuthority().equals(link.node().getAuthority()));
    if (!isOwnNode && failure instanceof LinkRefusedException it && it.reason() == Reason.UNKNOWN) {
      model.warn(
          "Your node does not know this link. To try the node that it names: parley chat join LINK");
    } else {
      model.failed(failure);
    }
  }
}
