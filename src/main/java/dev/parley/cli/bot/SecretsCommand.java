package dev.parley.cli.bot;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import java.util.List;

/// The subcommands of `parley bot`. They also work while the gateway runs.
abstract class SecretsCommand extends Command implements Runnable {

  private final BotCommand bot;

  private SecretsCommand(BotCommand bot, String description) {
    super(description);
    this.bot = bot;
  }

  @Override
  public final void run() {
    BotCommand.Stored stored = bot.hasStarted() ? bot.stored() : null;
    if (stored == null || !stored.printer().hasRun()) {
      throw new Failure(
          "this bot has not been ready yet; check --key, start it, or wait and read its log");
    }
    run(stored.secrets(), stored.printer());
  }

  abstract void run(Secrets secrets, SecretsPrinter printer);

  static final class Show extends SecretsCommand {

    Show(BotCommand bot) {
      super(bot, "Print the token and the webhooks again.");
    }

    @Override
    void run(Secrets secrets, SecretsPrinter printer) {
      printer.printApi("", true);
      printer.printNewHooks();
    }
  }

  static final class NewToken extends SecretsCommand {

    NewToken(BotCommand bot) {
      super(
          bot,
          "Replace the token, and delete the URL of setWebhook. The old token stops working at once.");
    }

    @Override
    void run(Secrets secrets, SecretsPrinter printer) {
      secrets.replaceToken();
      printer.printApi("", true);
    }
  }

  static final class NewHook extends SecretsCommand {

    private final Argument<String> group =
        parameter("GROUP", String.class, "Its title, or its current webhook.");

    NewHook(BotCommand bot) {
      super(bot, "Replace the webhook of a group. The old one stops working at once.");
    }

    @Override
    void run(Secrets secrets, SecretsPrinter printer) {
      String typed = group.get();
      List<Secrets.Group> found =
          secrets
              .withHook(typed.substring(typed.lastIndexOf('/') + 1))
              .map(List::of)
              .orElseGet(() ->
                  secrets.joined().stream()
                      .filter(one -> typed.equalsIgnoreCase(one.title()))
                      .toList());
      if (found.size() != 1) {
        throw new Failure(
            found.isEmpty()
                ? "the bot is in no such group; `parley bot --key FILE show` lists its groups"
                : found.size() + " groups have this title: give the webhook of one of them");
      }
      secrets.replaceHook(found.getFirst().chat());
      printer.printHook(secrets.group(found.getFirst().chat()).orElseThrow());
    }
  }
}
