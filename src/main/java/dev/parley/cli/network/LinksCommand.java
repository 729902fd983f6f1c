package dev.parley.cli.network;

import dev.parley.cli.shell.Command;

/// `parley network links`: lists the links into the network.
final class LinksCommand extends Command implements Runnable {

  private final NetworkCommand parent;

  LinksCommand(NetworkCommand parent) {
    super(
        "List the links into the network, and who joined with them.",
        "`parley network remove` with the address of a link revokes it.");
    this.parent = parent;
  }

  @Override
  public void run() {
    parent.run(this, session -> session.links(false).list(session.network().id()));
  }
}
