package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.protocol.clock.Hlc;
import org.jspecify.annotations.Nullable;

/// `parley chat mark`: moves the user's read position.
final class MarkCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> with = parameter(ChatCommand.RECIPIENT, String.class);
  private final Argument<@Nullable String> position =
      parameter(
              "POSITION",
              String.class,
              "The hlc of the last message that you have read, by default the latest.")
          .optional();

  MarkCommand(ChatCommand chat) {
    super("Mark a chat as read.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      Recipient recipient = link.resolve().chat(with.get());
      long read =
          position.get() == null ? latest(link, recipient) : Hlc.parse(position.get(), "POSITION");
      chat.print(link.await(link.client().markRead(recipient, read)));
    }
  }

  private long latest(BlockingClient link, Recipient recipient) {
    MessagePage page = link.await(link.client().messages(recipient, MessageFilter.latest(1)));
    if (page.messages().isEmpty()) {
      throw new Failure("there is no message to mark as read");
    }
    return page.messages().getFirst().hlc();
  }
}
