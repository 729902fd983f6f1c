package dev.parley.cli.network;

import dev.parley.cli.link.LinkLimits;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NewLink;

/// `parley network invite`: makes a link for people or for a node.
final class InviteCommand extends Command implements Runnable {

  private static final String FOR_NODE =
      """
      Enter this link when the Debian package asks for it. Without the package: parley node --join LINK
      Its operator gets a copy of all records: names, groups, and who writes to whom. They can let
      people in, and take the keys of those who use the web client of that node.\
      """;

  private final NetworkCommand parent;
  private final LinkLimits limits =
      new LinkLimits(
          this, LinkOptions.PERSON, "; for a node " + LinkOptions.NODE.lifetime().toDays() + "d");
  private final Argument<Boolean> forNode =
      flag("--for-node", "A link for `parley node --join`, and not for people.");
  private final Argument<Boolean> admin =
      flag("--admin", "A link for one new person, who becomes an admin.");

  private final Argument<Boolean> approval =
      flag(
          "--approval",
          "The lasting link for a poster: whoever joins by it waits for an admin.",
          "Every member can print it. If there is none, an admin makes it.");

  InviteCommand(NetworkCommand parent) {
    super("Create an invite link to the network for a person or a node, and print it.");
    this.parent = parent;
  }

  @Override
  public void run() {
    LinkOptions options = limits.over(forNode.get() ? LinkOptions.NODE : LinkOptions.PERSON);
    if (admin.get() && (forNode.get() || options.uses() > 1)) {
      throw wrongUsage("a link with --admin is for one person");
    }
    if (approval.get() && (admin.get() || forNode.get() || limits.isGiven())) {
      throw wrongUsage("--approval takes none of --admin, --for-node, --uses and --expires");
    }
    parent.run(this, session -> parent.print(session, make(session, options)));
    if (forNode.get()) {
      err().println(FOR_NODE);
    }
  }

  private NewLink make(Session session, LinkOptions options) {
    LinkClient links = LinkClient.of(session.link().client());
    if (approval.get()) {
      return session.link().await(links.withApproval());
    } else if (admin.get()) {
      return session.link().await(links.forAdmin(options.lifetime()));
    }
    return session.link().await(forNode.get() ? links.forNode(options) : links.forPerson(options));
  }
}
