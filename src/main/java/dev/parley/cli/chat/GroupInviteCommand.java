package dev.parley.cli.chat;

import dev.parley.cli.link.LinkActions;
import dev.parley.cli.link.LinkLimits;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.network.LinkOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import org.jspecify.annotations.Nullable;

/// `parley chat group invite`: makes, lists and revokes the links of a group.
final class GroupInviteCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> group = parameter("GROUP", String.class);
  private final LinkLimits limits = new LinkLimits(this, LinkOptions.GROUP, "");
  private final Argument<Boolean> list =
      flag("--list", "List the links and who joined with them, instead of making one.");
  private final Argument<@Nullable Address> revoke =
      option(
              "--revoke",
              "LINK",
              Address.class,
              "Revoke a link: the whole link, or its address in --list.")
          .parsedBy(LinkActions::address);
  private final Argument<Boolean> removeInvitees =
      flag("--throw-out", "With --revoke, for admins: also remove everybody who joined with it.");
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  GroupInviteCommand(ChatCommand chat) {
    super(
        "Create an invite link for the group.",
        "If you are an admin of the private network, it lets them into that too.");
    this.chat = chat;
  }

  @Override
  public void run() {
    boolean revokes = revoke.get() != null;
    if (removeInvitees.get() && !revokes) {
      throw wrongUsage("--throw-out needs --revoke");
    }
    if (list.get() && revokes || (list.get() || revokes) && limits.isGiven()) {
      throw wrongUsage("choose one: a new link, --list or --revoke");
    }
    LinkOptions options = limits.over(LinkOptions.GROUP);
    try (BlockingClient link = chat.open()) {
      LinkActions actions = new LinkActions(this, link.client(), chat.json(), yes.get());
      if (list.get()) {
        actions.list(link.resolve().group(group.get()));
      } else if (revokes) {
        actions.revoke(link.resolve().group(group.get()), revoke.get(), removeInvitees.get());
      } else {
        Hash groupId = link.resolve().group(group.get());
        actions.print(link.await(link.chat().links().forGroup(groupId, options)));
        GroupCommand.explainHistory(chat, link, groupId);
      }
    }
  }
}
