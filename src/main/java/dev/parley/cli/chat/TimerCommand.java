package dev.parley.cli.chat;

import dev.parley.cli.chat.text.TimerText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// `parley chat timer`: shows or sets the timer of disappearing messages.
final class TimerCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> with = parameter(ChatCommand.RECIPIENT, String.class);
  private final Argument<@Nullable Duration> time =
      parameter("TIME", Duration.class, "Such as 30s, 5m, 8h, 1d or 4w; `off` turns it off.")
          .parsedBy(TimerText::parse)
          .optional();

  TimerCommand(ChatCommand chat) {
    super(
        "Show or set the time after which new messages in a chat disappear.",
        "In a group, only admins can set it.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      Recipient recipient = link.resolve().chat(with.get());
      link.syncIfDue();
      if (time.get() != null) {
        chat.print(link.await(link.chat().setTimer(recipient, time.get())));
        return;
      }
      Duration timer = link.await(link.chat().timer(recipient));
      JsonObject json = JsonObject.of("seconds", timer.toSeconds());
      chat.print(json, TimerText.state(timer));
    } catch (MissingKeysException | NoEncryptionException e) {
      throw EncryptionFormat.advise(e, null);
    }
  }
}
