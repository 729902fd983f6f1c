package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.MessageFilter;
import org.jspecify.annotations.Nullable;

/// The options that select a page of a list.
final class PageOptions {

  private final Argument<Integer> limit;
  private final Argument<@Nullable String> after;

  PageOptions(Command command, String items) {
    limit =
        command
            .option("--limit", "N", int.class, "Number of " + items + ", 1 to 500.")
            .byDefault("50");
    after =
        command.option(
            "--after",
            "CURSOR",
            String.class,
            "Continue after this cursor, which is printed when there is more.");
  }

  int limit() {
    return limit.get();
  }

  @Nullable String after() {
    return after.get();
  }

  /// Selects this page of messages, newest first.
  MessageFilter messages() {
    return MessageFilter.latest(limit()).next(after());
  }
}
