package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.protocol.Address;

/** {@code parley chat unblock}: shows a blocked user's messages again. */
final class UnblockCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<Address> user = parameter("ADDRESS", Address.class);

  UnblockCommand(ChatCommand chat) {
    super("Show again what somebody writes, also what they wrote while they were blocked.");
    this.chat = chat;
  }

  @Override
  public void run() {
    chat.share(client -> client.unblock(user.get()));
  }
}
