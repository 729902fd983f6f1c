package dev.parley.cli.network;

import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.Receipt;
import dev.parley.client.network.Purge;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/// `parley network purge`: makes all nodes delete records.
final class PurgeCommand extends Command implements Runnable {

  private final NetworkCommand parent;
  private final Argument<List<Hash>> messages =
      repeatableOption("--message", "ID", Hash.class, "A message, by its whole id; repeatable.");
  private final Argument<List<String>> files =
      repeatableOption(
          "--file",
          "AUTHOR/FILE_ID",
          String.class,
          "A file, as `chat read --json` shows it: the author's address and the id; repeatable.",
          "Nodes cannot see which files an encrypted message has, so name them too.");
  private final Argument<List<Hash>> chats =
      repeatableOption(
          "--chat", "ID", Hash.class, "A whole chat, which can never be used again; repeatable.");
  private final Argument<List<String>> authors =
      repeatableOption(
          "--author",
          "WHO",
          String.class,
          "All that somebody has written until now, and their groups that nobody else uses.",
          "A name or an address; repeatable.",
          "After a flood, remove the person, purge, and purge again a minute later.");
  private final Argument<Boolean> strangers =
      flag("--strangers", "All that was written by keys that were never in the network.");
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  PurgeCommand(NetworkCommand parent) {
    super(
        "Delete messages, files, chats or what some keys have written from all nodes.",
        "Devices hide it in groups, except for --strangers, and keep their dialogs.",
        "`parley network undo` restores it for 7 days. A purge removes nobody from the network.");
    this.parent = parent;
  }

  @Override
  public void run() {
    if (!strangers.get()
        && Stream.of(messages, files, chats, authors).allMatch(it -> it.get().isEmpty())) {
      throw wrongUsage(
          "name what to delete with --message, --file, --chat, --author or --strangers");
    }
    parent.run(this, this::purge);
  }

  private Hash file(String name) {
    String[] parts = name.split("/");
    if (parts.length != 2) {
      throw wrongUsage("--file needs the author's address, a slash, and the file id");
    }
    return Purge.idOfFile(Address.parse(parts[0]), Hash.parse(parts[1]));
  }

  private void purge(Session session) {
    List<Address> keys = authors.get().stream().map(new People(session)::resolve).toList();
    List<Hash> ids =
        Stream.concat(messages.get().stream(), files.get().stream().map(this::file)).toList();
    Purge purge = new Purge(ids, chats.get(), keys, strangers.get());
    if (purge.chats().contains(session.network().id())) {
      throw new Failure("this is the id of the network itself, which can't be purged");
    }
    if (!yes.get()) {
      confirm("All nodes of the network will delete this. Do that?");
    }
    Receipt receipt = session.link().await(session.admin().purge(purge));
    session.print("purged " + receipt.key(), new JsonObject().put("op_id", receipt.key().toHex()));
    if (!purge.authors().isEmpty()) {
      err()
          .println(
              "Messages can be dated ahead. If the author was still writing, purge again after a minute.");
    }
  }
}
