package dev.parley.cli;

import dev.parley.cli.shell.Command;
import dev.parley.node.Parley;

/// `parley version`: prints the version, as in p2p-chat.
final class VersionCommand extends Command implements Runnable {

  VersionCommand() {
    super("Show the version; the same as --version.");
  }

  @Override
  public void run() {
    out().println("parley " + Parley.version());
    out().flush();
  }
}
