package dev.parley.cli.chat;

import dev.parley.cli.chat.text.ChatSetting;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.protocol.Hash;

/** {@code parley chat pin} and {@code unpin}: for a chat, or for a message in a group. */
final class PinCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final ChatSetting setting;
  private final Argument<Recipient> in = parameter(ChatCommand.RECIPIENT, Recipient.class);
  private final Argument<String> id =
      parameter("ID", String.class, MessageCommand.ID_HELP).optional();

  PinCommand(ChatCommand chat, ChatSetting setting) {
    super(
        setting.help(),
        "It holds on all your devices.",
        setting == ChatSetting.PIN
            ? "With ID, an admin pins that message for the whole group. A sixth replaces the oldest."
            : "With ID, an admin unpins that message for the whole group.");
    this.chat = chat;
    this.setting = setting;
  }

  @Override
  public void run() {
    if (id.get() == null) {
      chat.share(client -> setting.apply(client, in.get(), ""));
      return;
    }
    if (!(in.get() instanceof Recipient.Group group)) {
      throw wrongUsage("only the messages of a group can be pinned");
    }
    try (BlockingClient link = chat.open()) {
      ChatClient client = link.chat();
      Hash message = new MessageLookup(link, group).wholeId(id.get());
      chat.print(
          link.await(
              setting == ChatSetting.PIN
                  ? client.pin(group.chat(), message)
                  : client.unpin(group.chat(), message)));
    }
  }
}
