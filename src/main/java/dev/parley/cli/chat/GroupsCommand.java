package dev.parley.cli.chat;

import dev.parley.cli.chat.text.ListedGroupText;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.network.GroupListing;
import java.util.List;

/// `parley chat groups`: shows the groups that every member of the network may join.
final class GroupsCommand extends Command implements Runnable {

  private final ChatCommand chat;

  GroupsCommand(ChatCommand chat) {
    super(
        "List the groups that everybody in your private network may join.",
        "Your state is member, open (you may join), banned, or due (`inbox` will join it for you).");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      List<GroupListing> all = link.await(link.chat().network().listedGroups());
      ListedGroupText.byTitle(all)
          .forEach(group -> chat.print(ChatJson.listed(group), ListedGroupText.line(group)));
      if (all.isEmpty() && !chat.json()) {
        err().println(ListedGroupText.NONE);
      }
    }
  }
}
