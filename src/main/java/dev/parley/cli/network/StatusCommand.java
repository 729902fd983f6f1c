package dev.parley.cli.network;

import dev.parley.base.Sizes;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.network.Network;
import dev.parley.client.network.StorageUsage;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.List;

/// `parley network status`: shows the settings, the nodes, and who stores how much.
final class StatusCommand extends Command implements Runnable {

  private final NetworkCommand parent;
  private final Argument<Integer> authors =
      option(
              "--authors",
              "N",
              Integer.class,
              "How many of the largest authors to list (default: ${DEFAULT-VALUE}).")
          .byDefault("10");

  StatusCommand(NetworkCommand parent) {
    super("Show the settings and the nodes. Admins also see who stores how much.");
    this.parent = parent;
  }

  @Override
  public void run() {
    parent.run(this, this::show);
  }

  private void show(Session session) {
    Network network = session.network();
    StorageUsage storage =
        network.isAdmin() ? session.link().await(session.admin().storage(authors.get())) : null;
    if (session.json()) {
      JsonObject json = NetworkFormat.json(network);
      out()
          .println(
              Printable.json(
                  storage == null ? json : json.put("storage", NetworkFormat.json(storage))));
      return;
    }
    out().println("id              " + network.id());
    out().println("people          " + network.people());
    if (!network.waiting().isEmpty()) {
      out()
          .println(
              "waiting         " + network.waiting().size() + ": see `parley network approve`");
    }
    NetworkFormat.settings(network).forEach(out()::println);
    out().println();
    out().println("Nodes:");
    network.nodes().forEach(node -> out().println("  " + NetworkFormat.node(node)));
    out().println();
    if (storage == null) {
      out().println("Stored for you: " + Sizes.text(network.stored()));
    } else {
      List<Address> users = storage.authors().stream().map(StorageUsage.Author::address).toList();
      NetworkFormat.storage(storage, session.link().names(users)).forEach(out()::println);
    }
  }
}
