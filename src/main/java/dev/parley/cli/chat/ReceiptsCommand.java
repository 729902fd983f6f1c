package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import io.vertx.core.json.JsonObject;

/** {@code parley chat receipts}: shows or sets whether others learn what the user has read. */
final class ReceiptsCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<Boolean> on = flag("--on", "Turn them on.");
  private final Argument<Boolean> off = flag("--off", "Turn them off, and \"is typing\" too.");

  ReceiptsCommand(ChatCommand chat) {
    super("Show or set whether your devices send read receipts.");
    this.chat = chat;
    atMostOneOf(on, off);
  }

  @Override
  public void run() {
    if (on.get() || off.get()) {
      chat.share(client -> client.devices().setReadReceipts(on.get()));
      return;
    }
    try (BlockingClient link = chat.open()) {
      link.sync();
      boolean isOn = link.settings().readReceipts();
      String word = isOn ? "on" : "off";
      chat.print(JsonObject.of("read_receipts", isOn), word);
    }
  }
}
