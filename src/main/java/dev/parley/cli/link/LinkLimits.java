package dev.parley.cli.link;

import dev.parley.base.Durations;
import dev.parley.base.MalformedException;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.network.LinkOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The options `--uses` and `--expires`.
public final class LinkLimits {

  private final Command command;
  private final Argument<@Nullable Integer> uses;
  private final Argument<@Nullable Duration> lifetime;

  /// @param exception a remark that the help appends to the default lifetime
  public LinkLimits(Command command, LinkOptions defaults, String exception) {
    String defaultLifetime = defaults.lifetime().toDays() + "d" + exception;
    this.command = command;
    uses =
        command.option(
            "--uses",
            "N",
            Integer.class,
            "How many may join by it (default: " + defaults.uses() + ").");
    lifetime =
        command
            .option(
                "--expires",
                "TIME",
                Duration.class,
                "How long it works, such as 30m, 12h or 14d (default: " + defaultLifetime + ").")
            .parsedBy(Durations::parse);
  }

  public boolean isGiven() {
    return uses.get() != null || lifetime.get() != null;
  }

  /// Returns the defaults, overridden by the options that the user has given.
  public LinkOptions over(LinkOptions defaults) {
    try {
      return new LinkOptions(
          uses.get() == null ? defaults.uses() : uses.get(),
          lifetime.get() == null ? defaults.lifetime() : lifetime.get());
    } catch (MalformedException e) {
      throw command.wrongUsage(e.getMessage(), e);
    }
  }
}
