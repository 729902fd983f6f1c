package dev.parley.cli.bench;

import dev.parley.cli.shell.Command;

/// `parley bench`: the parent of the benchmark commands.
public final class BenchCommand extends Command {

  public BenchCommand() {
    super("Measure a node.");
    subcommand("http", BenchHttpCommand::new);
  }
}
