package dev.parley.cli;

/** {@code parley bench}: measurements. */
final class BenchCommand extends Command {

  BenchCommand() {
    super("Measure a node.");
    subcommand("http", BenchHttpCommand::new);
    subcommand("demos", BenchDemosCommand::new);
  }
}
