package dev.parley.cli;

import dev.parley.base.Malformed;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.client.Recipient;
import dev.parley.node.FailureText;
import dev.parley.node.Parley;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code parley} command. Exits 0 on success, 2 on wrong usage, 1 on failure. */
@Command(
    name = "parley",
    description = "A peer-to-peer messenger node, and the tools around it.",
    footer = {"", "Without a command: the same as `parley node`."},
    versionProvider = Main.Version.class)
public final class Main {

  private static final int FAILURE = 1;

  private static final List<AnnotatedElement> COMMANDS =
      List.of(
          NodeCommand.class,
          KeyCommand.class,
          ChatCommand.class,
          ListenCommand.class,
          ConnectCommand.class,
          WebCommand.class,
          DemosCommand.class,
          VerifyCommand.class,
          RepairCommand.class,
          StatsCommand.class,
          DoctorCommand.class,
          BenchCommand.class,
          DocsCommand.class,
          CompletionCommand.class,
          VersionCommand.class);

  /** The commands of {@code chat} that verify many signatures. */
  private static final Set<String> VERIFYING = Set.of("read", "events");

  private static final String VERTX_LOGGER = "vertx.logger-delegate-factory-class-name";

  private final Terminal terminal;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help and exit.")
  private boolean help;

  @Option(
      names = "--version",
      versionHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show the version and exit.")
  private boolean version;

  @Option(
      names = {"-v", "--verbose"},
      scope = ScopeType.INHERIT,
      description = "On failure, show where it happened.")
  private boolean verbose;

  private Main(Terminal terminal) {
    this.terminal = terminal;
  }

  public static void main(String[] args) {
    // Some versions of Java return a console without a terminal.
    System.setProperty("jdk.console", "java.base");
    if ("?".equals(System.getProperty("user.home"))) {
      // In a container, the user may have no entry in the system.
      System.setProperty("user.home", System.getenv().getOrDefault("HOME", "/"));
    }
    int code;
    try {
      code = run(args.length == 0 ? new String[] {"node"} : args);
    } catch (StandardOutput.Broken e) {
      code = outputFailed(e);
    } catch (Throwable error) {
      end(error);
      return;
    }
    if (code != NodeCommand.RUNS_ON) {
      System.exit(code);
    }
  }

  /** Ends the process at once, since running threads would keep it alive. */
  static void end(Throwable error) {
    System.err.println("parley: " + oneLine(error));
    Runtime.getRuntime().halt(FAILURE);
  }

  private static int run(String[] words) {
    if (words.length == 1 && words[0].equals("--version")) {
      // Fast path without picocli: scripts call this often, and it takes only a tenth of a second.
      StandardOutput.ofProcess(Terminal.charset()).println("parley " + Parley.version());
      return 0;
    }
    // No option has these types, and picocli would load all their classes.
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    System.setProperty("picocli.disable.closures", "true");
    // Netty would initialize Java Flight Recorder at its first write, on an event loop.
    System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    CommandLine line = commandLine(Terminal.system(), List.of(words));
    line.setExecutionStrategy(Main::prepareAndExecute);
    line.setOut(StandardOutput.ofProcess(Terminal.charset()));
    int code = line.execute(words);
    line.getOut().flush();
    return code;
  }

  /** Reports that the output can't be written, unless the reader has closed the pipe. */
  static int outputFailed(StandardOutput.Broken failure) {
    if (!failure.isClosedPipe()) {
      System.err.println("parley: " + oneLine(failure));
    }
    return FAILURE;
  }

  /**
   * Builds the command line with only the commands that {@code words} name, since reading the
   * annotations of all commands takes longer than running most of them. If the words name no
   * command, all are added with a description only.
   */
  static CommandLine commandLine(Terminal terminal, List<String> words) {
    CommandLine line = new CommandLine(new Main(terminal));
    add(line, COMMANDS, words);
    line.registerConverter(Address.class, reading(Address::parse));
    line.registerConverter(Hash.class, reading(Hash::parse));
    line.registerConverter(Recipient.class, reading(Recipient::parse));
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setParameterExceptionHandler((failure, args) -> misused(failure));
    line.setExecutionExceptionHandler(Main::failed);
    line.setExecutionStrategy(Main::execute);
    return line;
  }

  private static void add(
      CommandLine parent, List<? extends AnnotatedElement> commands, List<String> words) {
    Map<String, AnnotatedElement> byName = new LinkedHashMap<>();
    for (AnnotatedElement command : commands) {
      byName.put(name(command), command);
    }
    // The names may be in a file: picocli replaces @FILE by its content.
    boolean isOpen = words.stream().anyMatch(word -> word.startsWith("@"));
    List<String> named = byName.keySet().stream().filter(n -> isOpen || words.contains(n)).toList();
    for (String name : named) {
      CommandLine line = new CommandLine(byName.get(name));
      parent.addSubcommand(name, line);
      add(line, subcommands(byName.get(name)), words);
    }
    if (named.isEmpty()) {
      byName.forEach(
          (name, command) -> {
            CommandSpec brief = CommandSpec.create().name(name);
            brief.usageMessage().description(command.getAnnotation(Command.class).description());
            parent.addSubcommand(name, brief);
          });
    }
  }

  /** The subcommands that a command does not let picocli add. */
  private static List<? extends AnnotatedElement> subcommands(AnnotatedElement command) {
    if (command == ChatCommand.class) {
      return ChatCommand.COMMANDS;
    }
    return command instanceof Class<?> type
            && !type.getAnnotation(Command.class).addMethodSubcommands()
        ? CommandLine.getCommandMethods(type, null)
        : List.of();
  }

  private static String name(AnnotatedElement command) {
    String name = command.getAnnotation(Command.class).name();
    return command instanceof Method method && name.equals("<main class>")
        ? method.getName()
        : name;
  }

  /** The terminal of {@code command}. */
  static Terminal terminal(CommandSpec command) {
    return ((Main) command.root().userObject()).terminal;
  }

  private static <T> ITypeConverter<T> reading(Function<String, T> parse) {
    return text -> {
      try {
        return parse.apply(text);
      } catch (Malformed e) {
        throw new TypeConversionException(e.getMessage());
      }
    };
  }

  /** Initializes only what the command needs: startup is most of the cost of a short command. */
  private static int prepareAndExecute(ParseResult parsed) {
    boolean asksForHelp =
        parsed.asCommandLineList().stream()
            .anyMatch(line -> line.isUsageHelpRequested() || line.isVersionHelpRequested());
    if (asksForHelp || !parsed.hasSubcommand()) {
      return execute(parsed);
    }
    ParseResult command = parsed.subcommand();
    String name = command.commandSpec().name();
    boolean isChat = name.equals("chat") && command.hasSubcommand();
    if (!name.equals("node") && !name.equals("version")) {
      loadSignatures(isChat && !VERIFYING.contains(command.subcommand().commandSpec().name()));
    }
    // A single request to a node uses nothing that writes a log.
    if (isChat || name.equals("key")) {
      System.setProperty(VERTX_LOGGER, "io.vertx.core.logging.JULLogDelegateFactory");
    } else if (!name.equals("version")) {
      Logging.configure("warn", false);
    }
    return execute(parsed);
  }

  /** For a few signatures, unpacking the native library costs more than it saves. */
  private static void loadSignatures(boolean few) {
    if (NativeLibraries.loadCachedSignatures()) {
      return;
    }
    if (few) {
      System.setProperty(Secp256k1.PORTABLE, "true");
    } else {
      NativeLibraries.loadSignatures();
    }
  }

  /** Picocli's failure handler doesn't cover the output of help. */
  private static int execute(ParseResult parsed) {
    try {
      return new CommandLine.RunLast().execute(parsed);
    } catch (StandardOutput.Broken e) {
      return outputFailed(e);
    }
  }

  private static int misused(ParameterException failure) {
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
    List<String> meant = failure.getSuggestions();
    return failure.getUnmatched().get(0)
        + " is not known here"
        + (meant.isEmpty() ? "" : "; did you mean " + meant.get(0) + "?");
  }

  private static int failed(Exception failure, CommandLine line, ParseResult parsed) {
    String command = line.getCommandSpec().qualifiedName();
    if (failure instanceof StandardOutput.Broken broken && broken.isClosedPipe()) {
      return FAILURE;
    }
    line.getErr().println(command + ": " + oneLine(failure));
    Main main = (Main) line.getCommandSpec().root().userObject();
    if (main.verbose) {
      failure.printStackTrace(line.getErr());
    }
    return FAILURE;
  }

  private static String oneLine(Throwable failure) {
    return Printable.of(FailureText.of(failure));
  }

  /** The version that the build wrote into the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"parley " + Parley.version()};
    }
  }
}
