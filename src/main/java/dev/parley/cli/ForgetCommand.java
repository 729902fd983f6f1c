package dev.parley.cli;

import dev.parley.client.Recipient;
import dev.parley.client.history.LocalHistory;

/** {@code parley chat forget}: deletes the local history. */
final class ForgetCommand extends Command implements Runnable {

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
  public void run() {
    LocalHistory history = chat.history();
    if (all.get()) {
      history.forgetAll();
    } else {
      history.forget(with.get());
    }
  }
}
