package dev.parley.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that all benchmarks share: their duration, and the process that they measure. */
final class BenchOptions {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--seconds", defaultValue = "10", description = "Seconds to measure.")
  private int seconds;

  @Option(
      names = "--warmup",
      defaultValue = "40",
      description =
          "Seconds to warm up. Until its JVM has compiled the hot code, a node costs up to twice as much.")
  private int warmup;

  @Option(
      names = "--jvm",
      paramLabel = "FLAGS",
      defaultValue = "",
      description = "With --spawn: the node's JVM flags, separated by spaces.")
  private String jvm;

  @Option(
      names = "--set",
      paramLabel = "PARLEY_NAME=VALUE",
      description = "With --spawn: a setting of the node, as an environment variable.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--pid",
      defaultValue = "0",
      showDefaultValue = Visibility.NEVER,
      description = "Without --spawn: the node's process id, to measure its CPU time and memory.")
  private long pid;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  int seconds() {
    return seconds;
  }

  int warmup() {
    return warmup;
  }

  boolean json() {
    return json;
  }

  OptionalLong process() {
    return pid == 0 ? OptionalLong.empty() : OptionalLong.of(pid);
  }

  List<String> jvmFlags() {
    return jvm.isBlank() ? List.of() : List.of(jvm.strip().split("\\s+"));
  }

  /** Passes on each setting of the spawned node. */
  void addSettings(Consumer<String> environment) {
    for (String setting : settings) {
      if (!setting.startsWith("PARLEY_") || setting.indexOf('=') < 0) {
        throw new ParameterException(
            command.commandLine(), "--set takes PARLEY_NAME=VALUE, not " + setting);
      }
      environment.accept(setting);
    }
  }

  /** The command line that started the benchmark. */
  String ownCommand() {
    return "parley "
        + String.join(" ", command.root().commandLine().getParseResult().originalArgs());
  }
}
