package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.Recipient;
import java.io.IOException;
import java.util.concurrent.Callable;

/** {@code parley chat forget}: deletes the local history. */
final class ForgetCommand extends Command implements Callable<Void> {

  private final ChatCommand chat;
  private final Argument<Recipient> with = parameter(ChatCommand.RECIPIENT, Recipient.class);
  private final Argument<Boolean> all = flag("--all", "All chats.");

  ForgetCommand(ChatCommand chat) {
    super(
        "Delete what this device has kept of a chat, or of all chats.",
        "Nodes and other users keep their copies. Reading a chat again stores it again.");
    this.chat = chat;
    exactlyOneOf(with, all);
  }

  @Override
  public Void call() throws IOException {
    if (all.get()) {
      chat.storage().forgetAll();
    } else {
      chat.storage().forget(with.get(), chat.key().address());
    }
    return null;
  }
}
