package dev.parley.cli.link;

import dev.parley.base.Malformed;
import dev.parley.client.network.LinkOptions;
import dev.parley.shell.Argument;
import dev.parley.shell.Command;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options {@code --uses} and {@code --expires}. */
public final class LinkLimits {

  private static final Pattern TIME = Pattern.compile("(\\d{1,7}) ?(s|m|min|h|d|w)");

  private final Command command;
  private final Argument<Integer> uses;
  private final Argument<Duration> lifetime;

  /**
   * @param defaultUses the defaults, as the help names them
   */
  public LinkLimits(Command command, String defaultUses, String defaultLifetime) {
    this.command = command;
    uses =
        command.option(
            "--uses",
            "N",
            Integer.class,
            "How many may join by it (default: " + defaultUses + ").");
    lifetime =
        command
            .option(
                "--expires",
                "TIME",
                Duration.class,
                "How long it works, such as 30m, 12h or 14d (default: " + defaultLifetime + ").")
            .parsedBy(LinkLimits::parse);
  }

  private static Duration parse(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      throw new Malformed("write a number and a unit, such as 30m, 12h or 14d");
    }
    Duration unit =
        switch (time.group(2)) {
          case "s" -> Duration.ofSeconds(1);
          case "h" -> Duration.ofHours(1);
          case "d" -> Duration.ofDays(1);
          case "w" -> Duration.ofDays(7);
          default -> Duration.ofMinutes(1);
        };
    return unit.multipliedBy(Long.parseLong(time.group(1)));
  }

  public boolean isGiven() {
    return uses.get() != null || lifetime.get() != null;
  }

  /** The defaults, with what the user has changed. */
  public LinkOptions over(LinkOptions defaults) {
    try {
      return new LinkOptions(
          uses.get() == null ? defaults.uses() : uses.get(),
          lifetime.get() == null ? defaults.lifetime() : lifetime.get());
    } catch (Malformed e) {
      throw command.wrongUsage(e.getMessage(), e);
    }
  }
}
