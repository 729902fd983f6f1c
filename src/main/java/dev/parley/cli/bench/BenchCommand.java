package dev.parley.cli.bench;

import dev.parley.cli.shell.Command;

/** {@code parley bench}: measurements. */
public final class BenchCommand extends Command {

  public BenchCommand() {
    super("Measure a node.");
    subcommand("http", BenchHttpCommand::new);
  }
}
