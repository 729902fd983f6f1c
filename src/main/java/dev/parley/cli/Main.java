package dev.parley.cli;

import dev.parley.cli.node.NodeCommand;
import dev.parley.cli.shell.FailureHandler;
import dev.parley.cli.shell.StandardOutput;
import dev.parley.cli.shell.Terminal;
import dev.parley.node.Parley;
import java.util.List;
import picocli.CommandLine;

/** The entry point of {@code parley}. Exits 0 on success, 2 on wrong usage, 1 on failure. */
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    // Some versions of Java return a console without a terminal.
    System.setProperty("jdk.console", "java.base");
    // By default, the JDK sends no password to the proxy of HTTPS_PROXY.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    if ("?".equals(System.getProperty("user.home"))) {
      // In a container, the user may have no passwd entry, and so no home directory.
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
    // No option needs the converters for these types, and picocli would load all their classes.
    System.setProperty("picocli.converters.excludes", "java.(sql|time).*");
    System.setProperty("picocli.disable.closures", "true");
    // Netty would initialize Java Flight Recorder at its first write, on an event loop.
    System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    CommandLine line = RootCommand.commandLine(Terminal.system(), List.of(words));
    line.setExecutionStrategy(new Startup());
    line.setOut(StandardOutput.ofProcess(Terminal.charset()));
    int code = line.execute(words);
    line.getOut().flush();
    return code;
  }
}
