package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.protocol.Address;

/** {@code parley chat nickname}: gives somebody a name that only the user sees. */
final class NicknameCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<Address> user = parameter("ADDRESS", Address.class);
  private final Argument<String> name = parameter("NAME", String.class, "An empty one removes it.");

  NicknameCommand(ChatCommand chat) {
    super("Give somebody a name that only you see, on all your devices.");
    this.chat = chat;
  }

  @Override
  public void run() {
    chat.share(client -> client.devices().setNickname(user.get(), name.get()));
  }
}
