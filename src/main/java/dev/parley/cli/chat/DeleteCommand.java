package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import io.vertx.core.Future;
import java.util.List;

/// `parley chat delete`: deletes messages for everybody.
final class DeleteCommand extends MessageCommand {

  private final Argument<List<String>> ids = parameters("ID", String.class, ID_HELP);

  DeleteCommand(ChatCommand chat) {
    super(
        chat,
        "Delete up to 16 messages for everybody: your own, or as an admin of a group anybody's.",
        "Nodes delete your own, with their edits and files. Those of others are erased by the readers' clients.");
  }

  @Override
  Future<Sent> send(BlockingClient link, Recipient recipient) {
    return link.chat()
        .delete(recipient, ids.get().stream().map(id -> wholeId(link, recipient, id)).toList());
  }

  /// Prints the receipt without a plaintext warning, since a delete of own messages reveals only
  /// their ids.
  @Override
  void print(Sent sent) {
    chat.print(sent.receipt());
  }
}
