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

/// A command that acts on messages of a chat, which the user names by their ids.
abstract class MessageCommand extends Command implements Runnable {

  static final String ID_HELP = "The beginning of the message's id, which `read --ids` shows.";

  final ChatCommand chat;
  private final Argument<String> in = parameter(ChatCommand.RECIPIENT, String.class);

  MessageCommand(ChatCommand chat, String... description) {
    super(description);
    this.chat = chat;
  }

  abstract Future<Sent> send(BlockingClient link, Recipient recipient);

  void print(Sent sent) {
    chat.print(sent);
  }

  static Hash wholeId(BlockingClient link, Recipient recipient, String id) {
    return new MessageLookup(link.chat(), recipient).wholeId(id);
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      print(link.await(send(link, link.resolve().chat(in.get()))));
    } catch (MissingKeysException | NoEncryptionException e) {
      throw EncryptionFormat.advise(e, null);
    }
  }
}
