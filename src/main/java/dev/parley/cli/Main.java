package dev.parley.cli;

import dev.parley.cli.node.NodeCommand;
import dev.parley.cli.shell.FailureHandler;
import dev.parley.cli.shell.StandardOutput;
import dev.parley.cli.shell.Terminal;
import dev.parley.node.Parley;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;

/// The entry point of `parley`. Exits 0 on success, 2 on wrong usage, 1 on failure.
public final class Main {

  private static final String REPLACEMENT_CHARACTER = "\uFFFD";

  private Main() {}

  public static void main(String[] args) {
    // Libraries use the default locale: in Turkish, JLine would call `stty ıntr`.
    Locale.setDefault(Locale.ROOT);
    // Enables all proxy authentication schemes, since by default the JDK sends no password to the
    // proxy of HTTPS_PROXY.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    if ("?".equals(System.getProperty("user.home"))) {
      // Falls back to $HOME, since a container's user may have no passwd entry.
      System.setProperty("user.home", System.getenv().getOrDefault("HOME", "/"));
    }
    int code;
    try {
      code = run(args);
    } catch (StandardOutput.Broken e) {
      code = FailureHandler.outputFailed(e);
    } catch (Throwable error) {
      FailureHandler.halt(error);
      return;
    }
    if (code != NodeCommand.RUNS_ON) {
      System.exit(code);
    }
  }

  private static int run(String[] words) {
    if (words.length == 1 && words[0].equals("--version")) {
      // Fast path without picocli: scripts call this often, and it takes only a tenth of a second.
      StandardOutput.ofProcess(Terminal.charset()).println("parley " + Parley.version());
      return 0;
    }
    if (hasUndecodedText(words)) {
      System.err.println(
          "parley: an argument, a PARLEY_ variable or the working directory has letters that this locale cannot represent; set LC_ALL=C.UTF-8");
      return CommandLine.ExitCode.USAGE;
    }
    // Excludes unused converters, since picocli would load all their classes.
    System.setProperty("picocli.converters.excludes", "java.(sql|time).*");
    System.setProperty("picocli.disable.closures", "true");
    // Disables Netty's Flight Recorder events, which would be initialized on an event loop at the
    // first write.
    System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    CommandLine line = RootCommand.commandLine(Terminal.system(), List.of(words));
    line.setExecutionStrategy(new Startup());
    line.setOut(StandardOutput.ofProcess(Terminal.charset()));
    int code = line.execute(words);
    line.getOut().flush();
    return code;
  }

  /// Whether Java has replaced bytes that it cannot decode, as it does with all but ASCII in the C
  /// locale. That would corrupt a message, and make different passphrases equal.
  private static boolean hasUndecodedText(String[] words) {
    if (StandardCharsets.UTF_8.name().equals(System.getProperty("sun.jnu.encoding"))) {
      return false;
    }
    StringBuilder text =
        new StringBuilder(System.getProperty("user.dir")).append(String.join("", words));
    for (Map.Entry<String, String> variable : System.getenv().entrySet()) {
      if (variable.getKey().startsWith("PARLEY_")) {
        text.append(variable.getValue());
      }
    }
    return text.indexOf(REPLACEMENT_CHARACTER) >= 0;
  }
}
