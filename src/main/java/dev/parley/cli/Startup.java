package dev.parley.cli;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.cli.shell.FailureHandler;
import dev.parley.cli.shell.Logging;
import dev.parley.cli.shell.NativeLibraries;
import dev.parley.cli.shell.StandardOutput;
import dev.parley.cli.shell.WarningsOnly;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;

/// Initializes the process for a command and runs it. It loads only what the command needs, since
/// startup is most of the cost of a short command.
final class Startup implements IExecutionStrategy {

  /// The commands that use no signatures, and `node`, which loads its libraries itself.
  private static final Set<String> WITHOUT_SIGNATURES =
      Set.of("completion", "docs", "node", "version");

  /// The commands of `chat` that verify many signatures.
  private static final Set<String> VERIFYING = Set.of("read", "events");

  private static final String VERTX_LOGGER = "vertx.logger-delegate-factory-class-name";

  @Override
  public int execute(ParseResult parsed) {
    if (parsed.hasSubcommand() && !asksForHelp(parsed)) {
      prepare(parsed.subcommand());
    }
    try {
      return new CommandLine.RunLast().execute(parsed);
    } catch (StandardOutput.Broken e) {
      // Handles broken output here, since picocli's failure handler doesn't cover printing the
      // help.
      return FailureHandler.outputFailed(e);
    }
  }

  private static boolean asksForHelp(ParseResult parsed) {
    return parsed.isUsageHelpRequested()
        || parsed.isVersionHelpRequested()
        || parsed.hasSubcommand() && asksForHelp(parsed.subcommand());
  }

  private static void prepare(ParseResult command) {
    String name = command.commandSpec().name();
    boolean isChat = name.equals("chat") && command.hasSubcommand();
    if (!WITHOUT_SIGNATURES.contains(name)) {
      loadSignatures(isChat && !VERIFYING.contains(command.subcommand().commandSpec().name()));
    }

    if (isChat || name.equals("key")) {
      System.setProperty(VERTX_LOGGER, "io.vertx.core.logging.JULLogDelegateFactory");
      WarningsOnly.install();
    } else if (!name.equals("version")) {
      Logging.configure("warn", false);
    }
  }

  /// Loads the secp256k1 implementation. For only a few signatures, unpacking the native library
  /// costs more than it saves.
  private static void loadSignatures(boolean few) {
    if (NativeLibraries.loadCachedSignatures()) {
      return;
    }
    if (few || !NativeLibraries.loadSignatures()) {
      System.setProperty(Secp256k1.PORTABLE, "true");
    }
  }
}
