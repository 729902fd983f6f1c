package dev.parley.cli.chat;

import dev.parley.cli.link.LinkActions;
import dev.parley.cli.link.LinkLimits;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.shell.Argument;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Command;

/** {@code parley chat link} and {@code parley chat group link}: make, list and revoke links. */
final class LinkCommand extends Command implements Runnable {

  private final ChatCommand chat;

  /** Null for the links to the user. */
  private final Argument<Hash> group;

  private final LinkOptions defaults;
  private final LinkLimits limits;
  private final Argument<Boolean> list =
      flag("--list", "List the links and who came by them, instead of making one.");
  private final Argument<Address> revoke =
      option(
              "--revoke",
              "LINK",
              Address.class,
              "Turn a link off: the whole link, or its address in --list.")
          .parsedBy(LinkActions::address);
  private final Argument<Boolean> throwOut =
      flag("--throw-out", "With --revoke, for admins: also remove everybody who came by it.");
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  private LinkCommand(ChatCommand chat, boolean toGroup, String description) {
    super(description);
    this.chat = chat;
    this.group = toGroup ? parameter("GROUP", Hash.class) : null;
    this.defaults = toGroup ? LinkOptions.GROUP : LinkOptions.PERSON;
    this.limits =
        new LinkLimits(this, String.valueOf(defaults.uses()), defaults.lifetime().toDays() + "d");
  }

  static LinkCommand toPerson(ChatCommand chat) {
    return new LinkCommand(
        chat, false, "Make a link that lets somebody into your private network, to chat with you.");
  }

  static LinkCommand toGroup(ChatCommand chat) {
    return new LinkCommand(
        chat, true, "Make a link that lets people into the group, and into its private network.");
  }

  @Override
  public void run() {
    boolean revokes = revoke.get() != null;
    if (throwOut.get() && !revokes) {
      throw wrongUsage("--throw-out needs --revoke");
    }
    if (list.get() && revokes || (list.get() || revokes) && limits.isGiven()) {
      throw wrongUsage("choose one: a new link, --list or --revoke");
    }
    LinkOptions options = limits.over(defaults);
    try (BlockingClient link = chat.open()) {
      LinkActions actions = new LinkActions(this, link.client(), chat.json(), yes.get());
      LinkClient links = link.chat().links();
      if (list.get()) {
        Address self = link.client().address();
        actions.list(listed(link), one -> group != null || one.maker().equals(self));
      } else if (revokes) {
        actions.revoke(listed(link), revoke.get(), throwOut.get());
      } else {
        actions.print(
            link.await(
                group == null ? links.forPerson(options) : links.forGroup(group.get(), options)));
      }
    }
  }

  /** The chat in whose list the links are. */
  private Hash listed(BlockingClient link) {
    return group != null ? group.get() : link.await(NetworkClient.of(link.client()).get()).id();
  }
}
