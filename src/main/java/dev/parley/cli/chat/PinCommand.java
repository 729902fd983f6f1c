package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.protocol.Hash;

/// `parley chat pin` and `unpin`: changes the pinned messages of a group.
final class PinCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final boolean isPin;
  private final Argument<String> group = parameter("GROUP", String.class);
  private final Argument<String> id = parameter("ID", String.class, MessageCommand.ID_HELP);

  private PinCommand(ChatCommand chat, boolean isPin, String... description) {
    super(description);
    this.chat = chat;
    this.isPin = isPin;
  }

  static PinCommand pin(ChatCommand chat) {
    return new PinCommand(
        chat,
        true,
        "Pin a message for the whole group, as an admin.",
        "A sixth pin replaces the oldest.");
  }

  static PinCommand unpin(ChatCommand chat) {
    return new PinCommand(chat, false, "Unpin a message for the whole group, as an admin.");
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      ChatClientImpl client = link.chat();
      Hash groupId = link.resolve().group(group.get());
      Hash message = new MessageLookup(link.chat(), new Recipient.Group(groupId)).wholeId(id.get());
      chat.print(link.await(isPin ? client.pin(groupId, message) : client.unpin(groupId, message)));
    }
  }
}
