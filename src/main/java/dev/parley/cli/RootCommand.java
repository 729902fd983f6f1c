package dev.parley.cli;

import dev.parley.cli.api.ApiCommand;
import dev.parley.cli.bench.BenchCommand;
import dev.parley.cli.bot.BotCommand;
import dev.parley.cli.chat.ChatCommand;
import dev.parley.cli.demos.DemosCommand;
import dev.parley.cli.direct.ConnectCommand;
import dev.parley.cli.direct.ListenCommand;
import dev.parley.cli.key.KeyCommand;
import dev.parley.cli.network.NetworkCommand;
import dev.parley.cli.node.BackupCommand;
import dev.parley.cli.node.CompactCommand;
import dev.parley.cli.node.DoctorCommand;
import dev.parley.cli.node.ExportCommand;
import dev.parley.cli.node.ImportCommand;
import dev.parley.cli.node.NodeCommand;
import dev.parley.cli.node.RepairCommand;
import dev.parley.cli.node.RestoreCommand;
import dev.parley.cli.node.SaveKeysCommand;
import dev.parley.cli.node.StatsCommand;
import dev.parley.cli.node.VerifyCommand;
import dev.parley.cli.node.WebCommand;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Converter;
import dev.parley.cli.shell.FailureHandler;
import dev.parley.cli.shell.Terminal;
import dev.parley.node.Parley;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.OptionSpec;

/// `parley`: the list of commands, and the options that all of them have.
final class RootCommand extends Command implements Runnable {

  /// The top-level help. It is handwritten with shorter descriptions, to fit on one screen.
  private static final String HELP =
      """
      Usage: parley COMMAND [OPTION]...

      Chat:
        chat              Send and read messages in this terminal.
        key               Create your key file, or import or export it.
        web               Chat in your browser, through somebody else's server.
        bot               Run a bot for programs made for Telegram or Slack.

      Run:
        node              Run a node.
        doctor            Check whether the node is healthy, and say what to do.
        network           Invite and manage the people and nodes of your network.
        backup            Make a backup of the node, also while it runs.
        restore           Restore the node from a backup, or from its keys.
        save-keys         Print the keys with which a new server takes over.

      Advanced:
        stats, verify     Show or check what a node holds.
        repair, compact   Rebuild a damaged database, or free disk space.
        export, import    Write all records as JSON lines, or read them.
        listen, connect   Chat directly with one person, without a node.
        api, demos, bench, docs, completion, version

      `parley COMMAND --help` explains a command.
      """;

  private final Argument<Boolean> verbose;

  private RootCommand() {
    super("A peer-to-peer messenger node, and the tools around it.");
    spec().name("parley").versionProvider(new Version());
    spec().usageMessage().sectionKeys(List.of("all")).sectionMap(Map.of("all", _ -> HELP));
    flag(OptionSpec.builder("-h", "--help").usageHelp(true).description("Show this help and exit."))
        .inherited();
    flag(OptionSpec.builder("--version")
            .versionHelp(true)
            .description("Show the version and exit."))
        .inherited();
    verbose =
        flag(OptionSpec.builder("-v", "--verbose")
                .description("Print the stack trace of a failure."))
            .inherited();
    subcommand("node", NodeCommand::new);
    subcommand("network", NetworkCommand::new);
    subcommand("key", KeyCommand::new);
    subcommand("chat", ChatCommand::new);
    subcommand("bot", BotCommand::new);
    subcommand("listen", ListenCommand::new);
    subcommand("connect", ConnectCommand::new);
    subcommand("web", WebCommand::new);
    subcommand("demos", DemosCommand::new);
    subcommand("backup", BackupCommand::new);
    subcommand("restore", RestoreCommand::new);
    subcommand("save-keys", SaveKeysCommand::new);
    subcommand("export", ExportCommand::new);
    subcommand("import", ImportCommand::new);
    subcommand("compact", CompactCommand::new);
    subcommand("verify", VerifyCommand::new);
    subcommand("repair", RepairCommand::new);
    subcommand("stats", StatsCommand::new);
    subcommand("doctor", DoctorCommand::new);
    subcommand("api", ApiCommand::new);
    subcommand("bench", BenchCommand::new);
    subcommand("docs", DocsCommand::new);
    subcommand("completion", CompletionCommand::new);
    subcommand("version", VersionCommand::new);
  }

  /// Prints the usage when no subcommand is given.
  @Override
  public void run() {
    spec().commandLine().usage(out());
  }

  /// Builds the command line with the commands that `words` name.
  static CommandLine commandLine(Terminal terminal, List<String> words) {
    return commandLine(terminal, words::contains);
  }

  /// Builds the command line with all commands.
  static CommandLine commandLine(Terminal terminal) {
    return commandLine(terminal, _ -> true);
  }

  private static CommandLine commandLine(Terminal terminal, Predicate<String> isNeeded) {
    RootCommand root = new RootCommand();
    CommandLine line = new CommandLine(root.spec());
    root.build(terminal, isNeeded);
    // Disables argument files, or picocli would replace the text "@name" by a file's content.
    line.setExpandAtFiles(false);
    // Disables clustered options, or the text "-hi" would be read as -h -i and print the help.
    line.setPosixClusteredShortOptionsAllowed(false);
    line.registerConverter(Address.class, new Converter<>(Address::parse));
    line.registerConverter(Hash.class, new Converter<>(Hash::parse));
    line.setCaseInsensitiveEnumValuesAllowed(true);
    FailureHandler failures = new FailureHandler(root.verbose);
    line.setParameterExceptionHandler(failures);
    line.setExecutionExceptionHandler(failures);
    return line;
  }

  private static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"parley " + Parley.version()};
    }
  }
}
