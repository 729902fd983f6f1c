package dev.parley.cli;

import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.protocol.Hlc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat mark}: moves the user's read position. */
@Command(name = "mark", description = "Mark a chat as read.")
final class MarkCommand implements Runnable {

  @ParentCommand private ChatCommand chat;

  @Parameters(index = "0", paramLabel = ChatCommand.RECIPIENT)
  private Recipient with;

  @Parameters(
      index = "1",
      paramLabel = "POSITION",
      arity = "0..1",
      description = "The hlc of the last message that you have read, by default the latest.")
  private String position;

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      long read = position == null ? latest(link) : Hlc.parse(position, "POSITION");
      chat.print(link.await(link.client().markRead(with, read)));
    }
  }

  private long latest(BlockingClient link) {
    MessagePage page = link.await(link.client().messages(with, MessageFilter.latest(1)));
    if (page.messages().isEmpty()) {
      throw new Failure("there is no message to mark as read");
    }
    return page.messages().get(0).hlc();
  }
}
