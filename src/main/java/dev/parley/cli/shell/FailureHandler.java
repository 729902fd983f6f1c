package dev.parley.cli.shell;

import dev.parley.base.failure.FailureText;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Reports wrong usage or the failure of a command in one line, and chooses the exit code.
public final class FailureHandler
    implements IParameterExceptionHandler, IExecutionExceptionHandler {

  private static final int FAILURE = 1;

  /// What people type from habit, and what Parley calls it.
  private static final Map<String, String> SYNONYMS =
      Map.of("status", "doctor", "--port", "--http");

  private final Argument<Boolean> verbose;

  public FailureHandler(Argument<Boolean> verbose) {
    this.verbose = verbose;
  }

  @Override
  public int handleParseException(ParameterException failure, String[] words) {
    CommandLine line = failure.getCommandLine();
    String name = line.getCommandSpec().qualifiedName();
    String what =
        failure instanceof UnmatchedArgumentException unknown
            ? Printable.of(unmatched(unknown))
            : oneLine(failure);
    line.getErr().println(name + ": " + what + " (see `" + name + " --help`)");
    return line.getCommandSpec().exitCodeOnInvalidInput();
  }

  private static String unmatched(UnmatchedArgumentException failure) {
    String argument = failure.getUnmatched().getFirst();
    List<String> meant = suggestions(failure, argument);
    String unknown = describe(failure) + ": " + argument;
    boolean takesText =
        failure.getCommandLine().getCommandSpec().positionalParameters().stream()
            .anyMatch(parameter -> parameter.paramLabel().equals("TEXT"));
    if (takesText && failure.isUnknownOption() && !argument.startsWith("--")) {
      return unknown + "; put -- before a text that begins with a dash";
    }
    return unknown + (meant.isEmpty() ? "" : "; did you mean " + meant.getFirst() + "?");
  }

  private static List<String> suggestions(UnmatchedArgumentException failure, String argument) {
    String synonym = SYNONYMS.getOrDefault(argument.split("=", 2)[0], "");
    CommandSpec command = failure.getCommandLine().getCommandSpec();
    return command.subcommands().containsKey(synonym) || command.optionsMap().containsKey(synonym)
        ? List.of(synonym)
        : failure.getSuggestions();
  }

  private static String describe(UnmatchedArgumentException failure) {
    if (failure.isUnknownOption()) {
      return "Unknown option";
    }
    return failure.getCommandLine().getSubcommands().isEmpty()
        ? "Unexpected argument"
        : "Unknown command";
  }

  @Override
  public int handleExecutionException(Exception failure, CommandLine line, ParseResult parsed) {
    if (failure instanceof StandardOutput.Broken broken && broken.isClosedPipe()) {
      return FAILURE;
    }
    line.getErr().println(line.getCommandSpec().qualifiedName() + ": " + oneLine(failure));
    if (verbose.get()) {
      failure.printStackTrace(line.getErr());
    }
    return FAILURE;
  }

  /// Reports that the output can't be written, unless the reader has closed the pipe.
  public static int outputFailed(StandardOutput.Broken failure) {
    if (!failure.isClosedPipe()) {
      System.err.println("parley: " + oneLine(failure));
    }
    return FAILURE;
  }

  /// Reports an error and ends the process at once, since running threads would keep it alive.
  public static void halt(Throwable error) {
    System.err.println("parley: " + oneLine(error));
    Runtime.getRuntime().halt(FAILURE);
  }

  private static String oneLine(Throwable failure) {
    return Printable.of(FailureText.of(failure));
  }
}
