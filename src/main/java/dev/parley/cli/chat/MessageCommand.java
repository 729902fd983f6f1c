package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;

/** A command that acts on messages of a chat, which the user names by their ids. */
abstract class MessageCommand extends Command implements Runnable {

  static final String ID_HELP = "The beginning of the message's id, which `read --ids` shows.";

  final ChatCommand chat;
  final Argument<Recipient> in = parameter(ChatCommand.RECIPIENT, Recipient.class);

  MessageCommand(ChatCommand chat, String... description) {
    super(description);
    this.chat = chat;
  }

  abstract Future<Sent> send(BlockingClient link);

  void print(Sent sent) {
    chat.print(sent);
  }

  final Hash wholeId(BlockingClient link, String id) {
    return new MessageLookup(link, in.get()).wholeId(id);
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      print(link.await(send(link)));
    } catch (MissingKeysException | NoEncryptionException e) {
      throw EncryptionFormat.advise(e, null);
    }
  }
}
