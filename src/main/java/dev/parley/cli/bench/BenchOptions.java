package dev.parley.cli.bench;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/// The options that all benchmarks share: their duration, and the process that they measure.
public final class BenchOptions {

  private final Command command;
  private final Argument<Integer> seconds;
  private final Argument<Integer> warmup;
  private final Argument<@Nullable String> jvm;
  private final Argument<List<String>> settings;
  private final Argument<@Nullable Long> pid;
  private final Argument<Boolean> json;

  public BenchOptions(Command command) {
    this.command = command;
    command.spec().usageMessage().showDefaultValues(true).sortOptions(false);
    seconds = command.option("--seconds", "N", int.class, "Seconds to measure.").byDefault("60");
    warmup =
        command
            .option(
                "--warmup",
                "N",
                int.class,
                "Seconds to warm up. Until its JVM has compiled the hot code, a node costs up to twice as much.")
            .byDefault("40");
    jvm =
        command.option(
            "--jvm",
            "FLAGS",
            String.class,
            "With --spawn: JVM flags to add to the launcher's, separated by spaces.");
    settings =
        command.repeatableOption(
            "--set",
            "PARLEY_NAME=VALUE",
            String.class,
            "With --spawn: a setting of the node, as an environment variable.");
    pid =
        command.option(
            "--pid",
            "PID",
            long.class,
            "Without --spawn: the node's process id, to measure its CPU time and memory.");
    json = command.flag("--json", "Print the result as one JSON object.");
  }

  public int seconds() {
    return seconds.get();
  }

  public int warmup() {
    return warmup.get();
  }

  public boolean json() {
    return json.get();
  }

  public OptionalLong process() {
    return pid.get() == null ? OptionalLong.empty() : OptionalLong.of(pid.get());
  }

  public String jvmFlags() {
    return jvm.get() == null ? "" : jvm.get();
  }

  /// Adds the values of `--set` to the environment of the spawned node.
  public void addSettings(Map<String, String> environment) {
    for (String setting : settings.get()) {
      if (!setting.startsWith("PARLEY_") || setting.indexOf('=') < 0) {
        throw command.wrongUsage("--set takes PARLEY_NAME=VALUE, not " + setting);
      }
      String[] parts = setting.split("=", 2);
      environment.put(parts[0], parts[1]);
    }
  }

  public String ownCommand() {
    CommandSpec root = command.spec().root();
    return root.name() + " " + String.join(" ", root.commandLine().getParseResult().originalArgs());
  }
}
