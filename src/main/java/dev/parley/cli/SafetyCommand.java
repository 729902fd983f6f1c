package dev.parley.cli;

import dev.parley.client.e2ee.SafetyNumber;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat safety}: shows the safety number that two people compare. */
@Command(
    name = "safety",
    description = {
      "Show the number that you and somebody else compare, by telephone for instance.",
      "If both see the same, nobody is intercepting. It never changes."
    })
final class SafetyCommand implements Runnable {

  @ParentCommand private ChatCommand chat;

  @Parameters(paramLabel = "ADDRESS")
  private Address other;

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      String number = SafetyNumber.of(link.client().address(), other);
      chat.out().println(chat.json() ? new JsonObject().put("number", number).encode() : number);
      chat.out().flush();
    }
  }
}
