package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Poll;
import io.vertx.core.Future;
import java.util.List;

/// `parley chat poll`: sends a poll.
final class PollCommand extends MessageCommand {

  private final Argument<String> question = parameter("QUESTION", String.class, "What to ask.");
  private final Argument<List<String>> options =
      parameters("OPTION", String.class, "2 to 12 options.");
  private final Argument<Boolean> several = flag("--several", "A vote may choose several options.");

  PollCommand(ChatCommand chat) {
    super(chat, "Send a poll.", "Everybody in the chat sees who has voted for what.");
  }

  @Override
  public void run() {
    if (options.get().size() < 2) {
      throw wrongUsage("Give at least two options");
    }
    super.run();
  }

  @Override
  Future<Sent> send(BlockingClient link, Recipient recipient) {
    Poll poll = Poll.of(question.get(), options.get()).withSeveral(several.get());
    // Syncs the shared settings first, since only another device may know the dialog's timer.
    link.syncIfDue();
    return link.chat().send(recipient, Outgoing.of(poll).withConcern(WriteConcern.COMMITTED));
  }
}
