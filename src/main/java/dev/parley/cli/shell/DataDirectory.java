package dev.parley.cli.shell;

import dev.parley.node.config.DataSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The option `--data`, and the settings of the node whose data a command works on.
public final class DataDirectory {

  /// The first sentence in the help of `--data`.
  public static final String HELP = "The node's data directory (default: that of its settings).";

  private final Command command;
  private final Argument<@Nullable Path> option;
  private @Nullable DataSettings settings;

  public DataDirectory(Command command) {
    this(command, command.option("--data", "DIR", Path.class, HELP));
  }

  /// Uses a `--data` option that the command has declared itself.
  public DataDirectory(Command command, Argument<@Nullable Path> option) {
    this.command = command;
    this.option = option;
  }

  /// Returns the directory given by `--data`.
  public @Nullable Path named() {
    return option.get();
  }

  public Path path() {
    return named() == null ? settings().data() : named();
  }

  /// Returns the node's settings. If they are invalid, the first call prints a warning.
  public DataSettings settings() {
    if (settings == null) {
      settings = DataSettings.load(command.terminal().environment(), named());
      if (settings.mistake() != null) {
        String mistake = Printable.of(String.valueOf(settings.mistake().getMessage()));
        command.err().println("warning: the settings have a mistake: " + mistake);
        command.err().flush();
      }
    }
    return settings;
  }

  /// Returns the node's settings, and fails if they are invalid. Call this before the other
  /// methods.
  public DataSettings validSettings() {
    settings = DataSettings.load(command.terminal().environment(), named());
    if (settings.mistake() != null) {
      throw settings.mistake();
    }
    return settings;
  }
}
