package dev.parley.cli.chat;

import dev.parley.client.e2ee.SafetyNumber;
import dev.parley.protocol.Address;
import dev.parley.shell.Argument;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Command;
import io.vertx.core.json.JsonObject;

/** {@code parley chat safety}: shows the safety number that two people compare. */
final class SafetyCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<Address> other = parameter("ADDRESS", Address.class);

  SafetyCommand(ChatCommand chat) {
    super(
        "Show the number that you and somebody else compare, by telephone for instance.",
        "If both see the same, nobody is intercepting. It never changes.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      String number = SafetyNumber.of(link.client().address(), other.get());
      out().println(chat.json() ? new JsonObject().put("number", number).encode() : number);
      out().flush();
    }
  }
}
