package dev.parley.cli.chat;

import dev.parley.cli.chat.text.PollText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import io.vertx.core.Future;
import java.util.List;

/// `parley chat vote`: casts or retracts a vote in a poll.
final class VoteCommand extends MessageCommand {

  private final Argument<String> id = parameter("ID", String.class, ID_HELP);
  private final Argument<List<String>> numbers =
      parameters("N", String.class, "The numbers of the options, from 1; 0 takes your vote back.");

  VoteCommand(ChatCommand chat) {
    super(
        chat,
        "Vote in a poll.",
        "It replaces your earlier vote there. An event from the web client can only be answered in the web client.");
  }

  @Override
  Future<Sent> send(BlockingClient link, Recipient recipient) {
    List<Integer> options = PollText.parseVote(numbers.get());
    return link.chat().vote(recipient, wholeId(link, recipient, id.get()), options);
  }
}
